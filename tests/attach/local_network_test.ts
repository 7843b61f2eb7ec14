// Tests how the Attach form detects the browser's local network permission.

import assert from "node:assert/strict";
import { networkPermission } from "#web/pages/attach/connection/local_network.ts";

const [LOOPBACK, LAN] = ["http://127.0.0.1:2379", "http://192.168.1.5:2379"];

const browserWith = (states: Readonly<Record<string, PermissionState>>) => ({
  query({ name }: PermissionDescriptor): Promise<PermissionStatus> {
    const state = states[name];
    if (state === undefined) return Promise.reject(new TypeError(`${name} is no name of a permission`));
    return Promise.resolve({ state } as PermissionStatus);
  },
});

Deno.test("the permission for the local network is explained before it is asked for, and when it was refused", async () => {
  const asked = (state: PermissionState, host = "flotilla.example") =>
    networkPermission([LOOPBACK], host, browserWith({ "local-network-access": state }));

  assert.equal(await asked("prompt"), "asks");
  assert.equal(await asked("denied"), "denied");
  assert.equal(await asked("granted"), "none");
  assert.equal(await asked("prompt", "127.0.0.1"), "none", "a page from this machine is not asked about");
  assert.equal(
    await networkPermission([LOOPBACK], "flotilla.example", browserWith({})),
    "none",
    "other browsers",
  );
  assert.equal(await networkPermission([LOOPBACK], "flotilla.example", undefined), "none", "pages over http");
});

Deno.test("where the permission is split, the endpoint's address decides which part counts", async () => {
  const browser = browserWith({
    "local-network-access": "prompt",
    "loopback-network": "granted",
    "local-network": "denied",
  });

  assert.equal(await networkPermission([LOOPBACK], "flotilla.example", browser), "none");
  assert.equal(await networkPermission([LOOPBACK, LAN], "flotilla.example", browser), "denied");
});
