// Leaves the protobuf library's own schemas out of a bundle until they are used.

import type { Plugin } from "rolldown";
import { ROOT } from "../command/stamps.js";

/**
 * On load, the protobuf library builds descriptors for google.protobuf.Any and Struct, which no etcd message
 * uses. This plugin substitutes our descriptors, which are built lazily.
 */
export const LIGHT_SCHEMAS: Plugin = {
  name: "light-schemas",
  resolveId: (imported, importer = "") =>
    /\/protobuf\/(any|struct)_pb\.js$/.test(importer) && imported.includes("/codegenv2/")
      ? `${ROOT}core/member/wire/descriptors.ts`
      : undefined,
};
