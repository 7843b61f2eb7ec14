// Why a TLS connection is refused, and the next step, in Chinese. A TLS library's error is quoted, for searching.

import type { TLS_SENTENCES } from "./tls_sentences.ts";

export const TLS_SENTENCES_ZH: typeof TLS_SENTENCES = {
  expired: (time) => `它的证书已于 ${time} 过期`,
  issueNew: () => "请重新签发证书。",
  notYetValid: (time) => `它的证书要到 ${time} 才生效`,
  checkClocks: () => "请检查本机和签发证书的机器的时钟，或重新签发证书。",
  authorityExpired: (time) => `签发它的证书的 CA 已于 ${time} 过期`,
  renewAuthority: (flag) => `请更新 ${flag} 中的 CA 证书。`,
  untrusted: (issuer) => `它的证书由不受信任的 CA“${issuer}”签发`,
  trustIt: (checker, flag) =>
    `请用 ${checker} 的 ${flag} 中的 CA 重新签发，或把它的 CA 和所有中间证书加入该文件后重启。`,
  v1: () => "它的证书是 X.509 v1 格式，etcd 允许客户端使用，但 Flotilla 不接受",
  addExtensions: () => "请签发带扩展的证书：给 openssl x509 -req 加上含 subjectAltName 的 -extfile。",
  lacksUsage: (usage) => `它的证书的扩展密钥用途缺少 ${usage}`,
  issueWith: (setting) => `请用 ${setting} 重新签发。`,
  isAuthority: () => "它用的是 CA 证书（CA:TRUE）",
  otherHost: (host) => `它的证书对 ${host} 无效`,
  addHost: (host) => `请重新签发，并在 subjectAltName 中包含 ${host}。`,
  weakKey: () => "它的证书密钥太短、类型不受支持，或与它签名所用的密钥不符",
  useStrongKey: () => "请用至少 2048 位的 RSA 密钥或 P-256 密钥重新签发。",
  noCertificate: () => "它没有出示证书",
  giveMemberOne: () =>
    "--peer-trusted-ca-file 和 --peer-client-cert-auth 要求出示证书：请给该成员加上 --peer-cert-file 和 --peer-key-file。",
  giveClientOne: () =>
    "--trusted-ca-file 和 --client-cert-auth 要求出示证书：请给 etcdctl 或 curl 加上 --cert 和 --key。",
  revoked: (error) => `它的证书没有通过吊销列表检查（${error}）`,
  correctRevocations: (port) => `请重新签发证书，或改正 --${port}-crl-file。`,
  commonName: (name) => `它的证书的通用名称（CN）“${name}”不在允许之列`,
  allowName: () => "请用 --peer-cert-allowed-cn 中的名称重新签发，或把这个名称加进去。",
  hostNotAllowed: (host) => `它的证书不适用于允许的主机 ${host}`,
  allowHost: (port) => `请为该主机签发证书，或修改 --${port}-cert-allowed-hostname。`,
  cipher: (suite) => `密码套件 ${suite} 不在 --cipher-suites 中`,
  allowCipher: () => "请把它加进去，或改用 TLS 1.3。",
  tlsVersion: () => "双方没有共同支持的 TLS 版本或密码套件",
  compareVersions: () => "请对照双方的 --tls-min-version 和 --tls-max-version。",
  notTls: () => "它用的是明文 HTTP，但该端口要求 TLS",
  notPlain: () => "它用的是 TLS，但该端口是明文 HTTP",
  matchSchemes: (there, here, port) =>
    `请让对方改用 ${there}:// 地址，或在这边的 --listen-${port}-urls 中改用 ${here}://。`,
  refusedOurs: (checker, error) => `它不接受 ${checker} 的证书（${error}）`,
  checkOurs: (prefix, flag) =>
    `请检查 ${prefix}cert-file 的有效期、主机名和用途，并确认对方信任它的 CA（${flag}）。`,
  slowHandshake: () => "它没有按时完成 TLS 握手",
  checkClient: () => "请确认它是 TLS 客户端。",
  hungUp: () => "它在 TLS 握手时断开了连接",
  maybeProbe: (prefix) => `它要么只是在探测端口，要么不接受 ${prefix}cert-file。`,
  tlsError: (error) => `TLS 握手失败（${error}）`,
  verifyIt: (flag) => `请用 openssl verify 对照 ${flag} 检查它的证书。`,
};
