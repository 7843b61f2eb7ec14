<script lang="ts">
// The machines with their addresses, and the ids that etcd's own rule derives from them. Problems with a
// machine are listed below the table, each by its consequence.
import { type SetupMachine, setupSentence, type SetupWarning } from "#core/etcd/setup/mod.ts";
import type { LanguageCode } from "#web/addresses/place.ts";
import type { SetupStrings } from "./en.ts";
import { FIELD_LENGTH_MAX, hasSites } from "./form.ts";
import { getSetup } from "./setup.svelte.ts";
import WarningBar from "./WarningBar.svelte";
import { announcedOnChange } from "#web/kit/announced.ts";

let { text, language }: { text: SetupStrings; language: LanguageCode } = $props();
const setup = getSetup();
const warnings = $derived(
  setup.plan.warnings.filter((warning) => warning.machine !== null || warning.key === "host.all"),
);
const FIELDS = [
  ["name", "name"],
  ["peerUrl", "peer"],
  ["clientUrl", "client"],
] as const;

type Field = (typeof FIELDS)[number][0];

const longest = (field: Field) => Math.max(...setup.form.machines.map((machine) => machine[field].length));

function isBad(machine: SetupMachine, field: Field): boolean {
  const own = setup.plan.warnings.filter((warning) => warning.machine === machine.name).map(({ key }) => key);
  if (field === "name") return own.some((key) => key.startsWith("name."));
  if (field === "clientUrl") return own.includes("client.localhost") || own.includes("port.same");
  return own.some((key) => key.startsWith("url.") || key === "dns.address" || key === "port.same");
}

function suggestedFix(warning: SetupWarning): { readonly label: string; take(): void } | null {
  if (warning.key !== "url.localhost" || warning.values.host === null) return null;
  const { name, host } = warning.values;
  return { label: text.use(host), take: () => setup.useHost(name, host) };
}
</script>

<table
  style:--name-length={longest("name")}
  style:--url-length={Math.max(longest("peerUrl"), longest("clientUrl"))}>
  <thead>
    <tr>
      {#if hasSites(setup.form)}<th class="site nowrap" scope="col">{text.columns.site}</th>{/if}
      {#each FIELDS as [, column] (column)}<th class={[column, "nowrap"]} scope="col">
          {text.columns[column]}
        </th>{/each}<th class="nowrap" scope="col">
        {text.columns.id}
      </th>
    </tr>
  </thead>
  <tbody>
    <!-- A machine is identified only by its place: every field of it can be edited. -->
    {#each setup.form.machines as machine, place (place)}
      <tr data-machine={machine.name}>
        {#if machine.site}<td class="site bold break-anywhere" data-label={text.columns.site}>
            {machine.site}
          </td>{/if}
        {#each FIELDS as [field, column] (field)}
          <td class={field} data-label={text.columns[column]}>
            <input
              class="field"
              aria-invalid={isBad(machine, field)}
              aria-label={text.field(text.columns[column], place + 1)}
              maxlength={FIELD_LENGTH_MAX}
              spellcheck="false"
              autocapitalize="off"
              value={machine[field]}
              oninput={(event) =>
                setup.changeMachine(place, { [field]: event.currentTarget.value.trim() })} />
          </td>
        {/each}
        <td class="id size-xs sub" data-label={text.columns.id}>
          {#if setup.plan.machines[place]?.memberId}<span class="mono" data-id>
              {setup.plan.machines[place].memberId}
            </span>
          {:else}<span class="small-label">
              {setup.form.method === "discovery" ? text.idByToken : text.noId}
            </span>{/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>
<div class="vstack gap-6 mt-2" {@attach announcedOnChange}>
  {#each warnings as warning, at (at)}
    <WarningBar sentence={setupSentence(warning, language)} offer={suggestedFix(warning)} />
  {/each}
</div>

<style>
/* Each field is wide enough for the longest text of its column. A row that cannot hold them all wraps. */
table,
thead,
tbody {
  display: block;
}
tr {
  --letter-width: 0.61em;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: var(--s-4) var(--s-6);
  padding-bottom: var(--s-6);
}
tr > * {
  flex: 1 1 calc(var(--url-length) * var(--letter-width) + var(--s-16));
  min-width: 0;
  padding: 0;
  font-size: var(--t-xs);
}
tr > .site {
  flex: 0 0 6em;
}
tr > .name {
  flex: 0 1 calc(var(--name-length) * var(--letter-width) + var(--s-16));
}
tr > :last-child {
  flex: 0 0 10.5em;
}
.field {
  width: 100%;
  padding: 0 var(--s-6);
  font-size: inherit;
}
@media (max-width: 799.9px) {
  thead {
    position: absolute;
    clip-path: inset(50%);
    width: 1px;
    height: 1px;
    overflow: hidden;
  }
  tr {
    display: block;
    padding: var(--s-8) 0 var(--s-12);
    border-top: 1px solid var(--line);
  }
  tr > td {
    display: grid;
    grid-template-columns: 80px minmax(0, 1fr);
    align-items: center;
    gap: var(--s-8);
    padding: 0 0 var(--s-6);
  }
  td::before {
    content: attr(data-label);
    color: var(--ink-3);
  }
}
</style>
