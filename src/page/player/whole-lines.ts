/** A line's box has this many pixels above its letters. */
const LEADING = 2;

/**
 * Hides the lines of text that the upper and lower edges of a scrolling pane would cut. The edge of a row's background
 * stays visible, and shows that the table continues.
 */
export function hideCutLines(pane: HTMLElement): void {
  showCutLines(pane);
  if (pane.scrollHeight <= pane.clientHeight) return;
  const box = pane.getBoundingClientRect();
  const lines = measureLines(pane);
  const cutAt = (edge: number) => lines.filter(({ top, bottom }) => top + LEADING < edge && edge < bottom);
  const above = Math.max(0, ...cutAt(box.top).map(({ bottom }) => bottom - box.top));
  const below = Math.max(0, ...cutAt(box.bottom).map(({ top }) => box.bottom - top));
  if (above + below === 0) return;
  pane.style.clipPath = `inset(${above}px 0 ${below}px)`;
  pane.dataset.clipped = '';
}

export function showCutLines(pane: HTMLElement): void {
  pane.style.clipPath = '';
  delete pane.dataset.clipped;
}

function measureLines(pane: Element): DOMRect[] {
  const boxes: DOMRect[] = [];
  const range = new Range();
  const walker = document.createTreeWalker(pane, NodeFilter.SHOW_TEXT);
  for (let text = walker.nextNode(); text; text = walker.nextNode()) {
    const element = text.parentElement;
    if (!element || element.closest('.place-spoken') || getComputedStyle(element).visibility === 'hidden') continue;
    range.selectNode(text);
    boxes.push(...range.getClientRects());
  }
  return boxes;
}
