<script lang="ts">
// The three ways on from the first visit's election: play, partition, learn.
import { hashOf } from "#web/addresses/place.ts";
import { getSession } from "#web/watch/state/session.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { firstRun, stories } = getSession();
const text = $derived(page.text.firstRun.next);
</script>

<ul class="next plain-list mt-24 ruled-strong">
  <li>
    <span><b>{text.break[0]}</b><small>{text.break[1]}</small></span>
    <button type="button" class="btn primary" onclick={() => firstRun.leave()}>{text.open}</button>
  </li>
  <li>
    <button type="button" class="row" onclick={() => page.act(stories.startPartition())}>
      <span><b>{text.partition[0]}</b><small>{text.partition[1]}</small></span><Icon name="next" />
    </button>
  </li>
  <li>
    <a class="row" href={hashOf("learn", undefined, ["1"])} onclick={() => firstRun.leave()}>
      <span><b>{text.learn[0]}</b><small>{text.learn[1]}</small></span><Icon name="next" />
    </a>
  </li>
</ul>

<style>
li,
.row {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--s-20);
}
li {
  min-height: 52px;
  border-bottom: 1px solid var(--line);
}
a {
  color: inherit;
  text-decoration: none;
}
.row {
  width: 100%;
  min-height: 51px;
  padding-right: var(--s-12);
}
.row:hover {
  background: var(--hover);
}
b {
  font-size: var(--t-lg);
  line-height: 24px;
}
small {
  display: block;
  font-size: var(--t-md);
  line-height: 19px;
  color: var(--ink-2);
}
.btn {
  height: 40px;
  padding: 0 var(--s-16);
  font-size: var(--t-md);
  border-radius: 8px;
}
.row :global(.icon) {
  color: var(--accent);
}
@media (max-width: 799.9px) {
  .next {
    margin-top: var(--s-8);
  }
  li {
    min-height: 50px;
  }
  .row {
    min-height: 49px;
  }
  b {
    font-size: var(--t-md);
    line-height: 20px;
  }
  small {
    font-size: var(--t-sm);
    line-height: 17px;
  }
  .btn {
    height: 44px;
  }
}
</style>
