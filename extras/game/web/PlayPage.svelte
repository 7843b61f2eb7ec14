<script module lang="ts">
export { addressForm } from "./address_form.ts";
</script>

<script lang="ts">
// Routes "Be a member" to the single-player game, the lesson plan or the classroom projector.
import { getPage } from "#web/app/page.svelte.ts";
import { playEn } from "./en.ts";
import { playZh } from "./zh.ts";
import ClassroomPage from "./class/ClassroomPage.svelte";
import PlanPage from "./class/PlanPage.svelte";
import MemberPage from "./MemberPage.svelte";
import { CLASSROOM_PATH, PLAN } from "./addresses.ts";

const page = getPage();
const text = $derived(page.language === "zh" ? playZh : playEn);
const { path, query } = $derived(page.router.place);
</script>

{#if path[0] === CLASSROOM_PATH}{#key query.get("key")}<ClassroomPage {text} />{/key}
{:else if path[0] === PLAN}<PlanPage {text} />
{:else}<MemberPage {text} />{/if}
