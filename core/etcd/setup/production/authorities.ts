// Generates certificates.sh, which issues and renews certificates on the machine that holds the two CA keys.

import type { Endpoint } from "../../flags/urls.ts";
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

# sign PATH CN DAYS EXTENSIONS SIGNER...
# An existing key is reused, so a renewal replaces only one file and etcd never loads a mismatched pair.
sign() {
  path=$1 subject=$2 lifetime=$3
  printf '%s\\n' "$4" subjectKeyIdentifier=hash authorityKeyIdentifier=keyid >authority/extensions
  shift 4
  [ -f "$path.key" ] || openssl ecparam -name prime256v1 -genkey -noout -out "$path.key"
  openssl req -new -key "$path.key" -subj "/CN=$subject" -out authority/request
  said=$(openssl x509 -req -in authority/request -sha256 -days "$lifetime" -extfile authority/extensions \\
    -set_serial "0x$(openssl rand -hex 16)" -out authority/signed "$@" 2>&1) || { echo "$said" >&2; exit 1; }
  mv authority/signed "$path.crt"
  rm authority/request authority/extensions
}

# authority NAME
authority() {
  [ -f "authority/$1.crt" ] || sign "authority/$1" "etcd-$1" 3650 "basicConstraints=critical,CA:TRUE,pathlen:0
keyUsage=critical,keyCertSign,cRLSign" -signkey "authority/$1.key"
  lasts "authority/$1.crt" 365 || echo "authority/$1.crt expires within a year, and so does everything it signed." >&2
}

# issue PATH CN DAYS AUTHORITY USAGE [NAMES]
issue() {
  sign "$1" "$2" "$3" "basicConstraints=critical,CA:FALSE
keyUsage=critical,digitalSignature
extendedKeyUsage=$5
\${6:+subjectAltName=$6}" -CA "authority/$4.crt" -CAkey "authority/$4.key"
}
`;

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
  issue "$tls/server" "$1" $days ca serverAuth,clientAuth "$2"
  issue "$tls/peer" "$1" $days peer-ca serverAuth,clientAuth "$3"
  # After "auth enable", the CN is the user. Snapshots and defragmentation need root.
  issue "$tls/admin" root $days ca clientAuth
  echo "$2 $3" >"authority/$1.names"
  echo "$1: new certificates, valid for $days days"
}
`;
}

function calls({ machines }: Deployment): string {
  const each = machines.map(({ name, peer, client }) =>
    `machine ${name} ${namesOf(client)} ${namesOf(peer)}`
  );
  return `authority ca
authority peer-ca
${each.join("\n")}

cp authority/ca.crt clients
if ! lasts clients/client.crt ${RENEWAL_DAYS}; then
  issue clients/client client 365 ca clientAuth
  echo "clients/client.crt is new. Deploy it to your applications yourself."
fi
`;
}

function namesOf({ host }: Endpoint): string {
  const own = /^[\d.]+$|:/.test(host) ? `IP:${host}` : `DNS:${host}`;
  return [...new Set([own, "DNS:localhost", "IP:127.0.0.1"])].join(",");
}
