// etcd's v2 keys over HTTP: /v2/keys/…, as far as discovery and its tools need them. GET (recursive, sorted,
// quorum, wait, waitIndex), PUT (value, dir, prevExist, prevValue, prevIndex) and DELETE. Time to live, POST
// and streams are not supported. (etcdserver/api/v2http/client.go)

import type http from "node:http";
import type { V2Access } from "./access.ts";
import { headersAt, refuse, V2Error } from "./errors.ts";
import type { V2KeyAnswer, V2KeyStore } from "./key_store.ts";
import type { V2KeyWaits } from "./key_waits.ts";
import { cleanPath } from "./nodes.ts";
import type { Exchange } from "../net/http_listener.ts";

const KEYS_PATH = "/v2/keys";
/** Time after which a wait without an event ends. The client repeats it. (defaultWatchTimeout) */
const WAIT_MS_MAX = 5 * 60_000;

/** True for the paths that `answer` handles. */
export function isKeysPath(pathname: string): boolean {
  return pathname === KEYS_PATH || pathname.startsWith(`${KEYS_PATH}/`);
}

export class V2KeysHttp {
  readonly #store: V2KeyStore;
  readonly #waits: V2KeyWaits;
  readonly #access: V2Access;

  constructor(store: V2KeyStore, waits: V2KeyWaits, access: V2Access) {
    this.#store = store;
    this.#waits = waits;
    this.#access = access;
  }

  /** @throws V2Error */
  async answer(
    { path: pathname, query, request, response }: Exchange,
    readText: () => Promise<string>,
  ): Promise<void> {
    const path = pathname.slice(KEYS_PATH.length);
    await this.#expectAccess(request, path, false);
    const body = await readText();
    const form = new Form(isForm(request) ? body : "", new URLSearchParams(query));
    // The body may ask for more than its path shows.
    if (form.boolean("recursive")) await this.#expectAccess(request, path, true);
    switch (request.method) {
      case "GET":
      case "HEAD":
        if (request.method === "HEAD") refuseWait(form);
        // As in etcd, a linearizable read does not wait.
        if (form.boolean("wait") && !form.boolean("quorum")) return this.#wait(path, form, response);
        form.count("waitIndex");
        return respond(response, 200, await this.#store.get(path, readOptions(form)));
      case "PUT": {
        const answer = await this.#store.put({ path, ...readPut(form) });
        const { action, prevNode } = answer.event;
        const isCreated = action === "create" || (action === "set" && prevNode === undefined);
        return respond(response, isCreated ? 201 : 200, answer);
      }
      case "DELETE":
        return respond(response, 200, await this.#store.delete({ path, ...readDelete(form) }));
    }
  }

  /** @throws V2Error */
  async #expectAccess(request: http.IncomingMessage, path: string, isRecursive: boolean): Promise<void> {
    const clean = cleanPath(path);
    const refusal = await this.#access.refusalForKeys(request, {
      path: path.endsWith("/") && clean !== "/" ? `${clean}/` : clean,
      isWrite: request.method !== "GET" && request.method !== "HEAD",
      isRecursive,
    });
    if (refusal !== null) throw new V2Error(110, refusal, this.#waits.index);
  }

  /** Sends the headers at once, so that the client sees that its wait has begun. The event follows. */
  #wait(path: string, form: Form, response: http.ServerResponse): void {
    if (form.boolean("stream")) throw new V2Error(209, 'invalid value for "stream"');
    const options = { isRecursive: form.boolean("recursive"), fromIndex: form.count("waitIndex") };
    let isOver = false;
    const end = (body: string) => {
      if (isOver) return;
      isOver = true;
      clearTimeout(timer);
      stop();
      response.end(body);
    };
    const timer = setTimeout(() => end(""), WAIT_MS_MAX);
    const stop = this.#waits.wait(path, options, (event) => {
      if (!(event instanceof V2Error)) end(JSON.stringify(event) + "\n");
      else if (!response.headersSent) {
        clearTimeout(timer);
        isOver = true;
        refuse(response, event);
      } else end(event.json);
    });
    response.on("close", () => end(""));
    // A past event, or the error that it is lost, arrives in the next turn of the event loop. The status code
    // can then depend on it.
    setTimeout(() => {
      if (isOver || response.headersSent) return;
      response.writeHead(200, headersAt(this.#waits.index));
      response.flushHeaders();
    }, 0);
  }
}

/** The fields of a request: from its body first, then from its URL. */
class Form {
  readonly #body: URLSearchParams;
  readonly #query: URLSearchParams;

  constructor(body: string, query: URLSearchParams) {
    this.#body = new URLSearchParams(body);
    this.#query = query;
  }

  text(name: string): string | null {
    return this.#body.get(name) ?? this.#query.get(name);
  }

  /**
   * Go's strconv.ParseBool; false when it is missing.
   * @throws V2Error
   */
  boolean(name: string): boolean {
    const text = this.text(name);
    if (text === null || ["0", "f", "F", "false", "FALSE", "False"].includes(text)) return false;
    if (["1", "t", "T", "true", "TRUE", "True"].includes(text)) return true;
    throw new V2Error(209, `invalid value for ${name === "prevExist" ? name : `"${name}"`}`);
  }

  /**
   * 0 when it is missing.
   * @throws V2Error
   */
  count(name: string): number {
    const text = this.text(name) ?? "0";
    if (/^\d{1,15}$/.test(text)) return Number(text);
    throw new V2Error(203, `invalid value for "${name}"`);
  }
}

function readOptions(form: Form) {
  return {
    isRecursive: form.boolean("recursive"),
    isSorted: form.boolean("sorted"),
    quorum: form.boolean("quorum"),
  };
}

function readPut(form: Form) {
  for (const name of ["ttl", "refresh"]) {
    if ((form.text(name) ?? "") !== "") throw new V2Error(209, `"${name}" is not served here`);
  }
  refuseWait(form);
  return {
    ...readConditions(form),
    value: form.text("value") ?? "",
    isDir: form.boolean("dir"),
    prevExist: form.text("prevExist") === null ? null : form.boolean("prevExist"),
  };
}

function readDelete(form: Form) {
  refuseWait(form);
  return { ...readConditions(form), isDir: form.boolean("dir"), isRecursive: form.boolean("recursive") };
}

/** @throws V2Error */
function refuseWait(form: Form): void {
  if (form.boolean("wait")) throw new V2Error(209, '"wait" can only be used with GET requests');
}

function readConditions(form: Form) {
  const prevValue = form.text("prevValue");
  if (prevValue === "") throw new V2Error(201, '"prevValue" cannot be empty');
  return { prevValue: prevValue ?? "", prevIndex: form.count("prevIndex") };
}

function isForm({ headers }: http.IncomingMessage): boolean {
  return (headers["content-type"] ?? "").startsWith("application/x-www-form-urlencoded");
}

function respond(response: http.ServerResponse, status: number, { event, index }: V2KeyAnswer): void {
  response.writeHead(status, headersAt(index)).end(JSON.stringify(event) + "\n");
}
