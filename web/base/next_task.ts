// Splits work into separate tasks, so that the browser can paint and handle input between them.

/**
 * Runs the function in a task of its own, right after the current one. This does not use a timer, because
 * timers are delayed in a hidden page and while the page's clock is held.
 */
export function inNextTask(run: () => void): void {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => {
    port1.close();
    run();
  };
  port2.postMessage(null);
}
