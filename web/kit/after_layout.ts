// Lets code read sizes and places without forcing a layout in the middle of a redraw.

/**
 * Runs the function once, when the browser has next laid out the element, and before it paints. A hidden element
 * waits until it is shown.
 * @returns a function that cancels it.
 */
export function afterLayout(element: Element, run: () => void): () => void {
  // An observer always reports the size that it finds first.
  const observer = new ResizeObserver(() => {
    observer.disconnect();
    run();
  });
  observer.observe(element);
  return () => observer.disconnect();
}
