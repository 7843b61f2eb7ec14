// @ts-check
/// <reference lib="dom" />
// <flotilla-cluster>: a Raft cluster in any page. docs/embedding.md describes it. Until it is pressed, it is
// a picture and a button; then the site's own page runs in a frame. Works under a Content-Security-Policy
// that allows this script's origin for scripts, frames and images.

const SITE = new URL(".", import.meta.url);

const WORDS = {
  en: { run: "Run this Raft cluster", frame: "A Raft cluster" },
  zh: { run: "运行这个 Raft 集群", frame: "Raft 集群" },
};

// A style sheet made by a script needs no permission of the policy, unlike a <style>.
const STYLE = new CSSStyleSheet();
STYLE.replaceSync(`
  :host { display: block; position: relative; height: 400px; overflow: hidden; border: 1px solid #8888; border-radius: 8px; }
  :host([hidden]) { display: none; }
  iframe, button { position: absolute; inset: 0; width: 100%; height: 100%; border: 0; }
  button { display: grid; grid-template-rows: minmax(0, 1fr) auto; place-items: center; gap: 10px; padding: 14px; background: #fff; cursor: pointer; font: 600 15px/20px system-ui, sans-serif; }
  button.dark { background: #141d26; }
  img { width: 100%; height: 100%; object-fit: contain; }
  span { padding: 10px 18px; border-radius: 8px; background: #15202c; color: #fff; }
  .dark span { background: #b4d3e8; color: #0e1a24; }
  button:hover span { text-decoration: underline; }
  button:focus-visible { outline: 3px solid #2f6f9f; outline-offset: -5px; border-radius: 8px; }
  @media print { button span { display: none; } }
`);

class FlotillaCluster extends HTMLElement {
  static observedAttributes = ["members", "sites", "rtt", "moment", "rule", "lesson", "run", "theme", "lang"];

  #root = this.attachShadow({ mode: "open" });
  /** @type {HTMLIFrameElement | null} */
  #frame = null;
  /** @type {ReturnType<typeof setInterval> | undefined} */
  #watch;
  #isSeen = true;

  constructor() {
    super();
    this.#root.adoptedStyleSheets = [STYLE];
  }

  connectedCallback() {
    this.#rest();
    addEventListener("message", this.#hear);
    DARK.addEventListener("change", this.#dress);
  }

  disconnectedCallback() {
    clearInterval(this.#watch);
    removeEventListener("message", this.#hear);
    DARK.removeEventListener("change", this.#dress);
  }

  attributeChangedCallback() {
    if (this.isConnected) this.#rest();
  }

  /** Runs the cluster, as a press does. */
  start() {
    if (this.#frame !== null) return;
    const frame = document.createElement("iframe");
    frame.title = this.#words().frame;
    frame.allow = "clipboard-write";
    frame.src = this.#address().href;
    frame.addEventListener("load", () => this.#root.querySelector("button")?.remove());
    this.#root.append(frame);
    this.#frame = frame;
    frame.focus();
    this.#watch = setInterval(this.#tellSight, SIGHT_MS);
  }

  /**
   * A slide that is left is often only made transparent. The frame cannot see that, and its cluster would run
   * on.
   */
  #tellSight = () => {
    const isSeen = this.checkVisibility?.({ opacityProperty: true, visibilityProperty: true }) ?? true;
    // Told again and again while it is unseen: the frame may still be loading.
    if (isSeen && this.#isSeen) return;
    this.#isSeen = isSeen;
    this.#frame?.contentWindow?.postMessage({ flotilla: { kind: "sight", isSeen } }, SITE.origin);
  };

  /** The picture with its button. */
  #rest() {
    clearInterval(this.#watch);
    this.#isSeen = true;
    const picture = document.createElement("img");
    picture.alt = "";
    // A picture of another release, or one that the page's policy forbids.
    picture.addEventListener("error", () => this.#show(picture, this.#picture("cluster-3")), { once: true });
    const word = document.createElement("span");
    word.textContent = this.#words().run;
    const button = document.createElement("button");
    button.type = "button";
    button.append(picture, word);
    button.addEventListener("click", () => this.start());
    this.#frame = null;
    this.#root.replaceChildren(button);
    this.#dress();
  }

  /** Light or dark, as the page around it. */
  #dress = () => {
    const button = this.#root.querySelector("button");
    const picture = this.#root.querySelector("img");
    if (button === null || picture === null) return;
    const theme = this.#theme();
    button.className = theme;
    this.#show(picture, this.querySelector("img")?.src || this.#picture(this.#pictureName()));
  };

  /**
   * @param {HTMLImageElement} picture
   * @param {string} address
   */
  #show(picture, address) {
    // The site's pictures have a light and a dark look, chosen behind the `#`.
    picture.src = `${address.replace(/#.*/, "")}#${this.#theme()}`;
  }

  /** @param {string} name */
  #picture(name) {
    return new URL(`pictures/${encodeURIComponent(name)}.svg`, SITE).href;
  }

  /** The picture of what the attributes ask for. The page may have a better one inside the element. */
  #pictureName() {
    const [moment, rule, lesson] = ["moment", "rule", "lesson"].map((name) => this.getAttribute(name));
    if (moment) return moment;
    if (rule) return `rule-${rule}`;
    if (lesson) return `lesson-${lesson.split("/")[0]}`;
    const placed = this.getAttribute("sites")?.match(/(?<![\p{L}\d])\d/gu)?.reduce(
      (sum, count) => sum + +count,
      0,
    );
    const members = placed ?? Number(this.getAttribute("members") ?? 3);
    return `cluster-${members >= 1 && members <= 9 ? Math.floor(members) : 3}`;
  }

  #words() {
    const tags = [this.getAttribute("lang") ?? "", ...navigator.languages];
    return /^zh/i.test(tags.find((tag) => /^(en|zh)(?![a-z])/i.test(tag)) ?? "") ? WORDS.zh : WORDS.en;
  }

  #theme() {
    const named = this.getAttribute("theme");
    if (named === "light" || named === "dark") return named;
    // Text lighter than the middle stands on a dark page.
    const [red = 0, green = 0, blue = 0] = this.#textColour();
    return red * 0.3 + green * 0.6 + blue * 0.1 > 0.5 ? "dark" : "light";
  }

  /** Red, green and blue, from 0 to 1. A colour such as oklch(…) keeps its notation until it is mixed in sRGB. */
  #textColour() {
    const own = getComputedStyle(this).color;
    const probe = this.#root.appendChild(document.createElement("i"));
    probe.style.color = `color-mix(in srgb, ${own}, ${own})`;
    const { color } = getComputedStyle(probe);
    probe.remove();
    const scale = color.startsWith("rgb") ? 255 : 1;
    return (color.match(/-?[\d.]+(e-?\d+)?/g) ?? []).map((part) => Number(part) / scale);
  }

  #address() {
    const address = new URL(SITE);
    address.searchParams.set("embed", "1");
    address.searchParams.set("play", "1");
    address.searchParams.set("theme", this.#theme());
    const language = this.getAttribute("lang");
    if (language !== null) address.searchParams.set("lang", language);
    address.hash = this.#place();
    return address;
  }

  /** What the attributes ask for, as the part of the site's addresses behind the `#`. */
  #place() {
    const run = this.getAttribute("run");
    if (run !== null) return run.includes("#") ? run.slice(run.indexOf("#")) : `#/run?${run}`;
    /** @param {string} name */
    const part = (name) => (this.getAttribute(name) ?? "").split("/").map(encodeURIComponent).join("/");
    if (this.hasAttribute("moment")) return `#/moments/${part("moment")}`;
    if (this.hasAttribute("rule")) return `#/gallery/${part("rule")}`;
    if (this.hasAttribute("lesson")) return `#/learn/${part("lesson")}`;
    if (this.hasAttribute("sites")) {
      const query = { sites: this.getAttribute("sites") ?? "", rtt: this.getAttribute("rtt") ?? "" };
      return `#/run?${new URLSearchParams(query)}`;
    }
    return `#/run?n=${part("members") || 3}`;
  }

  /**
   * A key that the cluster has no use for belongs to the page, for example to a deck of slides. Escape also
   * gives the focus back.
   * @param {KeyboardEventInit & { keyCode: number }} key
   */
  #takeKey(key) {
    if (key.key === "Escape") {
      // A frame does not lose the focus by itself: something else has to take it.
      this.tabIndex = -1;
      this.focus();
      this.blur();
      this.removeAttribute("tabindex");
      return;
    }
    this.dispatchEvent(
      new KeyboardEvent("keydown", { ...key, bubbles: true, composed: true, cancelable: true }),
    );
  }

  /** @param {MessageEvent} event */
  #hear = ({ source, origin, data }) => {
    if (this.#frame === null || source !== this.#frame.contentWindow || origin !== SITE.origin) return;
    const { kind, ...detail } = data?.flotilla ?? {};
    if (kind === "key") this.#takeKey(detail);
    if (kind === "start" || kind === "leader") this.dispatchEvent(new CustomEvent(kind, { detail }));
  };
}

/** How often an element looks whether it can be seen. */
const SIGHT_MS = 500;

const DARK = matchMedia("(prefers-color-scheme: dark)");
customElements.define("flotilla-cluster", FlotillaCluster);
