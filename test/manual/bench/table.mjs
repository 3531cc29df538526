// The two tables that the bench prints. A row takes a figure and its pairs of `[measured, floor]`.
import { median } from './process.mjs';

/** `text` aligns the columns as the formatter does, so that the table can go into README.md as it is. */
function tableOf(head, cellsOf) {
  const text = (rows) => {
    const widths = head.map((_, at) => Math.max(...[head, ...rows].map((cells) => cells[at]?.length ?? 0)));
    const padded = (cell = '', at) => (at === 0 ? cell.padEnd(widths[at]) : cell.padStart(widths[at]));
    const rule = widths.map((width, at) => (at === 0 ? '-' : ':').padStart(width, '-'));
    return [head, rule, ...rows]
      .map((cells) => `| ${head.map((_, at) => padded(cells[at], at)).join(' | ')} |`)
      .join('\n');
  };
  return { text, row: (figure, ...results) => [`\`${figure.name}\``, ...cellsOf(figure, ...results)] };
}

const digits = (number) => (number >= 100 ? number.toFixed(0) : number.toPrecision(3));

/** In milliseconds. */
const timeUnits = Object.entries({ s: 1000, ms: 1, µs: 1e-3, ns: 1e-6 });

function amountOf(pairs, side, unit) {
  if (pairs.length === 0) return 'no result';
  const amount = median(pairs.map((pair) => pair[side]));
  if (unit !== 'ms') return `${digits(amount)} ${unit}`;
  const [name, size] = timeUnits.find(([, size]) => amount >= size) ?? timeUnits.at(-1);
  return `${digits(amount / size)} ${name}`;
}

/** A small ratio reads better as a fraction: 1/300. */
function ratioOf(ratio) {
  if (ratio >= 0.1) return `${Number(ratio.toPrecision(3))}×`;
  return `1/${Number((1 / ratio).toPrecision(2)).toLocaleString('en')}`;
}

export const ownTable = tableOf(
  ['Figure', 'Pairs', 'Measured', 'Floor', 'Ratio', 'Limit'],
  ({ unit, limit, seconds }, pairs) => {
    const cells = [String(pairs.length), amountOf(pairs, 0, unit)];
    const hasFloor = pairs.some(([, floor]) => typeof floor === 'number');
    if (!hasFloor) return cells;
    const ratio = median(pairs.map(([measured, floor]) => measured / floor));
    cells.push(amountOf(pairs, 1, unit), ratioOf(ratio));
    if ((limit ?? seconds) === undefined) return cells;
    const isBeyond = seconds ? median(pairs.map(([measured]) => measured)) > 1000 * seconds : ratio > limit;
    const highest = seconds ? `${seconds} s` : ratioOf(limit);
    return [...cells, `${isBeyond ? 'BEYOND ' : ''}${highest}`];
  },
);

/** The spread shows how much of a change may be noise. */
export const comparedTable = tableOf(
  ['Figure', 'Here', 'Spread', 'There', 'Its spread', 'Change'],
  ({ unit }, ...results) => {
    const sorted = results.map((pairs) => pairs.map(([measured]) => measured).sort((a, b) => a - b));
    const spreads = sorted.map((samples) =>
      samples.length < 2 ? '' : `±${((50 * (samples.at(-1) - samples[0])) / median(samples)).toFixed(0)} %`,
    );
    const change = Math.round(100 * (median(sorted[0]) / median(sorted[1]) - 1));
    const cells = results.flatMap((pairs, at) => [amountOf(pairs, 0, unit), spreads[at]]);
    return Number.isNaN(change) ? cells : [...cells, `${change > 0 ? '+' : ''}${change} %`];
  },
);
