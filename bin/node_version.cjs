// Exits with one sentence if this Node cannot run Flotilla. It is plain CommonJS, so that any Node can parse it.
// The limits are those of Vite, which builds the package.

const parts = process.versions.node.split(".");
const major = Number(parts[0]);
const minor = Number(parts[1]);

if (!(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19))) {
  console.error(
    "flotilla: Node " + process.versions.node + " is too old; install Node " +
      (major > 20 ? "22.12" : "20.19") +
      " or newer from https://nodejs.org",
  );
  process.exit(1);
}

// Node refuses to import a module from such a path.
if (process.platform !== "win32" && __dirname.indexOf("\\") >= 0) {
  console.error(
    "flotilla: Node cannot run from " + __dirname + ', because the path contains "\\"; rename that folder',
  );
  process.exit(1);
}
