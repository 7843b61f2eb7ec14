// `openssl` for the certificates of etcd: req, x509 and genrsa, as far as guides use them, verify and
// s_client.

import { utf8 } from "#core/base/bytes.ts";
import {
  type Certificate,
  certificateError,
  opensslTime,
  pemText,
  readPem,
} from "../machines/certificates.ts";
import { HOME } from "../machines/home.ts";
import { fail, pathIn, print, printLines, type ProgramCall, type ProgramRun } from "./program.ts";

const DAY_SECONDS = 86_400;
/** The validity of a certificate when no -days are given. */
const DAYS = 30;
/** Options without a value. */
const SWITCHES = new Set(
  ("new x509 nodes noenc req noout text CAcreateserial batch sha256 " +
    "dates startdate enddate subject issuer serial fingerprint showcerts brief quiet genkey").split(" "),
);

const USAGE_NAMES: ReadonlyMap<string, string> = new Map([
  ["serverAuth", "TLS Web Server Authentication"],
  ["clientAuth", "TLS Web Client Authentication"],
  ["anyExtendedKeyUsage", "Any Extended Key Usage"],
]);

interface Options {
  readonly values: ReadonlyMap<string, string>;
  readonly has: (name: string) => boolean;
  readonly rest: readonly string[];
}

export function* openssl(call: ProgramCall): ProgramRun {
  const [command = "", ...args] = call.args;
  const options = optionsOf(args);
  if (command === "req") return yield* request(call, options);
  if (command === "x509") return yield* options.has("req") ? sign(call, options) : show(call, options);
  if (command === "verify") return yield* verify(call, options);
  if (command === "s_client") return yield* connect(call, options);
  if (["genrsa", "genpkey", "ecparam"].includes(command)) {
    const text = pemText({
      kind: "key",
      key: `${call.machine.name} ${call.world.site.time.nowMs} ${options.values.get("out")}`,
    });
    return yield* written({ ...call, text, file: options.values.get("out") });
  }
  if (command === "version") {
    return yield* print("OpenSSL 3.0.17 1 Jul 2025 (Library: OpenSSL 3.0.17 1 Jul 2025)");
  }
  return yield* fail(`Invalid command '${command}'; here are req, x509, genrsa, verify and s_client.`);
}

function optionsOf(args: readonly string[]): Options {
  const values = new Map<string, string>();
  const rest: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, name] = /^--?([A-Za-z]\w*)$/.exec(args[at]!) ?? [];
    if (name === undefined) rest.push(args[at]!);
    else if (SWITCHES.has(name)) values.set(name, "");
    else if (name === "addext") values.set(name, `${values.get(name) ?? ""}\n${args[++at] ?? ""}`);
    else values.set(name, args[++at] ?? "");
  }
  return { values, rest, has: (name) => values.has(name) };
}

/** `openssl req`: creates a signing request or a self-signed certificate, and a key unless one is given. */
function* request({ machine, world }: ProgramCall, { values, has }: Options): ProgramRun {
  const subject = subjectOf(values.get("subj") ?? "");
  const given = values.get("key");
  const old = given === undefined ? null : readPem(machine.readText(pathIn(world, given)), "key");
  if (given !== undefined && old === null) return yield* missing("private key", given);
  const extensions = extensionsIn(values.get("addext") ?? "");
  const key = old?.key ?? `${machine.name} ${world.site.time.nowMs} ${subject}`;
  if (old === null) {
    yield* fail("-----");
    const file = values.get("keyout") ?? "privkey.pem";
    machine.files.write(pathIn(world, file), utf8(pemText({ kind: "key", key })));
  }
  const text = has("x509")
    ? pemText({
      kind: "certificate",
      subject,
      issuer: subject,
      key,
      signedBy: key,
      ...extensions,
      ...validity(values, world),
    })
    : pemText({
      kind: "request",
      subject,
      key,
      ...has("addext") ? extensions : {},
    });
  return yield* written({ machine, world, text, file: values.get("out") });
}

function* sign({ machine, world }: ProgramCall, { values }: Options): ProgramRun {
  const textAt = (name: string) => machine.readText(pathIn(world, values.get(name) ?? ""));
  const asked = readPem(textAt("in"), "request");
  if (asked === null) return yield* missing("certificate request", values.get("in"));
  yield* fail(`Certificate request self-signature ok\nsubject=${asked.subject}`);
  const authority = readPem(textAt("CA"), "certificate");
  if (authority === null) return yield* missing("CA certificate", values.get("CA"));
  const key = readPem(textAt("CAkey"), "key");
  if (key === null) return yield* missing("CA private key", values.get("CAkey"));
  if (key.key !== authority.key) return yield* fail("CA certificate and CA private key do not match");
  const own = extensionsIn(values.has("extfile") ? textAt("extfile") : "");
  const copied = values.get("copy_extensions")?.startsWith("copy") ? asked : null;
  const usages = own.usages ?? copied?.usages;
  const certificate: Certificate = {
    kind: "certificate",
    subject: asked.subject,
    issuer: authority.subject,
    key: asked.key,
    signedBy: key.key,
    ...validity(values, world),
    addresses: [...own.addresses, ...copied?.addresses ?? []],
    ...(usages && { usages }),
  };
  return yield* written({ machine, world, text: pemText(certificate), file: values.get("out") });
}

function* show({ machine, world, input }: ProgramCall, { values, has }: Options): ProgramRun {
  const file = values.get("in");
  const text = file === undefined ? input ?? "" : machine.readText(pathIn(world, file));
  const certificate = readPem(text, "certificate");
  if (certificate === null) return yield* missing("certificate", file);
  const { subject, issuer, notBefore, notAfter } = certificate;
  if (has("text")) {
    yield* print(
      `Certificate:\n    Data:\n        Issuer: ${issuer}\n        Validity\n` +
        `            Not Before: ${opensslTime(notBefore)}\n            Not After : ${
          opensslTime(notAfter)
        }\n` +
        `        Subject: ${subject}`,
    );
  }
  const dates = [`notBefore=${opensslTime(notBefore)}`, `notAfter=${opensslTime(notAfter)}`] as const;
  const fields = new Map<string, readonly string[]>([
    ["dates", dates],
    ["startdate", [dates[0]]],
    ["enddate", [dates[1]]],
    ["subject", [`subject=${subject}`]],
    ["issuer", [`issuer=${issuer}`]],
  ]);
  // In the order of the options.
  yield* printLines([...values.keys()].flatMap((name) => fields.get(name) ?? []));
  if (has("serial") || has("fingerprint")) {
    yield* fail("openssl: certificates have no serial number and no fingerprint here; use sha256sum");
  }
  const wanted = values.get("ext")?.split(",").map((name) => name.trim()) ?? [];
  const shown = extensionTexts(certificate).filter(([name]) => has("text") || wanted.includes(name));
  if (shown.length === 0 && has("ext")) yield* fail("No extensions in certificate");
  yield* printLines(shown.map(([, text]) => text));
  if (has("checkend")) {
    const willEnd = notAfter < world.site.time.unixSeconds + Number(values.get("checkend"));
    yield* print(willEnd ? "Certificate will expire" : "Certificate will not expire");
    return willEnd ? 1 : 0;
  }
  if (!has("noout")) yield* print(text.trimEnd());
}

function* verify({ machine, world }: ProgramCall, { values, rest: [file = ""] }: Options): ProgramRun {
  const certificate = readPem(machine.readText(pathIn(world, file)), "certificate");
  if (certificate === null) return yield* missing("certificate file", file);
  const authority = readPem(machine.readText(pathIn(world, values.get("CAfile") ?? "")), "certificate");
  const purpose = values.get("purpose");
  const why = certificateError(certificate, {
    authority,
    address: null,
    now: world.site.time.unixSeconds,
    usage: purpose === "sslserver" ? "serverAuth" : purpose === "sslclient" ? "clientAuth" : undefined,
  });
  if (why === null) return yield* print(`${file}: OK`);
  const error = why.includes("expired")
    ? "error 10 at 0 depth lookup: certificate has expired"
    : why.includes("key usage")
    ? "error 26 at 0 depth lookup: unsuitable certificate purpose"
    : "error 20 at 0 depth lookup: unable to get local issuer certificate";
  return yield* fail(`${certificate.subject}\n${error}\nerror ${file}: verification failed`, 2);
}

/** Prints the certificate that a member shows its peers. */
function* connect({ machine, world: { site } }: ProgramCall, { values }: Options): ProgramRun {
  const [host = "", port] = (values.get("connect") ?? "").split(":");
  const to = /^(localhost|127\.)/.test(host) ? machine : site.machine(host);
  if (to === null || !site.reaches(machine, to) || !site.listens(to, Number(port))) {
    return yield* fail("connect:errno=111");
  }
  const config = to.etcd?.config,
    isSecure = config?.listenPeerUrls.some((url) => url.port === Number(port) && url.scheme === "https");
  const text = isSecure ? to.readText(pathIn({ folder: HOME }, config!.peerTls.certFile)) : "";
  const certificate = readPem(text, "certificate");
  yield* print("CONNECTED(00000003)");
  if (certificate === null) return yield* fail("no peer certificate available");
  if (certificate.notAfter < site.time.unixSeconds) {
    yield* fail("verify error:num=10:certificate has expired");
  }
  yield* print(`Server certificate\n${text}subject=${certificate.subject}\nissuer=${certificate.issuer}`);
}

/** The extensions in the text of -extfile or -addext. */
function extensionsIn(text: string): Pick<Certificate, "addresses" | "usages"> {
  const lines = text.replace(/#.*/g, "");
  const addresses = [...lines.matchAll(/IP(?:\.\d+)?\s*[:=]\s*([\d.]+)/g)].map(([, address]) => address!);
  const usages = /extendedKeyUsage\s*=(.*)/.exec(lines)?.[1]?.split(",").map((usage) => usage.trim());
  return { addresses, ...(usages && { usages: usages.filter((usage) => usage !== "critical") }) };
}

/** Each extension by its name, as openssl prints it. */
function extensionTexts({ addresses, usages = [] }: Certificate): (readonly [name: string, text: string])[] {
  return ([
    ["subjectAltName", "Subject Alternative Name", addresses.map((address) => `IP Address:${address}`)],
    ["extendedKeyUsage", "Extended Key Usage", usages.map((usage) => USAGE_NAMES.get(usage) ?? usage)],
  ] as const).filter(([, , items]) => items.length > 0)
    .map(([name, title, items]) => [name, `X509v3 ${title}: \n    ${items.join(", ")}`]);
}

function validity(
  values: Options["values"],
  { site, isPreparing }: ProgramCall["world"],
): Pick<Certificate, "notBefore" | "notAfter"> {
  const now = site.time.unixSeconds;
  // The certificates that an incident begins with were issued for a year, which ended yesterday.
  const notBefore = isPreparing ? now - 366 * DAY_SECONDS : now;
  return { notBefore, notAfter: now + DAY_SECONDS * Number(values.get("days") ?? DAYS) };
}

/** "/CN=infra1" as openssl prints it: "CN = infra1". */
function subjectOf(text: string): string {
  return text.split("/").filter((part) => part !== "").map((part) => part.replace("=", " = ")).join(", ");
}

function* written(
  { machine, world, text, file }: Pick<ProgramCall, "machine" | "world"> & {
    readonly text: string;
    readonly file: string | undefined;
  },
): ProgramRun {
  if (file === undefined) yield* print(text.trimEnd());
  else machine.files.write(pathIn(world, file), utf8(text));
}

function missing(what: string, file: string | undefined): ProgramRun {
  return fail(`Could not open file or uri for loading ${what} from ${file ?? "<stdin>"}`);
}
