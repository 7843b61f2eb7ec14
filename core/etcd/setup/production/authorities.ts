// Generates certificates.sh, which issues and renews certificates on the machine that holds the two CA keys.

import { ISSUING_FUNCTIONS, JSON_CLIENT_SUBJECT, subjectAltNames } from "../issuing.ts";
import type { Draft } from "./draft.ts";
import type { Deployment } from "./deployment.ts";

const RENEWAL_DAYS = 45;

export function certificateFiles(deployment: Deployment): readonly Draft[] {
  if (!deployment.isEncrypted) return [];
  const body = `${FUNCTIONS}\n${machineFunction(deployment)}\n${calls(deployment)}`;
  return [{ path: "certificates.sh", purpose: "certificates", part: null, format: "script", body }];
}

const FUNCTIONS = `cd "$(dirname "$0")"
umask 077
mkdir -p authority clients

# lasts FILE DAYS
lasts() { [ -f "$1" ] && openssl x509 -in "$1" -noout -checkend $(($2 * 86400)) >/dev/null; }

${ISSUING_FUNCTIONS}`;

function machineFunction({ form }: Deployment): string {
  return `# Succeeds if any machine's certificate expires within two weeks of the date DAYS from now.
taken() {
  for other in machines/*${form.certificateDir}/server.crt; do
    if lasts "$other" $(($1 - 14)) && ! lasts "$other" $(($1 + 14)); then return 0; fi
  done
  return 1
}

# machine NAME CLIENT_NAMES PEER_NAMES
machine() {
  tls=machines/$1${form.certificateDir}
  mkdir -p "$tls"
  cp authority/ca.crt authority/peer-ca.crt "$tls"
  due=no
  for kind in server peer admin; do
    [ -f "$tls/$kind.key" ] && lasts "$tls/$kind.crt" ${RENEWAL_DAYS} || due=yes
  done
  [ "$(cat "authority/$1.names" 2>/dev/null)" = "$2 $3" ] || due=yes
  [ $due = yes ] || return 0
  rm -f "$tls/server.crt"
  days=365
  while [ $days -gt 90 ] && taken $days; do days=$((days - 15)); done
  # etcd's JSON gateway connects to its own member as a client, using the server certificate.
  issue "$tls/server" "/CN=$1" $days authority/ca serverAuth,clientAuth "$2"
  issue "$tls/peer" "/CN=$1" $days authority/peer-ca serverAuth,clientAuth "$3"
  # After "auth enable", the CN is the user. Snapshots and defragmentation need root.
  issue "$tls/admin" /CN=root $days authority/ca clientAuth
  echo "$2 $3" >"authority/$1.names"
  echo "$1: new certificates, valid for $days days"
}
`;
}

function calls({ machines }: Deployment): string {
  const each = machines.map(({ name, peer, client }) =>
    `machine ${name} ${subjectAltNames([client.host])} ${subjectAltNames([peer.host])}`
  );
  return `# client NAME SUBJECT
client() {
  if lasts "clients/$1.crt" ${RENEWAL_DAYS}; then return 0; fi
  issue "clients/$1" "$2" 365 authority/ca clientAuth
  echo "clients/$1.crt is new. Deploy it to your applications yourself."
}

for ca in ca peer-ca; do
  authority authority/$ca /CN=etcd-$ca
  lasts authority/$ca.crt 365 || echo "authority/$ca.crt expires within a year, and so does everything it signed." >&2
done
${each.join("\n")}

cp authority/ca.crt clients
client client /CN=client
# After "auth enable", etcd's JSON gateway refuses any certificate that has a CN.
client json-client ${JSON_CLIENT_SUBJECT}
`;
}
