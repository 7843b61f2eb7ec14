// Embedding in another page: `?embed=1`, before or after the `#`, leaves out everything except the picture
// and its time bar.

import { parseHash } from "./place.ts";

export const isEmbedded: boolean = new URL(location.href).searchParams.get("embed") === "1" ||
  parseHash(location.hash).query.get("embed") === "1";
