// Where components find their session. The site fills its slot only when a page needs one, so this file imports
// none of Watch's code.

import { createContext } from "svelte";

export const [getSessionSlot, setSessionSlot] = createContext<{ readonly session: object | null }>();
