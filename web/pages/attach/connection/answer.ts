// The result of a request to a member: a response, an error from etcd, or the reason why there was no
// response.

export type NoResponse = {
  readonly kind: "silent";
  readonly why:
    /**
     * No connection: the member is down or out of reach, the port is wrong, or the browser does not trust the
     * certificate.
     */
    | "unreachable"
    /** Connected, and no answer in time. */
    | "timeout"
    /**
     * The member answers, and the browser withholds the answer from this page: --cors does not list this
     * origin.
     */
    | "cors"
    /** A Flotilla member has refused this page's origin, or the host name in the endpoint. */
    | "origin"
    | "host"
    /** As "unreachable". Besides, the browser may block a page from https:// from using http:// on another machine. */
    | "mixed"
    /** The server that answers is not etcd. */
    | "foreign"
    | "tooLarge";
};

/** A refusal by etcd, in etcd's own words. */
export type Refused = { readonly kind: "refused"; readonly message: string; readonly status: number };

/** Whether the member runs, and only its flags keep this page out. */
export function refusesPage(error: NoResponse | Refused | null): boolean {
  return error?.kind === "silent" && ["cors", "origin", "host"].includes(error.why);
}

export type RequestResult<T> = { readonly kind: "ok"; readonly value: T } | Refused | NoResponse;

export type { Json } from "./json_lines.ts";
