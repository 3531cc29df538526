import { HEADER, type Layout } from './layout.ts';
import { fitText } from './measure.ts';
import { label, line, type Shape } from './shapes.ts';

const MIN_HEADING_WIDTH = 100;

/** The shapes between `left` and `right`, back to front. After `lastDrawnColumn` there are only lanes and step numbers. */
export function drawSection(
  layout: Layout,
  left: number,
  right: number,
  lastDrawnColumn = layout.columns.length,
): Shape[] {
  const drawnTo = Math.max(left, Math.min(right, layout.columns[lastDrawnColumn]?.right ?? layout.width));
  const guideLines = drawnTo < right ? layout.lanes.map(({ y }) => line('guide', [drawnTo, y], [right, y])) : [];
  const spans = layout.spans
    .filter((span) => Math.max(left, span.left) < Math.min(drawnTo, span.right))
    .sort((one, other) => Number(other.stroke === 'transaction') - Number(one.stroke === 'transaction'))
    .map((span) => line(span.stroke, [Math.max(left, span.left), span.y], [Math.min(drawnTo, span.right), span.y]));
  const brackets = layout.brackets
    .filter(({ first, last }) => last.right > left && first.left < right)
    .flatMap(({ step, heading, headingFrom, first, last }) => {
      const from = Math.max(left, first.left) + 3;
      const to = Math.min(right, last.right) - 3;
      // Omit a heading that would be truncated to a few letters.
      const hasHeading = headingFrom <= lastDrawnColumn && to - from > MIN_HEADING_WIDTH;
      const text = hasHeading ? fitText(`${step} · ${heading}`, to - from) : String(step);
      return [
        line('guide', [from, HEADER - 2], [from, HEADER - 7], [to, HEADER - 7], [to, HEADER - 2]),
        label(text, [from + 1, HEADER - 12], 'soft'),
      ];
    });
  const columns = layout.columns.filter(
    (column) => column.at <= lastDrawnColumn && column.right > left && column.left < right,
  );
  return [...guideLines, ...brackets, ...spans, ...columns.flatMap(({ shapes }) => shapes)];
}
