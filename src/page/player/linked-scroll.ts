/**
 * Makes the stages of a comparison scroll together, and returns a function that unlinks them. A shorter stage gets
 * padding, so that it can scroll as far as the other.
 */
export function linkScrolling(viewports: readonly HTMLElement[]): () => void {
  const listeners = new AbortController();
  let offset = 0;
  for (const viewport of viewports) {
    const follow = () => {
      // The other stage sends an event too, and must not interrupt a smooth scroll.
      if (viewport.scrollTop === offset) return;
      offset = viewport.scrollTop;
      scrollAllTo(viewports, viewport);
    };
    viewport.addEventListener('scroll', follow, { signal: listeners.signal });
  }
  return () => {
    listeners.abort();
    for (const viewport of viewports) viewport.style.removeProperty('--scroll-room');
  };
}

/** Gives each viewport the scroll range of the one that overflows the most. */
export function equalizeScrollRanges(viewports: readonly HTMLElement[]): void {
  for (const viewport of viewports) viewport.style.removeProperty('--scroll-room');
  const range = Math.max(...viewports.map(({ scrollHeight, clientHeight }) => scrollHeight - clientHeight));
  if (range > 0) for (const viewport of viewports) viewport.style.setProperty('--scroll-room', `${range}px`);
}

export function scrollAllTo(viewports: readonly HTMLElement[], leader: HTMLElement): void {
  for (const viewport of viewports) if (viewport !== leader) viewport.scrollTop = leader.scrollTop;
}
