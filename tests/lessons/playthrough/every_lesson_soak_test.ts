// Every lesson in the pairings that every_lesson_e2e_test.ts leaves out, one of them with its animations.

import { testEveryLesson } from "./reader.ts";

testEveryLesson("phone", "zh", "reduce");
testEveryLesson("laptop", "zh", "reduce");
testEveryLesson("laptop", "en", "no-preference");
