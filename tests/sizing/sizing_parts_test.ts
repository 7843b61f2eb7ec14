// The Sizing page's links and editing, without a browser.

import assert from "node:assert/strict";
import { type PlacedMember, type Placement, placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { reviewOf } from "#core/etcd/setup/production/review.ts";
import { adviceFor, advisedWorkload } from "#core/teaching/sizing/model/advice.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { healthyLatenciesMs } from "#core/teaching/sizing/model/client_view.ts";
import { footprintOf } from "#core/teaching/sizing/model/footprint.ts";
import { describe, describeText, type Fields, withSites } from "#core/teaching/sizing/model/description.ts";
import { spreadOver } from "#core/teaching/sizing/model/sizes_compared.ts";
import { formFromQuery } from "#web/pages/setup/address_form.ts";
import { formToQuery as setupQueryOf, sitesOf, withTutorial } from "#web/pages/setup/form.ts";
import { descriptionOf } from "#web/pages/setup/sizing_link.ts";
import { withMemberIn } from "#web/pages/sizing/description/edit_sites.ts";
import { roundTripIn } from "#web/pages/sizing/address_form.ts";
import { ignoredIn, queryOf, statedIn, withTableSettings } from "#web/pages/sizing/link.ts";
import { setupHash } from "#web/pages/sizing/setup_link.ts";
import { hashOf, parseHash } from "#web/addresses/place.ts";

function opened(link: string) {
  return describe(statedIn(new URLSearchParams(link)).stated);
}

Deno.test("released links show the round trips that they always have", () => {
  for (
    const [link, trips] of Object.entries({
      "sites=2+2+1": "A-B=2,A-C=30,B-C=30,local=0.5",
      "sites=2+2+1&rtt=10": "A-B=10,A-C=30,B-C=30,local=0.5",
      "sites=1+1+1&rtt=190": "A-B=190,A-C=30,B-C=30,local=0.5",
      "sites=2+2+1&rtt=5-40&local=1": "A-B=5,A-C=40,B-C=30,local=1",
      "sites=2+2+1&rtt=A-B=5,B-C=40,local=1": "A-B=5,A-C=30,B-C=40,local=1",
      "sites=2+2+1&links=own&rtt=5": "A-B=5,A-C=1.5,B-C=1.5,local=0.5",
      "sites=1+1+1+1&rtt=1-2-3-4": "A-B=1,A-C=2,A-D=4,B-C=3,B-D=30,C-D=30,local=0.5",
      "sites=fra=2,ams=2&rtt=ams-fra=9": "fra-ams=9,local=0.5",
      "sites=1+1+1": "A-B=2,A-C=30,B-C=30,local=0.5",
      "choose=A,B,C&rtt=7": "A-B=7,A-C=7,B-C=7,local=0.5",
      "rtt=7": "A-B=7,local=0.5",
      "size=5&rtt=soon": "local=0.5",
    })
  ) assert.equal(printRoundTrips(opened(link).placement, "all"), trips, link);
});

/** As 0.3.0 computed them, for etcd 3.5: latencies, the database and the memory in MiB, and the GiB to order. */
const RELEASED_FIGURES = [
  ["sites=3&keys=10k&value-bytes=50KiB&writes=20&retention=5m", [1.5], 1308, 14801, 32],
  ["sites=2+2+1", [3, 5, 33], 727, 1494, 8],
  ["sites=1+1+1&rtt=zones&keys=400k&value-bytes=4KiB&writes=200&retention=5m", [3, 5, 5], 2351, 6512, 16],
  ["sites=3+2&fsync=4ms&keys=1000&value-bytes=2KiB&writes=120", [4.5, 6.5], 2048, 5700, 16],
  ["sites=5&keys=1000&value-bytes=200KB&writes=1", [1.5], 1858, 52816, 128],
] as const;

Deno.test("released links keep their figures, and get less memory only with a flag that makes it enough on 3.5", () => {
  const mib = (bytes: number) => Math.round(bytes / 2 ** 20);
  for (const [link, latencies, databaseMib, memoryMib, machineGib] of RELEASED_FIGURES) {
    const description = opened(link);

    const { workload, needs } = adviceFor(description);

    assert.deepEqual(
      [healthyLatenciesMs(description), mib(capacityOf(description.workload).peakBytes)],
      [latencies, databaseMib],
      link,
    );
    assert.equal(needs!.memoryBytes.max, footprintOf({ ...workload, release: "3.5" }).memoryBytes.max, link);
    if (workload.snapshotCount === null) {
      assert.deepEqual(
        [mib(needs!.memoryBytes.max), needs!.machine.memoryGib],
        [memoryMib, machineGib],
        link,
      );
    }
  }
});

Deno.test("a guess is named in the verdict, and is still a guess in a link that states it", () => {
  for (
    const [text, fields, opening] of [
      ["5 nodes 3 zones", {}, "If the sites are 2 ms apart and an fsync takes 1 ms, a write takes 3 ms"],
      ["5 nodes in 3 regions", { fsync: "2ms" }, "If the sites are 70 ms apart, a write takes 72 ms"],
      [
        "2+2+1",
        { fsync: "2ms", rtt: "A-B=4" },
        "If the round trips that you left out are 30 ms, a write takes 6 ms",
      ],
      ["2+2+1", { fsync: "2ms", rtt: "zones" }, "A write takes 4 ms"],
    ] as const
  ) {
    const query = queryOf(describeText(text, fields).stated, null);

    const reopened = opened(`${query}`);

    assert.equal(speedAnswer(reopened, ANSWER_EN).title.split(" in A")[0], opening);
    assert.deepEqual([query.get("release"), reopened.stated.fields.release], ["3.6", undefined]);
    assert.deepEqual(ignoredIn(query), []);
  }
  assert.equal(opened("sites=3&release=3.4&assumed=release").workload.release, "3.4");
});

Deno.test("the settings of a link that have no effect are listed", () => {
  const ignored = (link: string, isTable: boolean) => {
    const query = new URLSearchParams(link);
    return ignoredIn(isTable ? withTableSettings(query) : query).join("&");
  };

  assert.equal(ignored("up=99&links=straggler&seed=7&shared=zone&groups=3", true), "links=straggler&seed=7");
  assert.equal(ignored("zones=2&links=zones", true), "");
  assert.equal(ignored("sites=1+1+1&size=5&zones=2", false), "size=5&zones=2");
});

Deno.test("a new link names each pair, and restores what was stated and what was assumed", () => {
  const fields = { leader: "上海", fsync: "4 ms", keys: "10万", retention: "none" };
  const description = describeText("us-east-1=2,上海=2,lon=1", { rtt: "A-B=190,local=1", ...fields });

  const query = queryOf(description.stated, null);

  assert.equal(query.get("rtt"), "us-east-1-上海=190,us-east-1-lon=30,上海-lon=160,local=1");
  assert.deepEqual(opened(`${query}`), { ...description, stated: { ...description.stated, fields } });
});

Deno.test("a typed round trip may have a unit or a decimal comma", () => {
  assert.deepEqual(["1,5", "１２ ms", "1s", "1.234"].map(roundTripIn), [1.5, 12, 1_000, 1.234]);
  for (const text of ["-1", "2001", "", "1,500"]) assert.equal(roundTripIn(text), null, text);
});

Deno.test("Set up's files get the quota and retention that the workload needs", () => {
  const settingsFor = (fields: Fields) => {
    const form = formFromQuery(parseHash(setupHash(describeText("3", fields))).query);
    const review = reviewOf(formFromQuery(setupQueryOf(form)), "en");
    assert.ok(review.kind === "files");
    return review.files.filter(({ path }) => path.endsWith(".conf")).flatMap(({ text }) =>
      text.match(/(?<=RETENTION=|QUOTA_BACKEND_BYTES=).*/g) ?? []
    );
  };

  assert.deepEqual(settingsFor({ retention: "30 s", quota: "3Gi" }), ["30s", `${3 * 2 ** 30}`]);
  assert.deepEqual(settingsFor({ retention: "none", writes: "500" }), ["45m", `${8 * 2 ** 30}`]);
  assert.deepEqual(settingsFor({ workload: "kubernetes" }), [`${2 * 2 ** 30}`]);
  const { quotaBytes, retention } = formFromQuery(new URLSearchParams("quota=-1&retention=1h%0AUser=root"));
  assert.deepEqual([quotaBytes, retention], [4 * 2 ** 30, "1h"]);
});

Deno.test("an address names its page, and one without a page opens the playground", () => {
  const lab = parseHash("#/lab?up=99.9&links=zones");
  assert.equal(lab.pageName, "lab");
  assert.equal(lab.query.get("links"), "zones");
  assert.equal(hashOf(lab.pageName, lab.query), "#/lab?up=99.9&links=zones");
  assert.deepEqual(parseHash("#/learn/crash/tab").path, ["crash", "tab"]);
  assert.equal(parseHash("#/run?seed=7").query.get("seed"), "7");
  for (const hash of ["", "#", "#/", "#/nowhere/at/all", "#x"]) {
    assert.equal(parseHash(hash).pageName, "playground", hash);
  }
  assert.deepEqual(["#/sizing?sites=3", "#/Lessons/4"].map((hash) => parseHash(hash).pageName), [
    "lab",
    "learn",
  ]);
  assert.deepEqual(["#/", "#/watch", "#/no/where"].map((hash) => parseHash(hash).path), [
    [],
    [],
    ["no", "where"],
  ]);
  assert.equal(hashOf("playground"), "#/");
});

Deno.test("dragging moves a member, and an emptied site disappears", () => {
  const voterIn = (site: number) => ({ site, isLearner: false });
  const after = (sites: Parameters<typeof placementOf>[0], to: number, moved?: PlacedMember) =>
    printPlacement({ sites: withMemberIn(placementOf(sites).sites, to, { moved }) });

  assert.equal(after([3, 2], 2, voterIn(0)), "2+2+1");
  assert.equal(after([1, 2, 2], 1, voterIn(0)), "3+2");
  assert.equal(after([3, { learners: 1 }], 0, { site: 1, isLearner: true }), "3,1L");
  assert.equal(after([{ name: "fra", voters: 2 }], 1), "fra=2,B=1");
  assert.deepEqual(
    [1, 5, 7].map((size) => printPlacement({ sites: spreadOver(["A", "B", "C"], size) })),
    [
      "1",
      "2+2+1",
      "3+2+2",
    ],
  );
});

Deno.test("Set up gets a machine for each voter, in its site, and the timeouts for the round trips", () => {
  const formFor = (placement: Placement) =>
    formFromQuery(
      parseHash(setupHash(describeText(printPlacement(placement), { rtt: printRoundTrips(placement) })))
        .query,
    );

  const far = formFor(
    placementOf([{ name: "fra", voters: 2, learners: 1 }, { name: "lon", voters: 1 }], () => 150),
  );
  assert.deepEqual(far.machines.map(({ name, peerUrl }) => `${name} ${peerUrl}`), [
    "etcd-fra-1 http://10.0.1.10:2380",
    "etcd-fra-2 http://10.0.1.11:2380",
    "etcd-lon-1 http://10.0.2.10:2380",
  ]);
  assert.deepEqual(far.timeouts, { heartbeatMs: 150, electionMs: 1_500 });
  assert.equal(printPlacement({ sites: sitesOf(far) }), "fra=2,lon=1");
  const chinese = formFor(placementOf([{ name: "北京", voters: 2 }, { name: "上海", voters: 1 }]));
  assert.deepEqual(
    [printPlacement({ sites: sitesOf(chinese) }), chinese.timeouts],
    ["北京=2,上海=1", {
      heartbeatMs: 100,
      electionMs: 1_000,
    }],
  );
  assert.equal(printPlacement({ sites: sitesOf(formFor(placementOf([5]))) }), "5");
});

Deno.test("the whole description returns from Set up, with the advice entered", () => {
  for (
    const link of [
      "sites=1+1+1&rtt=zones",
      "sites=北京=2,上海=1,1L&rtt=A-B=150,local=1&leader=上海&fsync=4ms&release=3.4&retention=none&writes=500",
      "sites=3&workload=k8s&scale=4000&watchers=9&up=99.9",
      "sites=3&workload=k8s&db-size=3GB&disk=cloud",
      "sites=3&retention=1000revisions&keys=10&value-bytes=2MB&writes=1&quota=9GB&snapshot-count=500",
      "sites=3&retention=none&writes=0",
    ]
  ) {
    const before = opened(link);
    const { query } = parseHash(setupHash(before));
    const form = formFromQuery(setupQueryOf(withTutorial(formFromQuery(query), "local")));

    const after = opened(`${queryOf(descriptionOf(form, query.get("sizing")!).stated, null)}`);

    assert.equal(after.stated.fields.release, before.stated.fields.release, link);
    assert.deepEqual(
      after,
      { ...before, stated: after.stated, workload: advisedWorkload(before) },
      link,
    );
  }
});

Deno.test("a released link's compared placement keeps the default round trips that it has always shown", () => {
  const compared = withSites(opened("sites=3+2&vs=2+2+1&rtt=190"), placementOf([2, 2, 1]).sites);

  assert.equal(printRoundTrips(compared.placement, "all"), "A-B=190,A-C=30,B-C=30,local=0.5");
});
