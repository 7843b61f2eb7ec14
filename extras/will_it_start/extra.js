// @ts-check

/** @type {import("#core/base/extra.ts").Extra} */
export default {
  page: {
    name: "will-it-start",
    entry: "extras/will_it_start/web/CheckPage.svelte",
    en: {
      title: "Will it start?",
      about: "Check the etcd configuration that you have",
      result: "Will it start? Find the mistake in a pasted configuration or Compose file",
      invitation: "Check whether your own files will start",
    },
    zh: {
      title: "能启动吗？",
      about: "检查你现有的 etcd 配置",
      result: "能启动吗？粘贴配置或 Compose 文件，找出其中的错误",
      invitation: "检查自己的配置能否启动",
    },
  },
};
