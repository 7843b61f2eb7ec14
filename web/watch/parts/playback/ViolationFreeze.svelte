<script lang="ts">
// Shown when a rule of Raft is broken. The stage stops, and this panel shows the rule, the members, and the
// events that led to it. A run of the gallery adds its own explanation; a gallery run in which no rule breaks
// ends after a set time.
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import { getSession } from "#web/watch/state/session.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { eventName } from "#web/watch/text/event_name.ts";
import { isDecisive, isSignificant } from "#web/watch/state/runs/time_events.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";

const page = getPage();
const { display, monitor, player, sharing, stageLock } = getSession();
const text = $derived(page.text.runs);
const broken = $derived(monitor.invariants.broken);
const names = $derived(page.text.list((broken?.members ?? []).map((id) => memberNameOf(display.frame, id))));
/** The checker's message contains ids; the panel replaces them with names. */
const explanation = $derived(
  (broken?.reason ? page.text.reason(broken.reason) : (broken?.message ?? "").replace(/^\w+: /, "")).replace(
    /\b[0-9a-f]{16}\b/g,
    (id) => display.members.find((member) => member.id === id)?.name ?? id,
  ),
);
const leadingEvents = $derived(
  broken === null
    ? []
    : player.archive
        .filter(
          (event) =>
            event.number <= broken.eventNumber &&
            (event.number === broken.eventNumber ? isSignificant(event) : isDecisive(event)),
        )
        .slice(-8),
);
const { outcome } = $derived(stageLock.overlay);
</script>

{#if broken === null && outcome?.ending}
  <section
    class="freeze flex-column no-shrink gap-8 overflows ruled-left on-panel"
    {@attach announced}
    data-ended={outcome.name}>
    <h2 class="hstack gap-8">{outcome.ending}</h2>
    <outcome.component {...outcome.props} />
  </section>
{:else if broken}
  <section
    class="freeze flex-column no-shrink gap-8 overflows ruled-left on-panel"
    data-violation={broken.invariant}>
    <h2 class="hstack gap-8" {@attach announced}>
      <span class="mark failed status-mark" aria-hidden="true">!</span>{INVARIANT_NAMES[page.language][
        broken.invariant
      ] ?? broken.invariant}
    </h2>
    <p class="where">{text.brokenAt(broken.eventNumber, names)}</p>
    <p {@attach announced}>{explanation}</p>
    {#if display.frame.isUnverified}<p class="muted">{page.text.reason(REASONS.unverifiedStart())}</p>{/if}
    {#if outcome}<outcome.component {...outcome.props} />{/if}
    <h3 class="text-sm mt-8 sub">{text.decided}</h3>
    <ol class="plain-list">
      {#each leadingEvents as event (event.number)}
        <li class={{ last: event.number === broken.eventNumber }}>
          <button type="button" class="row-button" onclick={() => page.act(player.seek(event.atMs))}>
            <span class="mono no-shrink muted">{event.number}</span><span>
              {eventName(event, display.frame, page.text)}
            </span>
          </button>
        </li>
      {/each}
    </ol>
    <p class="acts vstack gap-8">
      <button type="button" class="btn primary" onclick={() => page.act(player.step(-1))}>
        {text.stepBackTo}
      </button>
      <button type="button" class="btn" onclick={() => page.act(sharing.share())}>
        {text.shareShort}
      </button>
    </p>
  </section>
{/if}

<style>
.freeze {
  width: min(var(--w-inspector), 100%);
  padding: var(--s-16) var(--s-20);
}
.where,
.last button {
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
.mono {
  min-width: 29px;
}
/* The buttons stay visible, however long the text above is. */
.acts {
  position: sticky;
  bottom: -16px;
  margin: auto -20px -16px;
  padding: 8px 20px 16px;
  background: var(--panel);
}
@media (max-width: 799.9px) {
  /* It takes the place of what is under the stage, and so never covers a member. */
  .freeze {
    z-index: 5;
    grid-area: half / half / -1 / -1;
    width: auto;
    min-height: 0;
    box-shadow: var(--shadow-2);
    border-left: 0;
    border-top: 1px solid var(--line-strong);
  }
  /* It has no buttons of its own, so the time bar stays. */
  .freeze[data-ended] {
    grid-area: half;
  }
}
/* One row of buttons leaves a small screen room for the text. */
@media (max-width: 799.9px), (max-height: 619.9px) {
  .acts {
    grid-template-columns: 1fr 1fr;
    padding-bottom: var(--s-8);
  }
}
@media (min-width: 800px) and (max-width: 1199.9px) {
  .freeze {
    position: absolute;
    z-index: 3;
    right: 0;
    top: 0;
    bottom: 0;
  }
  /* Over a comparison, it would hide the run that it is compared with. */
  :global(.twin) ~ .freeze {
    position: static;
    width: 280px;
  }
}
</style>
