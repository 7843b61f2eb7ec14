// What a member logs while it starts, in Chinese. An error keeps the English words that one would search for.

import type { START_SENTENCES } from "./start_sentences.ts";

export const START_SENTENCES_ZH: typeof START_SENTENCES = {
  nameNotListed: (name, url) =>
    `成员列表里没有 ${name}（couldn't find local name）。请把 ${name}=${url} 加入 --initial-cluster，或把 --name 改成列表里的名字。`,
  listedAsOther: (name, listed) =>
    `成员列表里没有 ${name}（couldn't find local name），它的地址在列表里属于 ${listed}。请把 --name 改成 ${listed}，或修改列表。`,
  urlNotAdvertised: (listed, advertised) =>
    `--initial-cluster 里写的是 ${listed}，--initial-advertise-peer-urls 却是 ${advertised}。请改成一致。`,
  nameOfOther: (listed, advertised, name) =>
    `--initial-cluster 里写的是 ${listed}，--initial-advertise-peer-urls 却是 ${advertised}，这个地址在列表里属于 ${name}。请改成一致，或把 --name 改成 ${name}。`,
  urlNotListed: (advertised, listed) =>
    `--initial-advertise-peer-urls 里有 ${advertised}，--initial-cluster 里写的却是 ${listed}。请改成一致。`,
  duplicateUrl: (_list, url, first, second) =>
    `${first} 和 ${second} 在成员列表里的地址都是 ${url}（duplicate url）。每个成员都要有自己的对等地址。`,
  notAnEntry: (entry) => `--initial-cluster 里的“${entry}”格式不对。每一项都应写成 名字=http://主机:2380。`,
  foundsAlone: (name) =>
    `${name} 有令牌却没有 --initial-cluster，所以自己单独组成了集群。要与其他成员组成集群，请在 --initial-cluster 里列出全部成员，并各用一个新的 --data-dir 启动。`,
  flagsIgnored: (flags) => `数据目录里已有这个成员，所以忽略 ${flags}：它们只在首次启动时生效。`,

  awaitsPeers: (found, missing) => `已有 ${found} 个成员登记，还要等 ${missing} 个。`,
  clusterFull: (token) => `无法加入：令牌 ${token} 的名额已满（cluster is full）。`,
  addInstead: () => "要加入该集群，请用 member add；要另建集群，请换新令牌。",
  becomesProxy: () => "名额已满，改为以代理身份运行（falling back to proxy）。",
  noOwnRecord: (name) => `SRV 记录里找不到 ${name}（cannot find local etcd member）。`,
  addRecord: (urls) => `请添加一条记录，指向它公布的地址 ${urls}。`,

  hasMajority: (name, leader) => `${name} 已凑齐多数派，领导者是 ${leader}。`,
  serves: () => "已就绪，可以处理客户端请求。",
};
