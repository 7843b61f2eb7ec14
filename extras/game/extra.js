// @ts-check

/** @type {import("#core/base/extra.ts").Extra} */
export default {
  page: {
    name: "play",
    entry: "extras/game/web/PlayPage.svelte",
    en: {
      title: "Be a member",
      about: "Decide each vote yourself, alone or as a class",
      result: "Be a member: a game for one, or for a class with phones",
      invitation: "Be a member: make each of its decisions yourself",
    },
    zh: {
      title: "当一回成员",
      about: "每次投票由你决定，也可以全班一起玩",
      result: "当一回成员：一个人玩，或全班用手机一起玩",
      invitation: "当一回成员：每个决定都由你来做",
    },
  },
  launcherCommands: {
    class: {
      about: "host a classroom game: each student plays one Raft member on a phone",
      section: "teach",
      entry: "extras/game/tools/main.js",
      permissions: ["-REN", "--allow-sys=networkInterfaces", "--allow-run"],
    },
  },
};
