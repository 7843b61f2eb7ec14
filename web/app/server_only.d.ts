// Functions beyond the browser baseline that the core calls only on behalf of the etcd server.

interface Uint8Array {
  toBase64(): string;
}
