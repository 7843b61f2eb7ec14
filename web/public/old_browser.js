// Tells a browser that is too old why the page does not start. This is ES5, so that any browser can run it.
// Where the page starts all the same, it replaces the message.

// deno-lint-ignore-file no-var
(function () {
  var isRecent = typeof CompressionStream === "function" && typeof AbortSignal.timeout === "function" &&
    typeof [].findLast === "function";
  if (isRecent) return;
  var message = document.createElement("p");
  message.setAttribute("role", "alert");
  message.style.padding = "24px";
  message.textContent = /^zh/i.test(navigator.language)
    ? "这个浏览器的版本太旧。Flotilla 需要 Safari 16.4、Firefox 115、Chrome 109 或更新的版本。"
    : "This browser is too old. Flotilla needs Safari 16.4, Firefox 115, Chrome 109 or later.";
  var app = document.getElementById("app");
  if (app) app.insertBefore(message, app.firstChild);
})();
