// Exits with one sentence if this Node cannot run Flotilla. It is plain CommonJS, so that any Node can parse it.

if (parseInt(process.versions.node, 10) < 26) {
  console.error(
    "flotilla: Node " + process.versions.node +
      " is too old; install Node 26 or newer from https://nodejs.org",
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
