// Measures the stage, and finds the arrows and labels that cross a text.

import type { Page } from 'playwright-core';

type Box = Record<'left' | 'right' | 'top' | 'bottom', number>;

interface Shape extends Box {
  readonly name: string;
  /** The shapes of one element, such as a label and its own text, may overlap. */
  readonly owner: number;
}

/** Runs in the page. Returns the visible part of each line of text, label and straight piece of an arrow. */
function measureStage(stage: HTMLElement | SVGElement) {
  const elements = [...stage.querySelectorAll('*')].filter((element) =>
    element.checkVisibility({ visibilityProperty: true }),
  );
  const select = (selector: string) => elements.filter((element) => element.matches(selector));
  const toShape = (element: Element, name: string, { left, right, top, bottom }: Box): Shape => {
    for (let parent: Element | null = element; parent && parent !== stage; parent = parent.parentElement) {
      if (getComputedStyle(parent).overflow === 'visible') continue;
      const clip = parent.getBoundingClientRect();
      left = Math.max(left, clip.left);
      right = Math.min(right, clip.right);
      top = Math.max(top, clip.top);
      bottom = Math.min(bottom, clip.bottom);
    }
    return { name, owner: elements.indexOf(element), left, right, top, bottom };
  };
  const texts = elements.flatMap((element) =>
    [...element.childNodes].flatMap((node) => {
      if (!(node instanceof Text) || !node.data.trim()) return [];
      const range = new Range();
      range.selectNode(node);
      // A font's box is taller than its letters.
      return [...range.getClientRects()].map(({ left, right, top, bottom, height }) =>
        toShape(element, `"${node.data}"`, { left, right, top: top + height / 8, bottom: bottom - height / 8 }),
      );
    }),
  );
  const labels = select('.place-badge b, .place-event, .place-owner, mark').map((label) =>
    toShape(label, `the label "${label.textContent}"`, label.getBoundingClientRect()),
  );
  const pins = select('[data-pin]').map((pin) => {
    const { x, y, width } = pin.getBoundingClientRect();
    const zoom = width / pin.clientWidth;
    const size = (name: string) => zoom * Number.parseFloat(getComputedStyle(pin, '::before').getPropertyValue(name));
    const triangle = new DOMRect(x + size('left'), y + size('top'), size('width'), size('height'));
    return toShape(pin, `the pointer of "${pin.textContent}"`, triangle);
  });
  const arrows = select('[data-link]').flatMap((arrow) => {
    const name = `the arrow ${arrow.getAttribute('data-link')}`;
    const line = arrow.querySelector('polyline');
    const points = [...(line?.points ?? [])].map((point) => point.matrixTransform(line?.getScreenCTM() ?? undefined));
    const pieces = points.map(({ x, y }, index) => {
      const next = points[index + 1] ?? { x, y };
      return new DOMRect(
        Math.min(x, next.x) - 1,
        Math.min(y, next.y) - 1,
        Math.abs(x - next.x) + 2,
        Math.abs(y - next.y) + 2,
      );
    });
    const head = (arrow.querySelector('path') ?? arrow).getBoundingClientRect();
    return [...pieces, head].map((box) => toShape(arrow, name, box));
  });
  return {
    texts,
    marks: [...labels, ...pins, ...arrows],
    links: select('[data-link]').map((arrow) => arrow.getAttribute('data-link')),
  };
}

function overlaps(one: Shape, other: Shape): boolean {
  const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return one.owner !== other.owner && width > 1 && height > 1;
}

/** Steps through the displayed run and returns each crossing with its first screen, and the arrows at the end. */
export async function inspectRun(page: Page): Promise<{ crossings: string[]; links: unknown[] }> {
  const problems = new Map<string, string>();
  await page.locator('.controls input').fill('0');
  for (let isFirst = true; ; isFirst = false) {
    const screen = await page.evaluate(async (isFirst) => {
      const find = (selector: string) => document.querySelector<HTMLElement>(selector);
      if (!isFirst) (find('[data-action=expand]') ?? find('[data-action=next]'))?.click();
      // A new stage takes a few frames to settle.
      for (let frame = 0; frame < (isFirst ? 8 : 2); frame++) await new Promise(requestAnimationFrame);
      return find('.player')?.dataset.screen ?? '';
    }, isFirst);
    const { texts, marks, links } = await page.locator('.side-place').evaluate(measureStage);
    const found = texts.flatMap((text, index) =>
      [...marks, ...texts.slice(0, index)]
        .filter((shape) => overlaps(shape, text))
        .map(({ name }) => `${name} crosses ${text.name}`),
    );
    for (const problem of found) problems.set(problem, problems.get(problem) ?? `at ${screen}: ${problem}`);
    if (screen === 'end') return { crossings: [...problems.values()], links: links.sort() };
  }
}
