// Compares pictures of the page with reviewed ones. They were made with Debian's Chromium and the fonts that
// `.ci/run` installs; with other fonts, letters have other shapes.
//
//   deno test -A --no-check tests/web/layout/pictures_e2e_test.ts -- --all      compares every look
//   deno test -A --no-check tests/web/layout/pictures_e2e_test.ts -- --rewrite  keeps what is drawn now: look at each before it is committed

import { fileURLToPath } from "node:url";
import { Buffer } from "node:buffer";
import pixelmatch from "pixelmatch";
import { PNG } from "pngjs";

/** Pixels within this colour distance (0 to 1) count as equal, because antialiasing varies between runs. */
const COLOUR_DISTANCE_MAX = 0.1;
/** The number of different pixels that is allowed in a million. */
const DIFFERENT_PER_MILLION_MAX = 300;

const REPOSITORY = fileURLToPath(new URL("../../", import.meta.url));
const EXPECTED = `${REPOSITORY}tests/golden/`;
const OUT = `${REPOSITORY}tests/out/`;

/**
 * Compares a picture with the reviewed one of this name. Null: they look alike. Otherwise both and their
 * difference are stored in `tests/out`, and the returned message names them.
 */
export async function differenceFrom(name: string, png: Uint8Array): Promise<string | null> {
  const path = `${EXPECTED}${name}.png`;
  if (Deno.args.includes("--rewrite")) {
    await Deno.writeFile(path, png);
    return null;
  }
  const drawn = PNG.sync.read(Buffer.from(png));
  const expected = PNG.sync.read(Buffer.from(await Deno.readFile(path)));
  const { width, height } = drawn;
  const isSameSize = width === expected.width && height === expected.height;
  const difference = new PNG({ width, height });
  const differentCount = isSameSize
    ? pixelmatch(expected.data, drawn.data, difference.data, width, height, {
      threshold: COLOUR_DISTANCE_MAX,
    })
    : width * height;
  if (differentCount <= width * height * DIFFERENT_PER_MILLION_MAX / 1_000_000) return null;
  await Deno.mkdir(OUT, { recursive: true });
  await Deno.writeFile(`${OUT}${name}.png`, png);
  await Deno.copyFile(path, `${OUT}${name}.expected.png`);
  if (!isSameSize) {
    return `${name} is ${width} x ${height} and was ${expected.width} x ${expected.height}: tests/out/${name}.png`;
  }
  await Deno.writeFile(`${OUT}${name}.difference.png`, PNG.sync.write(difference));
  return `${name}: ${differentCount} pixels differ: tests/out/${name}.png, .expected.png, .difference.png`;
}
