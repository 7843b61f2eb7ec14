// Reproduces a story (story.ts) in the simulator, by forcing elections, writes and partitions until the
// members have the requested logs.

import type { LogIndex, Term } from "../../base/ids.ts";
import type { ClusterPlan } from "../../cluster/plan.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import { BuildError, RunBuilder } from "../../cluster/timeline/classic_scenarios/run_builder.ts";
import type { Picture, Terms } from "./picture.ts";
import { type Act, completed } from "./story.ts";

export interface StoryRun {
  /** The run, rewound to its start. */
  readonly run: SimRun;
  /** When each act ends, and then the picture is complete. Virtual milliseconds. */
  readonly actEndsMs: readonly number[];
  readonly endsMs: number;
}

/** Longer than any network latency in this plan. */
const IN_FLIGHT_MS_MAX = 20;

function planFor(size: number): ClusterPlan {
  return { size, profile: "teaching", rules: "paper", seed: 1, limits: { appendBytesMax: 1 } };
}

/** @throws BuildError if the simulation diverges from the story. */
export function storyRun(picture: Picture, acts: readonly Act[]): StoryRun {
  const player = new StoryPlayer(completed(picture, acts));
  const actEndsMs = acts.map((act) => player.play(act));
  return { run: player.end(), actEndsMs, endsMs: player.nowMs };
}

class StoryPlayer {
  readonly #picture: Picture;
  readonly #builder: RunBuilder;

  constructor(picture: Picture) {
    this.#picture = picture;
    this.#builder = new RunBuilder(planFor(picture.logs.length));
    this.#builder.hold(this.#builder.all);
    this.#cutAll();
  }

  get nowMs(): number {
    return this.#builder.run.nowMs;
  }

  /** @returns when it ends. */
  play(act: Act): number {
    const builder = this.#builder;
    const leader = act.leader + 1;
    // A leader does not campaign. After a restart it is a follower.
    if (builder.leads(leader)) this.#restart(leader);
    this.#reachTerm(leader, act.term - 1);
    this.#connect(act);
    builder.elect(leader);
    builder.until(`infra${leader} leads term ${act.term}`, () => builder.leads(leader));
    this.#cutAll();
    this.#expect(leader, act.elected);
    // Members that get fewer entries come first: the leader has not written the others yet.
    const reached = act.reached.toSorted((a, b) => a.length - b.length);
    for (let length = act.elected.length; length <= act.log.length; length++) {
      if (length > act.elected.length) this.#write(leader, length);
      for (const { member, length: wanted } of reached) {
        if (wanted === length || (wanted < length && length === act.elected.length)) {
          this.#replicate(leader, member + 1, wanted);
        }
      }
    }
    this.#expect(leader, act.log);
    return this.nowMs;
  }

  /** Stops the members marked as stopped, and returns the run rewound to its start. */
  end(): SimRun {
    const builder = this.#builder;
    for (const [member, terms] of this.#picture.logs.entries()) {
      if (this.#picture.stopped.includes(member)) {
        builder.crash(member + 1);
      } else if (builder.leads(member + 1) && !this.#picture.leads.includes(member)) {
        this.#restart(member + 1);
      }
      if (!this.#picture.stopped.includes(member)) this.#expect(member + 1, terms);
    }
    return builder.run.at(0);
  }

  #restart(number: number): void {
    this.#builder.crash(number);
    this.#builder.restart(number);
    this.#builder.until("it runs again", () => this.#builder.run.sim.view(this.#builder.id(number)) !== null);
  }

  /** Raises an isolated member's term through repeated failed campaigns. */
  #reachTerm(number: number, term: Term): void {
    const builder = this.#builder;
    while (builder.view(number).term < term) {
      const next = builder.view(number).term + 1;
      builder.elect(number);
      builder.until(`infra${number} enters term ${next}`, () => builder.view(number).term === next);
      // Its requests for votes leave after the write, and are lost.
      builder.wait(IN_FLIGHT_MS_MAX);
    }
  }

  /** Connects the candidate and its voters in both directions. */
  #connect({ leader, voters }: Act): void {
    const builder = this.#builder;
    for (const voter of voters) {
      if (voter === leader) continue;
      builder.unmute(leader + 1, [voter + 1]);
      builder.unmute(voter + 1, [leader + 1]);
    }
  }

  #write(leader: number, length: LogIndex): void {
    const builder = this.#builder;
    builder.put(leader, "x", `${length}`);
    builder.until(
      `infra${leader} writes entry ${length}`,
      () => builder.view(leader).durableIndex === length,
    );
  }

  /** Replicates exactly `length` entries of the leader's log to the member. */
  #replicate(leader: number, member: number, length: LogIndex): void {
    const builder = this.#builder;
    const wanted = this.#termsOf(leader).slice(0, length);
    const isThere = (): boolean => {
      const { durableIndex } = builder.view(member);
      return durableIndex === length && sameTerms(this.#termsOf(member), wanted);
    };
    builder.unmute(leader, [member]);
    builder.unmute(member, [leader]);
    builder.until(`entry ${length} is on the disk of infra${member}`, () => {
      this.#loseAppendsBeyond(length, leader, member);
      return isThere();
    });
    builder.mute(leader, [member]);
    builder.mute(member, [leader]);
    builder.wait(IN_FLIGHT_MS_MAX);
  }

  /** Drops in-flight appends that would extend the member's log beyond `length`. */
  #loseAppendsBeyond(length: LogIndex, leader: number, member: number): void {
    const builder = this.#builder;
    const [from, to] = [builder.id(leader), builder.id(member)];
    for (const { order, event } of builder.run.sim.planned()) {
      if (event.kind !== "frame" || event.from !== from || event.to !== to) continue;
      const message = event.frame.read();
      if (
        message.kind === "append" && message.entries.length > 0 &&
        message.index + message.entries.length > length
      ) {
        builder.act({ kind: "frame", order, from, to, fate: "drop" });
      }
    }
  }

  /** Cuts every link, and waits until what was on its way is lost. */
  #cutAll(): void {
    const builder = this.#builder;
    builder.partition(...builder.all.map((number) => [number]));
    builder.wait(IN_FLIGHT_MS_MAX);
  }

  #termsOf(number: number): Terms {
    return this.#builder.view(number).log.map(({ term }) => term);
  }

  #expect(number: number, terms: Terms): void {
    const now = this.#termsOf(number);
    if (!sameTerms(now, terms)) {
      throw new BuildError(`infra${number} has the log ${now.join(" ")} instead of ${terms.join(" ")}`);
    }
  }
}

function sameTerms(one: Terms, other: Terms): boolean {
  return one.length === other.length && one.every((term, at) => term === other[at]);
}
