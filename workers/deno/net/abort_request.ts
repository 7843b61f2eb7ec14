// Gives up on an HTTP request that may be using a kept-alive connection.

import type { ClientRequest } from "node:http";

export function abortRequest(request: ClientRequest, error?: Error): void {
  // Deno sends a request again when its reused socket closes, even if the caller closed it.
  // (denoland/deno#36786)
  request.reusedSocket = false;
  request.destroy(error);
}
