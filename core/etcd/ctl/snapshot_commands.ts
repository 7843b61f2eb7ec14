// snapshot save, status and restore. Files are kept by the command line's host.

import { badArgs, bool, type CtlCommand, printAs, text } from "./call.ts";
import { goJson } from "./go_json.ts";
import { humanBytes } from "./go_text.ts";
import { field } from "./printing.ts";
import { CtlFailure, EXIT, type KeptSnapshot, print, type SnapshotFigures } from "./step.ts";
import { drawTable } from "./table.ts";

export const SNAPSHOT_COMMANDS: readonly CtlCommand[] = [
  {
    path: ["snapshot", "save"],
    about: "Saves a member's database to a file",
    usage: "<filename>",
    flags: [],
    *run({ args, endpoints }) {
      const [file] = args;
      if (file === undefined || args.length > 1) throw badArgs("snapshot save expects one argument");
      if (endpoints.length !== 1) {
        throw new CtlFailure(
          `snapshot must be requested to one selected node, not multiple [${endpoints.join(" ")}]`,
          EXIT.interrupted,
        );
      }
      const kept = (yield { kind: "keepSnapshot", endpoint: endpoints[0]!, file }) as KeptSnapshot;
      if (kept.kind === "notKept") throw new CtlFailure(kept.why, EXIT.interrupted);
      yield* print(`Snapshot saved at ${file}`);
    },
  },
  {
    path: ["snapshot", "status"],
    about: "Prints a snapshot's hash, revision and size",
    usage: "<filename>",
    flags: [],
    *run(call) {
      const [file] = call.args;
      if (file === undefined || call.args.length > 1) {
        throw badArgs("snapshot status requires exactly one argument");
      }
      const figures = (yield { kind: "snapshotFigures", file }) as SnapshotFigures | null;
      if (figures === null) throw new CtlFailure(`stat ${file}: no such file or directory`, EXIT.error);
      const { hash, revision, totalKeys, totalSizeBytes } = figures;
      const cells = [hash.toString(16), String(revision), String(totalKeys), humanBytes(totalSizeBytes)];
      yield* printAs(call, {
        simple: () => cells.join(", "),
        table: () => drawTable(["HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"], [cells]),
        json: () => goJson({ hash, revision, totalKey: totalKeys, totalSize: totalSizeBytes }),
        fields: () => [
          field("Hash", hash),
          field("Revision", revision),
          field("Keys", totalKeys),
          field("Size", totalSizeBytes),
        ],
      });
    },
  },
  {
    path: ["snapshot", "restore"],
    about: "Creates a data directory from a snapshot",
    usage: "<filename> [options]",
    flags: [
      ...[
        "data-dir",
        "wal-dir",
        "name",
        "initial-cluster",
        "initial-cluster-token",
        "initial-advertise-peer-urls",
      ]
        .map((name) => text(name, "", "as for a member")),
      text("bump-revision", "0", "continue this many revisions later; needs --mark-compacted"),
      bool("mark-compacted", "let every earlier watch and read fail"),
      bool("skip-hash-check", "accept a file without a valid hash"),
    ],
    *run({ world, args, flags }) {
      if (!world.program) {
        throw new CtlFailure(
          "a data directory is for real members: run this on a real machine, or open the file here under Open a snapshot",
          EXIT.badFeature,
        );
      }
      if (args.length !== 1) throw badArgs("snapshot restore requires exactly one argument");
      const given = [...flags].map(([name, value]) => `--${name}=${value}`);
      return (yield { kind: "restoreSnapshot", args: [...args, ...given] }) as number;
    },
  },
];
