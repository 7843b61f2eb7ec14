// Spreads the rendering of a list's new items over several animation frames, because drawing dozens at once
// would exceed the frame budget.

/**
 * @returns a function that gives those of `items` that are drawn now. A `$derived` that calls it is updated
 * until all are.
 */
export function spreadOverFrames<Item extends { readonly key: string }>(
  countPerFrame: number,
): (items: readonly Item[]) => readonly Item[] {
  let drawn = new Set<string>();
  let frameCount = $state(0);
  let request = 0;
  return (items) => {
    void frameCount;
    let room = countPerFrame;
    const shown = items.filter(({ key }) => drawn.has(key) || room-- > 0);
    drawn = new Set(shown.map(({ key }) => key));
    cancelAnimationFrame(request);
    if (shown.length < items.length) request = requestAnimationFrame(() => frameCount++);
    return shown;
  };
}
