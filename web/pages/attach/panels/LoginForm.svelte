<script lang="ts">
// Asks for a login when the attached cluster turns out to need one.
import { getPage } from "#web/app/page.svelte.ts";
import { getAttachment } from "../attachment.svelte.ts";
import type { LoginProblem } from "../connection/login.ts";
import { getWords } from "../words.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { problem }: { problem: LoginProblem } = $props();
const page = getPage();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
let name = $state(attachment.adviser.situation.user ?? "root");
let password = $state("");

function submit(event: SubmitEvent): void {
  event.preventDefault();
  page.dismissNotice();
  attachment.logIn({ name, password });
}
</script>

<form class="vstack gap-8 items-left full-width" aria-label={text.login.submit} onsubmit={submit}>
  <div {@attach announced}>
    <p class="text-md bold">{text.login.title}</p>
    <p class="text-md mt-4 sub">{text.login[problem]}</p>
  </div>
  <label class="full-width">
    {text.user}<input
      class="field full-width"
      bind:value={name}
      required
      maxlength="200"
      spellcheck="false"
      autocapitalize="off"
      autocomplete="off" />
  </label>
  <label class="full-width">
    {text.password}<input
      class="field full-width"
      type="password"
      bind:value={password}
      maxlength="200"
      autocomplete="off"
      aria-describedby="login-hint" />
  </label>
  <p id="login-hint" class="small-label">{text.whoHint}</p>
  <button type="submit" class="btn primary">{text.login.submit}</button>
</form>
