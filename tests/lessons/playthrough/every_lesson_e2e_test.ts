// Plays every lesson on the smallest screen, in English, whose texts are longer. The soak test covers the
// rest.

import { testEveryLesson } from "./reader.ts";

testEveryLesson("phone", "en", "reduce");
