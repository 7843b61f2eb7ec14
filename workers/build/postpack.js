// @ts-check
// npm runs this after `npm pack` in a clone. For a Git URL it does not, but then it deletes its own clone.

import { restoreManifest } from "./packed_manifest.js";

restoreManifest();
