<script lang="ts">
// The form for the cluster's address. The page sends no request before Connect is pressed.
import { FLOTILLA } from "#core/base/command_name.ts";
import { cells, CLUSTER, KEYS } from "#web/kit/geometry/signs.ts";
import Preview from "#web/kit/Preview.svelte";
import { hashOf } from "#web/addresses/place.ts";
import type { AttachStrings } from "../en.ts";
import {
  type Endpoint,
  type EndpointError,
  ENDPOINTS_LENGTH_MAX,
  readEndpoints,
} from "../connection/endpoints.ts";
import { type NetworkPermission, networkPermission } from "../connection/local_network.ts";
import type { Login } from "../connection/login.ts";
import CodeText from "#web/kit/CodeText.svelte";
import { abortable } from "#web/base/abortable.ts";
import { getAbortSignal } from "svelte";

interface Props {
  /** The endpoints from the page's address. */
  at: string;
  text: AttachStrings;
  onconnect: (endpoints: readonly Endpoint[], login: Login | null) => void;
}
let { at, text, onconnect }: Props = $props();

/** Derived, so that following a link while the form is open refills it. */
let typed = $derived(at.slice(0, ENDPOINTS_LENGTH_MAX));
let user = $state("");
let password = $state("");
/** A link's mistake shows at once, and a typed one when the visitor connects. */
let error: EndpointError | null = $derived.by(() => {
  const linked = readEndpoints(at);
  return "kind" in linked && linked.kind !== "none" ? linked : null;
});
let permission: NetworkPermission = $state("none");
$effect(() => {
  const read = readEndpoints(typed.trim() || text.example);
  if ("kind" in read) return;
  abortable(networkPermission(read), getAbortSignal()).then(
    (found) => (permission = found),
    () => {},
  );
});

function submit(event: SubmitEvent): void {
  event.preventDefault();
  const read = readEndpoints(typed.trim() || text.example);
  error = "kind" in read ? read : null;
  if (!("kind" in read)) onconnect(read, user === "" ? null : { name: user, password });
}
</script>

<div class="sheet">
  <h1 class="page-title">{text.title}</h1>
  <p class="lede">{text.lede}</p>
  <Preview
    signs={[
      CLUSTER,
      [...cells(3, "solid", "solid", "solid", "solid"), ...cells(17, "solid", "solid", "dashed")],
      KEYS,
    ]}
    words={text.gives} />
  <form class="ruled-strong" onsubmit={submit} novalidate>
    <label class="bold mb-6" for="attach-endpoints">{text.endpoints}</label>
    <div class="line hstack gap-8">
      <input
        id="attach-endpoints"
        class="field grow"
        bind:value={typed}
        maxlength={ENDPOINTS_LENGTH_MAX}
        placeholder={text.example}
        spellcheck="false"
        autocapitalize="off"
        autocomplete="off"
        inputmode="url"
        aria-describedby="attach-hint"
        aria-invalid={error !== null} />
      <button type="submit" class="btn primary">{text.connect}</button>
    </div>
    <p id="attach-hint" class="small-label">{text.endpointsHint}</p>
    {#if error}<p class="warn" role="alert">{text.error(error)}</p>{/if}
    <details>
      <summary class="accent-text mb-6">{text.hasUsers}</summary>
      <div class="line who hstack gap-8">
        <label class="bold mb-6 can-shrink">
          {text.user}<input
            class="field grow full-width"
            bind:value={user}
            maxlength="200"
            spellcheck="false"
            autocapitalize="off"
            autocomplete="off"
            aria-describedby="attach-who" />
        </label>
        <label class="bold mb-6 can-shrink">
          {text.password}<input
            class="field grow full-width"
            type="password"
            bind:value={password}
            maxlength="200"
            autocomplete="off"
            aria-describedby="attach-who" />
        </label>
      </div>
      <p id="attach-who" class="small-label">{text.whoHint}</p>
    </details>
    <p class="sub">{text.nothingYet}</p>
    {#if permission !== "none"}<p
        class={permission === "denied" ? "warn" : "sub"}
        data-permission={permission}>
        {text.permission[permission]}
      </p>{/if}
  </form>
  <p class="other mt-16">
    {text.otherwise.lead} <a href={hashOf("snapshot")}>{text.otherwise.snapshot}</a> ·
    <a href={hashOf("setup")}>{text.otherwise.setup}</a>
  </p>
  <h2 class="text-sm">{text.needs}</h2>
  <ul class="vstack gap-8 sub">
    <li>{text.needItems[0]}<code class="text-code">{FLOTILLA} cluster start</code></li>
    <li>
      <CodeText text={text.needItems[1]!} /><code class="text-code">--cors 'local,{location.origin}'</code>
    </li>
    <li>{text.needItems[2]}</li>
    <li>{text.traceNeed}<code class="text-code">--experimental-flotilla-trace</code></li>
    <li>
      {text.needItems[3]}<code class="text-code">
        {FLOTILLA} gateway start --endpoints 10.0.1.10:2379,10.0.1.11:2379
      </code>
    </li>
  </ul>
</div>

<style>
.sheet {
  width: min(720px, 100%);
  margin: 0 auto;
  padding: var(--s-40) var(--s-24) var(--s-48);
}
.lede {
  margin: var(--s-4) 0 var(--s-24);
}
form {
  padding: var(--s-16) 0;
  border-bottom: 1px solid var(--line-strong);
}
label {
  display: block;
}
summary {
  width: fit-content;
  min-height: 24px;
}
.who label {
  flex: 1 1 0;
}
.who .field {
  display: block;
  margin-top: var(--s-6);
}
.small-label {
  margin: var(--s-6) 0 var(--s-12);
}
.warn {
  margin-bottom: var(--s-12);
}
.other a {
  display: inline-block;
  min-height: 24px;
}
h2 {
  margin: var(--s-24) 0 var(--s-8);
}
ul {
  margin: 0;
  padding-left: var(--s-16);
}
li {
  padding-left: var(--s-2);
}
code {
  display: block;
  width: fit-content;
  max-width: 100%;
  margin-top: var(--s-4);
  padding: 3px 8px;
  border-radius: var(--r-sm);
  background: var(--sunken);
  color: var(--ink);
}
@media (max-width: 799.9px) {
  .sheet {
    padding: var(--s-20) var(--s-16) var(--s-32);
  }
  .line {
    flex-wrap: wrap;
  }
  .field {
    flex-basis: 100%;
  }
  .line .btn {
    flex: 1;
  }
}
</style>
