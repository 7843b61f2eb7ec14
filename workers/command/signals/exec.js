// @ts-check
// Replaces a task's process with a shell. Deno has no exec, so this calls the C library. It imports none of Node's
// modules, because a short command would wait for them.

/** Null where that library cannot be loaded, as on Windows. */
export function openExec() {
  const libc = openLibc();
  if (libc === null) return null;
  /**
   * @param {string} watcher the command line of job_control.sh. Its input stays open across the exec.
   * @param {readonly string[]} args of the shell
   */
  return (watcher, args) => {
    libc.popen(cString(`exec ${watcher} >/dev/null 2>&1`), cString("w"));
    const words = ["sh", ...args].map(cString);
    const pointers = words.map((word) => Deno.UnsafePointer.value(Deno.UnsafePointer.of(word)));
    libc.execv(cString("/bin/sh"), new BigUint64Array([...pointers, 0n]));
  };
}

function openLibc() {
  try {
    return Deno.dlopen(Deno.build.os === "darwin" ? "/usr/lib/libSystem.B.dylib" : "libc.so.6", {
      popen: { parameters: ["buffer", "buffer"], result: "pointer" },
      execv: { parameters: ["buffer", "buffer"], result: "i32" },
    }).symbols;
  } catch {
    return null;
  }
}

/** @param {string} text */
function cString(text) {
  return new TextEncoder().encode(`${text}\0`);
}
