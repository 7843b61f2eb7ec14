// The shell functions that make every generated certificate, for development and for production. They set the
// extensions that strict clients require (RFC 5280), as Python does from 3.13 on.

/** etcd's JSON gateway refuses a certificate with a common name once authentication is on. (embed/serve.go) */
export const JSON_CLIENT_SUBJECT = "/O=json-clients";

/** For any POSIX shell, and for zsh. Keys are in PKCS #8, the only format that Java's clients read. */
export const ISSUING_FUNCTIONS = `# sign PATH SUBJECT DAYS EXTENSIONS SIGNER...
# An existing key is reused, so a renewal replaces only one file and etcd never loads a mismatched pair.
sign() {
  stem=$1 subject=$2 lifetime=$3
  printf '%s\\n' "$4" subjectKeyIdentifier=hash authorityKeyIdentifier=keyid >"$stem.ext"
  shift 4
  [ -f "$stem.key" ] || openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:prime256v1 \\
    -pkeyopt ec_param_enc:named_curve -out "$stem.key"
  openssl req -new -key "$stem.key" -subj "$subject" -out "$stem.csr"
  said=$(openssl x509 -req -in "$stem.csr" -sha256 -days "$lifetime" -extfile "$stem.ext" \\
    -set_serial "0x$(openssl rand -hex 16)" -out "$stem.new" "$@" 2>&1) || { echo "$said" >&2; exit 1; }
  mv "$stem.new" "$stem.crt"
  rm "$stem.csr" "$stem.ext"
}

# authority PATH SUBJECT
authority() {
  [ -f "$1.crt" ] || sign "$1" "$2" 3650 "basicConstraints=critical,CA:TRUE,pathlen:0
keyUsage=critical,keyCertSign,cRLSign" -signkey "$1.key"
}

# issue PATH SUBJECT DAYS AUTHORITY USAGE [NAMES]
issue() {
  sign "$1" "$2" "$3" "basicConstraints=critical,CA:FALSE
keyUsage=critical,digitalSignature
extendedKeyUsage=$5
\${6:+subjectAltName=$6}" -CA "$4.crt" -CAkey "$4.key"
}
`;

/** A certificate's list of names for a member at these hosts. Clients on its own machine use the loopback. */
export function subjectAltNames(hosts: readonly string[]): string {
  const names = hosts.map((host) => /^[\d.]+$|:/.test(host) ? `IP:${host}` : `DNS:${host}`);
  return [...new Set([...names, "DNS:localhost", "IP:127.0.0.1"])].join(",");
}
