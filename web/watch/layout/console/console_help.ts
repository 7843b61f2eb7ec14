import { MEMBER_ACTIONS } from "#core/cluster/actions/action_rows.ts";

/** What `flotilla.help()` prints. The manual's reference includes it. */
export const CONSOLE_HELP = `Flotilla: a Raft cluster in this tab.

  flotilla.members()              the state of every member
  flotilla.leader()               name of the leader, or null
${
  MEMBER_ACTIONS.map(({ kind, takes, help }) =>
    `  flotilla.${kind}("infra1"${takes === "delay" ? ", 50" : ""}) `.padEnd(34) + help
  ).join("\n")
}
  flotilla.cut("infra1", "infra2")          blocks messages in both directions
  flotilla.cut("infra1", "infra2", true)    blocks messages from infra1 to infra2
  flotilla.link("infra1", "infra2", { delayMs: 100, lossPerMille: 300 })    omit the options to reset
  flotilla.cuts()                 lists the blocked links
  flotilla.mend("infra1", "infra2");  flotilla.heal()
  await flotilla.timing({ roundTripMs: 100, heartbeatMs: 60, electionMs: [180, 330], lossPerMille: 50 })
  flotilla.transfer("infra2")     transfers leadership
  flotilla.addMember()            adds a voter with an empty disk; addMember(true) adds a learner
  await flotilla.put("x", "7")    also put("x", "7", "infra3"): through infra3
  await flotilla.get("x")         also get("x", { at: "infra3", serializable: true })
  await flotilla.del("x")
  await flotilla.ask({ lost: 13 })     can entry 13 still be lost? also { lead: "infra5" }, { stop: "infra3" }
  flotilla.speed(1/80)            cluster seconds per real second; a lesson or a run: up to 20
  flotilla.pauseClock();  flotilla.resumeClock()
  await flotilla.lookAt(1200)     rewinds; lookAt(null) returns to the present;  flotilla.run()
  await flotilla.startOver({ size: 5 })     starts a new cluster with empty disks
  await flotilla.startOver({ sites: "2+2+1", rtt: "A-B=2,A-C=30" })    the same, with sites;  flotilla.sites()
  flotilla.failSite("A");  flotilla.recoverSite("A");  flotilla.move("infra5", "A")
  flotilla.cutSites("A", "B");  flotilla.healSites("A", "B");  flotilla.roundTrip("A", "B", 30)`;
