// What is wrong with an address, in English. `zh.ts` has the same shape.

export const badAddressEn = {
  title: "This address has a mistake",
  without: "Open the page without it",
  unknownPart: "There is no such page.",
  repeated: "This setting is given twice.",
  notTimeouts:
    "Give the heartbeat and the election timeout in milliseconds, such as 100-1000. The timeout must be at least 5 heartbeats, and at most 50000.",
  noNames: "This page takes no settings.",
  unknownName: (names: readonly string[]) => `There is no such setting. This page takes ${names.join(", ")}.`,
  misspelt: (name: string) => `There is no such setting. Did you mean ${name}?`,
  notOneOf: (choices: readonly string[]) =>
    choices.length === 1 ? `The only value is ${choices[0]}.` : `Give one of ${choices.join(", ")}.`,
  notInRange: (min: number, max: number) => `Give a whole number from ${min} to ${max}.`,
  notLike: (example: string) => `Give a value such as ${example}.`,
  tooLong: (max: number) => `The limit is ${max} characters.`,
  tooMany: (max: number) => `This setting can be given at most ${max} times.`,
  conflict: (other: string) => `This setting cannot be combined with “${other}”.`,
  needs: (other: string) => `This setting needs “${other}”. The link may have been cut short.`,
  notPrinted: (command: string) =>
    `Open the whole address that “${command}” prints, on the machine where it runs.`,
};

export type BadAddressStrings = typeof badAddressEn;
