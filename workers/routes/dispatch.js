// @ts-check
// Checks an HTTP request against a table of routes, and passes it to the handler or refuses it. An error in the
// handler ends only that request, and not the process.

import { admit, refused, sendRefusal } from "./admit.js";

/**
 * @typedef {import("node:http").IncomingMessage} Request
 * @typedef {import("node:http").ServerResponse} Response
 */

/**
 * An admitted request with its response, as the handler gets them.
 *
 * @template {string} [Name=string]
 * @typedef {object} Exchange
 * @property {Name} name of the route that matched
 * @property {string} path percent-decoded
 * @property {string} query
 * @property {Request} request
 * @property {Response} response
 * @property {(error: unknown) => void} fail ends the request, for work that the handler does not await
 */

/**
 * @template {string} Name
 * @typedef {object} Listener
 * @property {(exchange: Exchange<Name>) => unknown} handle may throw, or return a promise that rejects
 * @property {() => import("./admit.js").Policy} [policy] the hosts and origins that are allowed now
 * @property {(refusal: import("./admit.js").Refused, request: Request, response: Response) => void} [onRefused]
 * @property {(error: unknown) => void} [onFailure] reports a handler's error; what it throws is not caught
 */

/**
 * @template {string} Name
 * @param {readonly import("./admit.js").Route<Name>[]} table
 * @param {Listener<Name>} listener
 * @returns {(request: Request, response: Response) => void} for node:http
 */
export function dispatcher(table, { handle, policy, onRefused, onFailure = console.error }) {
  return (request, response) => {
    /** @param {unknown} error */
    const fail = (error) => {
      if (!isDisconnection(error)) onFailure(error);
      endAfterFailure(request, response);
    };
    catchInListeners(request, fail);
    catchInListeners(response, fail);
    discardUnreadBodyOnClose(request, response);
    const answer = async () => {
      const admitted = admit(table, request, policy?.());
      // A refusal has a status instead of a path.
      if ("path" in admitted) return await handle({ ...admitted, request, response, fail });
      onRefused?.(admitted, request, response);
      if (!response.writableEnded) sendRefusal(response, admitted);
    };
    answer().catch(fail);
  };
}

/**
 * A handler's listeners of "data", "end" and "close" run after it has returned, so their errors are caught where
 * the stream emits its events.
 *
 * @param {import("node:events").EventEmitter} stream
 * @param {(error: unknown) => void} fail
 */
function catchInListeners(stream, fail) {
  // Without a listener, an error of a stream would end the process.
  stream.on("error", () => {});
  const emit = stream.emit.bind(stream);
  stream.emit = (event, ...values) => {
    try {
      return emit(event, ...values);
    } catch (error) {
      fail(error);
      return true;
    }
  };
}

/**
 * A client that sends its whole body before it reads would wait for ever if the rest were not read.
 *
 * @param {Request} request
 * @param {Response} response
 */
function discardUnreadBodyOnClose(request, response) {
  const { socket } = request;
  response.on("close", () => {
    const isRestUnreadable = request.destroyed && !request.complete;
    if (isRestUnreadable) socket.destroy();
    else request.resume();
  });
}

/** @param {unknown} error from reading a body, or writing one. */
function isDisconnection(error) {
  const { code } = Object(error);
  return code === "ECONNRESET" || code === "ERR_STREAM_PREMATURE_CLOSE";
}

/**
 * Answers with status 500 or, if the response has already begun, breaks it off.
 *
 * @param {Request} request
 * @param {Response} response
 */
function endAfterFailure(request, response) {
  request.removeAllListeners("data");
  if (response.writableEnded) return;
  if (response.headersSent || response.destroyed) response.destroy();
  else sendRefusal(response, refused(500, "Internal Server Error", { Connection: "close" }));
}
