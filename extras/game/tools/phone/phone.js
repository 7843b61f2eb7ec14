// A phone in a class: it joins, shows the screens that the projector sends, and sends yes or no. It is ES5
// and is served as it is, for old browsers and without a secure context. `PhoneScreen` in
// extras/game/web/class/phone_screen.ts describes a screen.
/// <reference lib="dom" />
// deno-fmt-ignore-file
// deno-lint-ignore-file no-var no-inner-declarations

/** @typedef {import("../../web/class/phone_screen.ts").PhoneScreen} PhoneScreen */
/** @typedef {keyof typeof WORDS.en} Word */

/** Taps are ignored for this long after a new question, so that a double tap cannot answer it. */
var TAP_GUARD_MS = 500;
var RETRY_MS = 700;
/** Longer than the relay holds a request. */
var REQUEST_MS = 6000;

var WORDS = {
  en: {
    other: "中",
    code: "The code on the projector",
    side: "Which half of the room are you in, as you face the projector?",
    left: "Left",
    right: "Right",
    privacy: "No name, no account. Nothing about you is stored.",
    digits: "The code has four digits.",
    403: "No class has the code CODE. Look at the projector again.",
    429: "Too many wrong codes. Try again in a minute.",
    503: "The class is full.",
    0: "No connection. Is this phone in the same network as the teacher's computer?",
    over: "That class is over. Enter the new code.",
    waiting: "Waiting for the projector.",
    lost: "No connection. Raft plays your member until you are back."
  },
  zh: {
    other: "EN",
    code: "投影上的数字",
    side: "面向投影，你坐在教室的哪一半？",
    left: "左边",
    right: "右边",
    privacy: "不用姓名，不用账号，也不保存你的任何信息。",
    digits: "请输入四位数字。",
    403: "没有编号为 CODE 的课堂。请再看一下投影。",
    429: "输错的次数太多。请一分钟后再试。",
    503: "课堂已满。",
    0: "连接不上。这部手机和老师的电脑在同一个网络里吗？",
    over: "那堂课已经结束。请输入新的数字。",
    waiting: "正在等待投影。",
    lost: "连接断了。你回来之前，由 Raft 替你做决定。"
  }
};

var language = /** @type {"en" | "zh"} */ (stored("language") || (/^zh/i.test(navigator.language) ? "zh" : "en"));
var token = stored("token");
/** @type {PhoneScreen | null} The last screen; null without a projector. */
var screenNow = null;
var version = 0;
var dueAtMs = 0;
var askedAtMs = 0;
/** @type {boolean | null} The answer to this screen's question, once it is pressed. */
var pressed = null;
var isLost = false;
var isJoining = false;
/** @type {Word | null} */
var error = null;
/** @type {XMLHttpRequest | null} The open request for the next screen. */
var polling = null;

/** @param {string} id */
function element(id) {
  return /** @type {HTMLInputElement} */ (document.getElementById(id));
}

/**
 * @param {Element} parent
 * @param {string} tag
 * @param {string} className
 * @param {string | number} text
 */
function add(parent, tag, className, text) {
  var child = parent.appendChild(document.createElement(tag));
  child.className = className;
  child.textContent = String(text);
  return child;
}

/**
 * Reads a sessionStorage item, writing it first if `value` is given. Returns null if storage is disabled.
 * @param {string} name
 * @param {string} [value]
 */
function stored(name, value) {
  try {
    if (value !== undefined) sessionStorage.setItem(name, value);
    return sessionStorage.getItem(name);
  } catch (_) {
    return null;
  }
}

/**
 * Calls `done` with the status, 0 without a connection, and the body.
 * @param {string} path
 * @param {string} line
 * @param {(status: number, body: string) => void} done
 */
function post(path, line, done) {
  var request = new XMLHttpRequest();
  request.open("POST", path);
  request.timeout = REQUEST_MS;
  request.onload = request.onerror = request.ontimeout = function () {
    done(request.status, request.responseText);
  };
  request.send(line);
  return request;
}

/** Chinese keyboards can type full-width digits. */
function typedCode() {
  return element("code").value.replace(/[０-９]/g, function (digit) {
    return String(digit.charCodeAt(0) - 0xff10);
  }).replace(/\s/g, "");
}

/** @param {"left" | "right"} side */
function join(side) {
  error = /^\d{4}$/.test(typedCode()) ? null : "digits";
  if (error !== null || isJoining) return draw();
  isJoining = true;
  post("join", typedCode() + " " + side, function (status, body) {
    isJoining = false;
    if (status === 200) {
      stored("token", token = body);
      version = 0;
      poll();
      keepAwake();
    } else {
      error = status in WORDS.en ? /** @type {Word} */ (status) : 0;
    }
    draw();
  });
}

function poll() {
  if (!token || polling !== null || document.hidden) return;
  polling = post("screen", token + " " + version, function (status, body) {
    polling = null;
    var wasLost = isLost;
    isLost = status !== 200 && status !== 204;
    if (status === 200) show(JSON.parse(body));
    if (status === 401) {
      stored("token", token = "");
      screenNow = null;
      error = "over";
      element("code").value = "";
    }
    if (status !== 204 || wasLost) draw();
    if (isLost) setTimeout(poll, RETRY_MS);
    else poll();
  });
}

/** @param {{ screen: PhoneScreen | null, version: number, ageMs: number }} shown */
function show(shown) {
  var next = shown.screen;
  if (!next || !screenNow || next.ticket !== screenNow.ticket) {
    pressed = null;
    askedAtMs = Date.now();
    if (next && next.ticket && token && navigator.vibrate && hasPressed()) navigator.vibrate(60);
    scrollTo(0, 0);
  }
  if (next && next.pressed !== null) pressed = next.pressed;
  dueAtMs = next && next.timer ? Date.now() + next.timer.leftMs - shown.ageMs : 0;
  screenNow = next;
  version = shown.version;
}

/** A browser refuses to vibrate before the first press. */
function hasPressed() {
  return !navigator.userActivation || navigator.userActivation.hasBeenActive;
}

/** Keeps the screen on. Wake locks exist only in a secure context. */
function keepAwake() {
  if (navigator.wakeLock) navigator.wakeLock.request("screen").then(null, function () {});
}

/** @param {boolean} yes */
function press(yes) {
  if (!token) return join(yes ? "left" : "right");
  if (!screenNow || pressed !== null || Date.now() - askedAtMs < TAP_GUARD_MS) return;
  pressed = yes;
  draw();
  sendAnswer(screenNow.ticket, yes);
}

/**
 * @param {PhoneScreen["ticket"]} ticket
 * @param {boolean} yes
 */
function sendAnswer(ticket, yes) {
  if (!screenNow || screenNow.ticket !== ticket) return;
  post("answer", token + " " + ticket + (yes ? " y" : " n"), function (status) {
    if (status === 0) setTimeout(sendAnswer, RETRY_MS, ticket, yes);
  });
}

function draw() {
  var own = WORDS[language];
  var shown = token && !isLost ? screenNow : null;
  /** @type {Partial<PhoneScreen["words"]["en"]>} */
  var words = shown ? shown.words[language] : token
    ? { title: isLost ? own.lost : own.waiting, lines: [] }
    : { title: own.code, lines: [own.side], yes: own.left, no: own.right, foot: own.privacy };
  document.documentElement.lang = language === "zh" ? "zh-Hans" : "en";
  /** @type {const} */ (["head", "sub", "title", "yes", "no", "foot"]).forEach(function (id) {
    var text = words[id] || (id === "head" ? "Flotilla" : "");
    if (element(id).textContent !== text) element(id).textContent = text;
  });
  for (var seat = 1; seat <= 5; seat++) {
    /** @type {Element} */ (element("seats").children[seat - 1]).className = shown && shown.seat === seat ? "own" : "";
  }
  element("title").className = shown && shown.isHarmed ? "harmed" : "";
  element("language").textContent = own.other;
  element("code").hidden = Boolean(token);
  element("error").hidden = Boolean(token) || error === null;
  element("error").textContent = error === null ? "" : own[error].replace("CODE", typedCode());
  element("answers").hidden = !words.yes;
  element("no").hidden = !words.no;
  element("yes").setAttribute("aria-pressed", String(Boolean(shown) && pressed === true));
  element("no").setAttribute("aria-pressed", String(Boolean(shown) && pressed === false));
  element("body").textContent = "";
  if (shown) drawMarks(shown, words.rows || []);
  (words.lines || []).forEach(function (line) {
    add(element("body"), "p", "", line);
  });
  drawTimer();
}

/**
 * @param {PhoneScreen} shown
 * @param {readonly string[]} names
 */
function drawMarks(shown, names) {
  shown.rows.forEach(function (cells, at) {
    add(element("body"), "p", "name", names[at] || "");
    var row = add(element("body"), "div", "row", "");
    cells.forEach(function (cell) {
      if (typeof cell === "string") return add(row, "span", cell, cell === "untold" ? "?" : "");
      var box = add(row, "span", "t" + cell.term % 6 + " " + cell.safety, "");
      add(box, "b", "", cell.term);
      if (cell.label) box.appendChild(document.createTextNode(" " + cell.label));
    });
  });
  if (shown.rows.length > 0) {
    var indexes = add(element("body"), "div", "row indexes", "");
    shown.indexes.forEach(function (index) {
      add(indexes, "span", "name", index);
    });
  }
  if (!shown.counted) return;
  var pips = add(element("body"), "div", "pips", "");
  for (var seat = 1; seat <= 5; seat++) add(pips, "b", shown.counted.indexOf(seat) < 0 ? "" : "counted", seat);
}

function drawTimer() {
  var timer = token && !isLost && screenNow && pressed === null ? screenNow.timer : null;
  element("timer").hidden = !timer;
  element("language").hidden = Boolean(timer);
  if (!timer) return;
  var leftMs = Math.max(0, dueAtMs - Date.now());
  element("seconds").textContent = String(Math.ceil(leftMs / 1000));
  element("arc").setAttribute("stroke-dasharray", 176 * leftMs / timer.totalMs + " 176");
}

element("yes").onclick = function () {
  press(true);
};
element("no").onclick = function () {
  press(false);
};
element("language").onclick = function () {
  stored("language", language = language === "zh" ? "en" : "zh");
  draw();
};
// Hide the keyboard after the fourth digit, to reveal the two buttons.
element("code").oninput = function () {
  if (/^\d{4}$/.test(typedCode())) element("code").blur();
};
// Tell the relay when the screen locks, so that Raft takes over sooner.
document.addEventListener("visibilitychange", function () {
  if (polling !== null) polling.abort();
  polling = null;
  if (!token) return;
  if (!document.hidden) {
    keepAwake();
    poll();
  } else if (navigator.sendBeacon) {
    navigator.sendBeacon("leave", token);
  }
});

element("code").value = location.hash.replace(/\D/g, "").slice(0, 4);
setInterval(drawTimer, 250);
draw();
poll();
