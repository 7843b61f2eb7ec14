// What the names of sites suggest about the distances between them.

/** "us-east-1" of AWS or "europe-west3" of Google Cloud, with or without a zone's letter behind it. */
const CLOUD_REGION = /^[a-z]+-(?:north|south|east|west|central)+-?\d+/;

/** No list could hold every city, so these are the words that name none. A letter may follow, as in "rackA". */
const PLAIN_WORD = new RegExp(`^(?:${
  [
    "room|rack|row|hall|floor|building|cage|site|zone|az|i?dc|data|(?:data)?cent(?:er|re)|office|lab|home",
    "main|primary|secondary|backup|standby|dr|witness|arbiter|tie|(?:tie)?breaker|old|new|left|middle|right",
    "one|two|three|first|second|third|alpha|beta|gamma|red|green|blue|etcd|infra|node|member|server|master|host",
  ].join("|")
})?[a-z]?$`);
const PLAIN_CHINESE =
  /机房|机架|机柜|可用区|站点|数据|中心|同城|生产|灾备|备用|仲裁|[主备新旧老第号楼层栋区甲乙丙丁一二三四五六七八九]/g;

/** True for "fra" and "ams", or 北京 and 上海. False for "fra1" and "fra2", or 机房A and 机房B. */
export function namesSeveralPlaces(names: readonly string[]): boolean {
  const places = names.map((name) => placeIn(name.toLowerCase()));
  const hasRemote = names.length > 1 && names.some((name) => /异地|remote/i.test(name));
  return hasRemote || new Set(places.filter((place) => place !== "")).size > 1;
}

function placeIn(name: string): string {
  const [region] = CLOUD_REGION.exec(name) ?? [];
  if (region) return region;
  const words = name.replace(PLAIN_CHINESE, " ").match(/\p{sc=Han}+|[^\p{sc=Han}\P{L}]+/gu) ?? [];
  return words.filter((word) => !PLAIN_WORD.test(word)).join(" ");
}
