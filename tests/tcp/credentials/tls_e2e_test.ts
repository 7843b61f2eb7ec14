// TLS on both ports, from files: three members that trust one authority serve etcdctl and curl over it,
// strangers are refused, and a certificate's common name is a user.

import assert from "node:assert/strict";
import type net from "node:net";
import tls from "node:tls";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { closeServer } from "#workers/deno/net/listen.ts";
import { commonNameOf, readTls } from "#workers/deno/credentials/tls_files.ts";
import { tlsServer } from "#workers/deno/credentials/tls_server.ts";
import { Authority, type Certificate } from "./certificates.ts";
import { tryEtcdctl } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import {
  type Bench,
  SHORT_TIMER_FLAGS,
  singleMemberFlags,
  toolTest,
  withBench,
} from "../../support/tools.ts";

toolTest(["etcdctl", "openssl"], "three members speak TLS with clients and with each other", async () => {
  await withBench(async (bench) => {
    const authority = await Authority.create(bench.root, "ca");
    const own = await authority.sign("member"), strangers = await Authority.create(bench.root, "strangers");
    const portPairs = freePorts(4);
    const all = portPairs.slice(0, 3).map(([, peer], i) => `m${i}=https://127.0.0.1:${peer}`).join(",");
    const start = (i: number, name: string, certificate: Certificate) => {
      return bench.member([
        ...secureFlags(bench, name, portPairs[i]!, all),
        ...tlsFlags(authority, certificate),
      ]);
    };
    const members = [0, 1, 2].map((i) => start(i, `m${i}`, own));
    await Promise.all(members.map((member) => member.ready()));

    const ctl = trusting(authority, own);
    const endpoint = (i: number) => `https://127.0.0.1:${portPairs[i]![0]}`;
    const put = await tryEtcdctl(endpoint(0), ...ctl, "put", "a", "b");
    assert.equal(put.stdout, "OK\n", put.stderr);
    assert.equal((await tryEtcdctl(endpoint(1), ...ctl, "get", "a")).stdout, "a\nb\n");
    await members[0]!.printed(/serving client requests on 127\.0\.0\.1:/);

    // A client without a certificate, or with one of another authority, gets no answer.
    for (
      const [who, flags] of Object.entries({
        nobody: [`--cacert=${authority.file}`],
        stranger: trusting(authority, await strangers.sign("member")),
      })
    ) {
      const refused = await tryEtcdctl(
        endpoint(0),
        "--dial-timeout=2s",
        "--command-timeout=2s",
        ...flags,
        "get",
        "a",
      );
      assert.notEqual(refused.code, 0, who);
      assert.equal(refused.stdout, "", who);
    }
    await members[0]!.printed(/rejected connection.*\(.*certificate.*\)/);
    const plain = await tryEtcdctl(endpoint(0).replace("https", "http"), "--command-timeout=2s", "get", "a");
    assert.notEqual(plain.code, 0);

    // The cluster continues over TLS when one member dies and returns.
    await members[1]!.kill();
    await eventually("a put without one", async () => {
      const { code } = await tryEtcdctl(endpoint(0), "--command-timeout=1s", ...ctl, "put", "a", "c");
      return code === 0 || null;
    });
    await start(1, "m1", own).ready();
    assert.equal((await tryEtcdctl(endpoint(1), ...ctl, "get", "a")).stdout, "a\nc\n");
    // A peer that dies must not be reported as one that rejects the certificate.
    assert.doesNotMatch(members[0]!.output, /bad certificate/);
  });
});

toolTest(
  ["openssl"],
  "a renewed certificate is presented from the next connection on, by both sides",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca");
      const first = await authority.sign("first"), second = await authority.sign("second");
      const cert = `${bench.root}/own.crt`, key = `${bench.root}/own.key`;
      const install = async (from: string, to: string, at: number) => {
        await Deno.copyFile(from, to);
        await Deno.utime(to, at, at);
      };
      await install(first.cert, cert, 1);
      await install(first.key, key, 1);
      const command = parseCommandLine([...tlsFlags(authority, { cert, key })], new Map());
      assert(command.kind === "config");
      const sides = await readTls(command.clientTls);
      assert(sides?.kind === "tls");
      const seen: string[] = [];
      const see = (who: string, socket: net.Socket) => void seen.push(`${who} ${commonNameOf(socket)}`);
      const server = tlsServer(sides, (socket) => {
        see("client", socket);
        socket.end();
      }, assert.fail);
      await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", () => resolve()));
      const handshake = () =>
        new Promise<void>((resolve, reject) => {
          const { port } = server.address() as net.AddressInfo;
          const socket = tls.connect(
            { ...sides.client, port, host: "127.0.0.1" },
            () => see("server", socket),
          );
          socket.on("error", reject).on("close", () => resolve()).resume();
        });

      await handshake();
      await install(second.key, key, 2);
      // Only one of the two files is replaced: they do not fit together.
      await handshake();
      await install(second.cert, cert, 2);
      await handshake();
      await closeServer(server);

      const names = ["first", "first", "second"];
      assert.deepEqual(seen.sort(), names.flatMap((name) => [`client ${name}`, `server ${name}`]).sort());
    });
  },
);

toolTest(["etcdctl", "openssl"], "the common name of a client's certificate is the user", async () => {
  await withBench(async (bench) => {
    const authority = await Authority.create(bench.root, "ca");
    const own = await authority.sign("member"), ann = await authority.sign("ann");
    const rootCertificate = await authority.sign("root");
    const [ports] = freePorts(1) as [[number, number]];
    await bench.member([
      ...singleMemberFlags(bench, "solo", ports).map((flag) =>
        flag.replace(`http://127.0.0.1:${ports[0]}`, `https://127.0.0.1:${ports[0]}`)
      ),
      ...[
        "--cert-file",
        own.cert,
        "--key-file",
        own.key,
        "--trusted-ca-file",
        authority.file,
        "--client-cert-auth",
      ],
      ...SHORT_TIMER_FLAGS,
    ]).ready();
    const endpoint = `https://127.0.0.1:${ports[0]}`;
    const as = (certificate: Certificate, ...command: string[]) =>
      tryEtcdctl(endpoint, ...trusting(authority, certificate), ...command);
    for (
      const command of [
        "user add root --no-password",
        "user grant-role root root",
        "user add ann --no-password",
        "role add reader",
        "role grant-permission reader read a",
        "user grant-role ann reader",
        "put a 1",
        "auth enable",
      ]
    ) {
      const { code, stderr } = await as(rootCertificate, ...command.split(" "));
      assert.equal(code, 0, stderr);
    }

    assert.equal((await as(ann, "get", "a")).stdout, "a\n1\n");
    assert.match((await as(ann, "put", "a", "2")).stderr, /etcdserver: permission denied/);
    assert.equal((await as(rootCertificate, "put", "a", "2")).stdout, "OK\n");
    assert.match((await as(own, "get", "a")).stderr, /etcdserver: permission denied/);
  });
});

toolTest(
  ["etcdctl"],
  "--auto-tls and --peer-auto-tls secure all traffic with self-signed certificates",
  async () => {
    await withBench(async (bench) => {
      const portPairs = freePorts(3);
      const all = portPairs.map(([, peer], i) => `m${i}=https://127.0.0.1:${peer}`).join(",");
      const start = (i: number) =>
        bench.member([...secureFlags(bench, `m${i}`, portPairs[i]!, all), "--auto-tls", "--peer-auto-tls"]);
      const members = [0, 1, 2].map(start);
      await Promise.all(members.map((member) => member.ready()));
      const ctl = ["--insecure-transport=false", "--insecure-skip-tls-verify"];
      const endpoint = (i: number) => `https://127.0.0.1:${portPairs[i]![0]}`;
      const put = await tryEtcdctl(endpoint(0), ...ctl, "put", "a", "b");
      assert.equal(put.stdout, "OK\n", put.stderr);
      assert.equal((await tryEtcdctl(endpoint(2), ...ctl, "get", "a")).stdout, "a\nb\n");
      // Neither port answers without TLS.
      for (const port of portPairs[0]!) {
        await assert.rejects(fetch(`http://127.0.0.1:${port}/version`).then((answer) => answer.text()));
      }
      // The member keeps its own certificate.
      const file = `${bench.root}/m1/fixtures/peer/cert.pem`;
      const before = Deno.readTextFileSync(file);
      assert.match(before, /^-----BEGIN CERTIFICATE-----/);
      assert.equal(Deno.statSync(`${bench.root}/m1/fixtures/client/key.pem`).mode! & 0o777, 0o600);
      await members[1]!.kill();
      await start(1).ready();
      assert.equal(Deno.readTextFileSync(file), before);
      assert.equal((await tryEtcdctl(endpoint(1), ...ctl, "get", "a")).stdout, "a\nb\n");
    });
  },
);

Deno.test("a client that connects and never starts its TLS handshake does not keep a member from ending", async () => {
  await withBench(async (bench) => {
    const [[port, peer]] = freePorts(1) as [[number, number]];
    const flags = secureFlags(bench, "solo", [port, peer], `solo=https://127.0.0.1:${peer}`);
    const member = await bench.member([...flags, "--auto-tls", "--peer-auto-tls"]).ready();
    const mute = await Promise.all([port, peer].map((port) => Deno.connect({ port })));
    // Later connections have been accepted, so the silent ones have been, too.
    for (const at of [port, peer]) {
      await new Promise<void>((resolve, reject) => {
        const socket = tls.connect(
          { port: at, host: "127.0.0.1", rejectUnauthorized: false },
          () => socket.destroy(),
        );
        socket.on("error", reject).on("close", () => resolve());
      });
    }

    const stopping = member.kill("SIGTERM");
    const ended = await eventually("its end", () => Promise.race([stopping, Promise.resolve(null)]));

    assert.equal(ended.code, 0);
    for (const connection of mute) connection.close();
  });
});

toolTest(
  ["etcdctl", "openssl"],
  "revoked certificates and certificates for another host are rejected",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca");
      const own = await authority.sign("member"), ann = await authority.sign("ann");
      const list = `${bench.root}/list.crl`;
      await Deno.copyFile(await authority.revoke(ann), list);
      const [ports] = freePorts(1) as [[number, number]];
      const endpoint = `https://127.0.0.1:${ports[0]}`;
      const start = (...flags: string[]) =>
        bench.member([
          ...singleMemberFlags(bench, "solo", ports).map((flag) =>
            flag.replace(`http://127.0.0.1:${ports[0]}`, `https://127.0.0.1:${ports[0]}`)
          ),
          ...["--cert-file", own.cert, "--key-file", own.key, "--trusted-ca-file", authority.file],
          ...SHORT_TIMER_FLAGS,
          ...flags,
        ]);
      const as = (certificate: Certificate, timeout: string) =>
        tryEtcdctl(
          endpoint,
          ...[`--dial-timeout=${timeout}`, `--command-timeout=${timeout}`],
          ...trusting(authority, certificate),
          ...["get", "a"],
        );
      const assertAdmitted = async (who: Certificate) => assert.equal((await as(who, "30s")).code, 0);
      // etcdctl tries again until its time is over. On a busy machine, that can be before its first handshake.
      const assertRejected = async (who: Certificate, member: { output: string }, reason: RegExp) => {
        for (const timeout of ["2s", "10s", "30s"]) {
          assert.notEqual((await as(who, timeout)).code, 0);
          if (reason.test(member.output)) return;
        }
        assert.match(member.output, reason);
      };
      const revoked = /rejected connection.*certificate serial [0-9A-Fa-f]+ revoked/;
      const listed = await start("--client-crl-file", list).ready();
      await assertAdmitted(own);
      await assertRejected(ann, listed, revoked);
      // The list is replaced, and the running member uses the new one.
      await Deno.copyFile(await authority.revoke(own), list);
      await Deno.utime(list, new Date(0), new Date(0));
      await assertAdmitted(ann);
      await assertRejected(own, listed, revoked);
      await listed.kill();

      const named = await start("--client-cert-allowed-hostname", "localhost").ready();
      await assertAdmitted(ann);
      await named.kill();
      const elsewhere = await start("--client-cert-allowed-hostname", "elsewhere.example").ready();
      await assertRejected(
        ann,
        elsewhere,
        /client certificate authentication failed: .* not valid for elsewhere\.example/,
      );
      await elsewhere.kill();

      // TLS 1.2 with a suite that is not on the list, and with one that is.
      const cipherRestricted = await start("--cipher-suites", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")
        .ready();
      const with12 = async (cipher: string) => {
        // deno-fmt-ignore
        const args = ["-s", "-m", "5", "--tlsv1.2", "--tls-max", "1.2", "--ciphers", cipher, "--cacert", authority.file,
          "--cert", ann.cert, "--key", ann.key, `${endpoint}/health`];
        const { stdout } = await new Deno.Command("curl", { args, stdin: "null" }).output();
        return new TextDecoder().decode(stdout);
      };
      assert.match(await with12("ECDHE-ECDSA-AES128-GCM-SHA256"), /"health"/);
      assert.equal(await with12("ECDHE-ECDSA-AES256-GCM-SHA384"), "");
      await cipherRestricted.printed(/is not among --cipher-suites/);

      const refused = start("--client-crl-file", own.cert);
      await refused.printed(/^error: cannot read .* \(--client-crl-file\): .*\n/m);
    });
  },
);

toolTest(
  ["etcd", "openssl"],
  "a member reports when Flotilla or etcd peers reject its certificate",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca");
      const member = await authority.sign("member"), other = await authority.sign("other");
      const portPairs = freePorts(3), names = ["ours", "real", "odd"];
      const all = names.map((name, i) => `${name}=https://127.0.0.1:${portPairs[i]![1]}`).join(",");
      const flags = (i: number, certificate: Certificate) => [
        ...secureFlags(bench, names[i]!, portPairs[i]!, all),
        ...tlsFlags(authority, certificate),
        "--peer-client-cert-auth",
      ];
      bench.member([...flags(0, member), "--peer-cert-allowed-cn", "member"]);
      bench.run("etcd", [...flags(1, member), "--peer-cert-allowed-cn", "member"]);

      const odd = bench.member(flags(2, other));

      const message = "is not reachable: remote error: tls: bad certificate";
      await odd.printed(
        new RegExp(
          `127.0.0.1:${portPairs[0]![1]} ${message} \\(it closed the connection right after the handshake\\)`,
        ),
      );
      await odd.printed(new RegExp(`127.0.0.1:${portPairs[1]![1]} ${message}\n`));
    });
  },
);

toolTest(
  ["openssl"],
  "missing, invalid or mismatched TLS files are rejected with a remedy",
  async () => {
    await withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca");
      const one = await authority.sign("one"), other = await authority.sign("other");
      const [ports] = freePorts(1) as [[number, number]];
      const refusal = async (...flags: string[]) => {
        const member = bench.member([...singleMemberFlags(bench, "solo", ports), ...flags]);
        await member.printed(/^error: .*\n/m);
        const { code, output } = await member.ended;
        assert.equal(code, 1, output);
        return output;
      };

      assert.match(
        await refusal("--cert-file", `${bench.root}/none`, "--key-file", one.key),
        /error: cannot use .*none \(--cert-file\): .*; name a file in PEM form/,
      );
      assert.match(await refusal("--cert-file", one.cert), /KeyFile and CertFile must both be present/);
      assert.match(
        await refusal("--cert-file", one.cert, "--key-file", other.key),
        /cannot be used: .*; name a/,
      );
      assert.match(
        await refusal("--peer-cert-file", one.key, "--peer-key-file", one.key),
        /there is no certificate in it/,
      );
      assert.throws(() => Deno.statSync(`${bench.root}/solo`), Deno.errors.NotFound);
    });
  },
);

toolTest(["etcdctl", "curl", "openssl"], "one port serves clients with and without TLS", async () => {
  await withBench(async (bench) => {
    const authority = await Authority.create(bench.root, "ca");
    const { cert, key } = await authority.sign("member");
    const [[port, peer]] = freePorts(1) as [[number, number]];
    const urls = [`http://localhost:${port}`, `https://localhost:${port}`];
    // deno-fmt-ignore
    const member = await bench.member([
      ...singleMemberFlags(bench, "m", [port, peer]), "--cert-file", cert, "--key-file", key,
      "--listen-client-urls", urls.join(), "--advertise-client-urls", urls.join(), "--logger=zap",
    ]).ready();

    for (const url of urls) {
      const trust = url.startsWith("https") ? [`--cacert=${authority.file}`] : [];
      assert.equal((await tryEtcdctl(url, ...trust, "put", "a", url)).stdout, "OK\n", url);
      const { stdout } = await new Deno.Command("curl", {
        args: ["-s", "--cacert", authority.file, `${url}/health`],
      }).output();
      assert.equal(new TextDecoder().decode(stdout), '{"health":"true"}', url);
    }
    // The response is ready before the body has arrived.
    Deno.writeTextFileSync(`${bench.root}/body`, "x".repeat(1e6));
    for (let attempt = 0; attempt < 10; attempt++) {
      const args = [
        "-sm60",
        "--cacert",
        authority.file,
        "-d",
        `@${bench.root}/body`,
        `${urls[1]}/v3/kv/putt`,
      ];
      const { code, stdout } = await new Deno.Command("curl", { args }).output();
      assert.deepEqual([code, new TextDecoder().decode(stdout)], [0, "Not Found\n"]);
    }
    // This client does not know the authority.
    await new Deno.Command("curl", { args: ["-s", urls[1]!] }).output();
    await member.printed(/"msg":"rejected connection on client endpoint",.*"error":"./);
  });
});

function secureFlags(
  bench: Bench,
  name: string,
  [client, peer]: readonly [number, number],
  all: string,
): string[] {
  const url = `https://127.0.0.1:${client}`, peerUrl = `https://127.0.0.1:${peer}`;
  // deno-fmt-ignore
  return [
    "--name", name, "--data-dir", `${bench.root}/${name}`, "--listen-client-urls", url,
    "--advertise-client-urls", url, "--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl,
    "--initial-cluster", all,
  ];
}

function tlsFlags({ file }: Authority, { cert, key }: Certificate): string[] {
  return ["", "peer-"].flatMap((side) => {
    return [`--${side}cert-file=${cert}`, `--${side}key-file=${key}`, `--${side}trusted-ca-file=${file}`];
  });
}

function trusting({ file }: Authority, { cert, key }: Certificate): string[] {
  return [`--cacert=${file}`, `--cert=${cert}`, `--key=${key}`];
}
