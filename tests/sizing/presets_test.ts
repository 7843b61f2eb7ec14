// The answers for each preset and release. A change here changes what people order, so it must be deliberate.

import assert from "node:assert/strict";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { adviceFor } from "#core/teaching/sizing/model/advice.ts";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { printBytes } from "#core/teaching/sizing/model/quantities.ts";
import { PRESETS } from "#core/teaching/sizing/model/workload.ts";

const ROWS = `
preset      scale  release     live     peak    quota   memory       to     disk   volume  cores/GiB
general         1      3.4   130MiB   730MiB     2GiB   910MiB   1.5GiB   2.3GiB     7GiB      2/8
general         1      3.5   130MiB   730MiB     2GiB   910MiB   1.5GiB   2.3GiB     7GiB      2/8
general         1      3.6   130MiB   730MiB     2GiB   790MiB   1.2GiB   2.3GiB     7GiB      2/8
general         1      3.7   130MiB   730MiB     2GiB   790MiB   1.2GiB   2.3GiB     7GiB      2/8
kubernetes    100      3.4    59MiB   120MiB     2GiB   180MiB   1.6GiB   770MiB     7GiB     4/16
kubernetes    100      3.5    59MiB   120MiB     2GiB   180MiB   1.6GiB   770MiB     7GiB     4/16
kubernetes    100      3.6    59MiB   120MiB     2GiB   120MiB   1.1GiB   770MiB     7GiB     4/16
kubernetes    100      3.7    59MiB   120MiB     2GiB   120MiB   1.1GiB   770MiB     7GiB     4/16
kubernetes   2000      3.4   1.1GiB   2.2GiB     8GiB   1.3GiB   6.9GiB   7.1GiB    26GiB    16/64
kubernetes   2000      3.5   1.1GiB   2.2GiB     8GiB   1.3GiB   6.9GiB   7.1GiB    26GiB    16/64
kubernetes   2000      3.6   1.1GiB   2.2GiB     8GiB   1.2GiB   6.4GiB   7.1GiB    26GiB    16/64
kubernetes   2000      3.7   1.1GiB   2.2GiB     8GiB   1.2GiB   6.4GiB   7.1GiB    26GiB    16/64
patroni         1      3.4    31KiB     1MiB   510MiB    35MiB   110MiB   460MiB     2GiB      2/2
patroni         1      3.5    31KiB     1MiB   510MiB    35MiB   110MiB   460MiB     2GiB      2/2
patroni         1      3.6    31KiB     1MiB   510MiB    32MiB   100MiB   460MiB     2GiB      2/2
patroni         1      3.7    31KiB     1MiB   510MiB    32MiB   100MiB   460MiB     2GiB      2/2
discovery    1000      3.4   530KiB   5.1MiB     2GiB    42MiB   120MiB   470MiB     7GiB      2/8
discovery    1000      3.5   530KiB   5.1MiB     2GiB    42MiB   120MiB   470MiB     7GiB      2/8
discovery    1000      3.6   530KiB   5.1MiB     2GiB    37MiB   110MiB   470MiB     7GiB      2/8
discovery    1000      3.7   530KiB   5.1MiB     2GiB    37MiB   110MiB   470MiB     7GiB      2/8
`.trim().split("\n").slice(1).map((line) => line.split(/ +/));

Deno.test("each preset has its known answers on each release", () => {
  const answers = ROWS.map(([preset, scale, release]) => {
    const { workload, capacity, needs } = adviceFor(
      describeText("3", { workload: preset!, scale: scale!, release: release! }),
    );
    const { memoryBytes: { min, max }, diskBytes, volumeBytes, machine } = needs!;
    const sizes = [
      capacity.liveBytes,
      capacity.peakBytes,
      workload.quotaBytes,
      min,
      max,
      diskBytes,
      volumeBytes,
    ];
    return [
      preset,
      scale,
      release,
      ...sizes.map((bytes) => printBytes(bytes).replace(" ", "")),
      `${machine.cores}/${machine.memoryGib}`,
    ];
  });

  assert.deepEqual(answers, ROWS);
  assert.equal(
    new Set(ROWS.map(([preset, , release]) => `${preset} ${release}`)).size,
    PRESETS.length * SETUP_RELEASES.length,
  );
});
