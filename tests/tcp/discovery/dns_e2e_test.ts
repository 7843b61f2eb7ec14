// Discovery by DNS: SRV records on a real name server (dnsmasq), and the messages when records are missing or
// name other hosts.

import assert from "node:assert/strict";
import { etcdctl } from "../../support/etcdctl.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { DOMAIN, startDns } from "../../support/name_server.ts";

toolTest(["dnsmasq", "etcdctl"], "two members find each other by their SRV records", async () => {
  await withBench(async (bench) => {
    const [[dnsPort], ...portPairs] = freePorts(3) as [[number, number], ...[number, number][]];
    const server = await startDns(bench, dnsPort, [
      ...portPairs.map(([, peer]) => `--srv-host=_etcd-server._tcp.${DOMAIN},localhost,${peer}`),
      ...portPairs.map(([client]) => `--srv-host=_etcd-client._tcp.${DOMAIN},localhost,${client}`),
    ]);
    const members = portPairs.map((ports, i) => {
      return bench.member(baseMemberFlags(bench, `infra${i + 1}`, ports, "--discovery-srv", DOMAIN), server);
    });
    await Promise.all(members.map((member) => member.ready()));

    const list = await etcdctl(`127.0.0.1:${portPairs[0]![0]}`, "member", "list");
    assert.equal(list.match(/started, infra\d, http:\/\/localhost:\d+, /g)?.length, 2, list);
    assert.match(members[0]!.output, /got bootstrap from DNS for etcd-server at infra1=http:\/\/localhost:/);
    assert.equal(await etcdctl(`127.0.0.1:${portPairs[1]![0]}`, "put", "by", "dns"), "OK\n");

    // A proxy or gateway finds the cluster by the records for clients.
    for (const helper of ["gateway", "grpc-proxy"]) {
      const [[proxyPort]] = freePorts(1) as [[number, number]];
      const flags = ["--listen-addr", `127.0.0.1:${proxyPort}`, "--discovery-srv", DOMAIN];
      const strict = await bench.member([helper, "start", ...flags], server).ended;
      assert.match(strict.output, /names no member that speaks TLS; --insecure-discovery takes the others/);
      const running = bench.member([helper, "start", ...flags, "--insecure-discovery"], server);
      await running.printed(/ready to proxy client requests/);
      assert.equal(await etcdctl(`127.0.0.1:${proxyPort}`, "get", "by"), "by\ndns\n", helper);
    }
  });
});

toolTest(
  ["dnsmasq"],
  "--discovery-srv-name selects the SRV records, and missing or non-matching records are an error",
  async () => {
    await withBench(async (bench) => {
      const [[dnsPort], portPair, [, other]] = freePorts(3) as [
        [number, number],
        [number, number],
        [number, number],
      ];
      const server = await startDns(bench, dnsPort, [
        `--host-record=one.${DOMAIN},127.0.0.1`,
        `--srv-host=_etcd-server-blue._tcp.${DOMAIN},one.${DOMAIN},${portPair[1]}`,
        `--srv-host=_etcd-server._tcp.${DOMAIN},one.${DOMAIN},${other}`,
        // Without a target, the record says that there is no such service.
        `--srv-host=_etcd-server-ssl-blue._tcp.${DOMAIN}`,
      ]);
      const start = (name: string, ...flags: readonly string[]) => {
        return bench.member(baseMemberFlags(bench, name, portPair, ...flags), server);
      };

      // The member is found by address, whatever host name the record has.
      const blue = await start("blue", "--discovery-srv", DOMAIN, "--discovery-srv-name", "blue").ready();
      assert.match(blue.output, new RegExp(`at blue=http://one\\.${DOMAIN}:${portPair[1]}`));
      await blue.kill();

      const foreign = await start("foreign", "--discovery-srv", DOMAIN).ended;
      assert.equal(foreign.code, 1);
      assert.match(
        foreign.output,
        /^error: cannot find local etcd member "foreign" in SRV records \(0=.*\); let one of the records point to/m,
      );
      const none = await start("none", "--discovery-srv", `nobody.${DOMAIN}`).ended;
      assert.match(
        none.output,
        /^error: couldn't resolve during SRV discovery \(.*_etcd-server lookup .*no such host.*\); let _etcd-server/m,
      );
      for (const name of ["foreign", "none"]) {
        assert.throws(
          () => Deno.statSync(`${bench.root}/${name}`),
          Deno.errors.NotFound,
          "nothing is written",
        );
      }
    });
  },
);

Deno.test("a name server that does not answer, or does not exist, is reported", async () => {
  await withBench(async (bench) => {
    const [portPair] = freePorts(1) as [[number, number]];
    const flags = baseMemberFlags(bench, "infra1", portPair, "--discovery-srv", DOMAIN);
    const invalid = await bench.member(flags, { FLOTILLA_NAME_SERVER: "nearby" }).ended;
    assert.match(invalid.output, /^error: invalid value "nearby" for FLOTILLA_NAME_SERVER; write it as/);
    const dead = await bench.member(flags, { FLOTILLA_NAME_SERVER: `127.0.0.1:${portPair[0]}` }).ended;
    assert.match(dead.output, /^error: couldn't resolve during SRV discovery/);
  });
});
