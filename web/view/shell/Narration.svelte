<script lang="ts">
// The headline for screen readers. "What happened" announces the outcomes.
import { getPage } from "../../state/page.svelte.ts";
import { getSession } from "../../state/session.svelte.ts";
import { headlineOf } from "../../text/headline.ts";
import { plain } from "../../text/rich.ts";
import Spoken from "./Spoken.svelte";

const page = getPage();
const session = getSession();
const isSilent = $derived(session.isVacant || session.stage.overlay.hidesQuorum);
</script>

<Spoken text={isSilent ? "" : headlineOf(session.logFrame, page.text).lines.map(plain).join(" ")} />
