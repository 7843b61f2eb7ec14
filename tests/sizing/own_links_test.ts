// The checks on an address never refuse a link that Sizing or the setup page writes.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { mistakeIn } from "#web/addresses/address_form.ts";
import { hashOf, parseHash } from "#web/addresses/place.ts";
import { addressForm as setupForm, formFromQuery } from "#web/pages/setup/address_form.ts";
import { encrypted, formToQuery, resized } from "#web/pages/setup/form.ts";
import { addressForm as sizingForm } from "#web/pages/sizing/address_form.ts";
import { queryOf } from "#web/pages/sizing/link.ts";
import { setupHash } from "#web/pages/sizing/setup_link.ts";

const PLACEMENTS = [
  "1",
  "3",
  "9",
  "2+2+1",
  "2,1L+2+1",
  "fra=2,上海=2,lon=1",
  "1+1+1+1+1",
  "3 nodes in 3 zones",
];
/** With the ends of each range. */
const VALUES = {
  "rtt": ["zones", "regions", "0", "0.25", "2000", "local=3"],
  "fsync": ["0", "0.5ms", "10s"],
  "workload": ["general", "kubernetes", "patroni", "discovery"],
  "scale": ["1", "5000", "1000000"],
  "keys": ["1", "10万", "1000000000"],
  "db-size": ["64KiB", "260MB", "1TiB"],
  "value-bytes": ["0", "1.5 KB", "10MiB"],
  "writes": ["0", "30/min", "1000000"],
  "retention": ["none", "kubernetes", "1s", "1.5s", "100s", "365d", "1revisions", "1000000000revisions"],
  "quota": ["64KiB", "1.5GB", "100.1KB", "1TiB"],
  "snapshot-count": ["1", "10000000"],
  "release": ["3.4", "v3.5.30", "3.7"],
  "up": ["0", "99.5", "100"],
};

Deno.test("every link that Sizing and the setup page write is accepted", () => {
  for (let seed = 1; seed <= 400; seed++) {
    const prng = new Prng(seed);
    const fields = Object.entries(VALUES).filter(() => prng.between(0, 2) === 0)
      .map(([name, values]) => [name, prng.pick(values)]);
    const description = describeText(prng.pick(PLACEMENTS), Object.fromEntries(fields));

    const sheet = parseHash(hashOf("lab", queryOf(description.stated, null)));
    const files = parseHash(setupHash(description));
    const edited = encrypted(resized(formFromQuery(files.query), prng.between(1, 9)), true);
    const reloaded = parseHash(hashOf("setup", formToQuery(edited)));

    assert.equal(mistakeIn(sheet, sizingForm(sheet)), null);
    for (const place of [files, reloaded]) assert.equal(mistakeIn(place, setupForm(place)), null);
  }
});
