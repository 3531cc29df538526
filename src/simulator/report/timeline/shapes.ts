// The shapes of the timeline symbols. No two symbols differ by color alone.

import type { LegendSymbol } from './labels.ts';

/** The names of the page's color tokens. */
export type Tone = 'ink' | 'soft' | 'line' | 'card' | 'done' | 'lost' | 'unknown' | 'changed';

export type Point = readonly [x: number, y: number];

/** An SVG element that is painted in `currentColor`. */
export interface Shape {
  readonly tag: 'path' | 'text';
  readonly tone: Tone;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly text?: string;
}

const strokes = {
  running: { tone: 'soft', width: 1.5 },
  guide: { tone: 'line', width: 1.5 },
  request: { tone: 'ink', width: 1.75 },
  reply: { tone: 'ink', width: 1.25, dashes: '4 2' },
  error: { tone: 'lost', width: 1.75, dashes: '4 2' },
  lost: { tone: 'lost', width: 2 },
  delayed: { tone: 'unknown', width: 2, dashes: '7 3' },
  blocked: { tone: 'unknown', width: 4, dashes: '2 3' },
  transaction: { tone: 'line', width: 9 },
  frozen: { tone: 'changed', width: 8, dashes: '1.5 3' },
  outage: { tone: 'lost', width: 2, dashes: '2 6' },
  evicted: { tone: 'lost', width: 2, dashes: '8 3 2 3' },
  fenced: { tone: 'lost', width: 3, dashes: '3 3' },
  paused: { tone: 'unknown', width: 3, dashes: '10 4' },
  replication: { tone: 'changed', width: 3 },
  clock: { tone: 'line', width: 1 },
} satisfies Record<string, StrokeStyle>;

interface StrokeStyle {
  readonly tone: Tone;
  readonly width: number;
  readonly dashes?: string;
}
export type Stroke = keyof typeof strokes;

function strokePath(d: string, { tone, width, dashes }: StrokeStyle): Shape {
  const pen = { stroke: 'currentColor', 'stroke-width': width, ...(dashes && { 'stroke-dasharray': dashes }) };
  return { tag: 'path', tone, attributes: { d, fill: 'none', ...pen } };
}

function fillPath(d: string, tone: Tone): Shape {
  return { tag: 'path', tone, attributes: { d, fill: 'currentColor' } };
}

function pathThrough(points: readonly Point[]): string {
  return `M${points.map((point) => point.map((value) => Math.round(value * 10) / 10).join(' ')).join('L')}`;
}

export function line(stroke: Stroke, ...points: Point[]): Shape {
  return strokePath(pathThrough(points), strokes[stroke]);
}

/** Draws an arrow. Its tip stops short of `to`, to leave room for a mark there. */
export function arrow(stroke: Stroke, from: Point, to: Point): Shape[] {
  const [fromX, fromY] = from;
  const [toX, toY] = to;
  const dx = toX - fromX;
  const dy = toY - fromY;
  const length = Math.sqrt(dx * dx + dy * dy) || 1;
  const offsetFromTip = (back: number, aside: number): Point => [
    toX - (dx * back + dy * aside) / length,
    toY - (dy * back - dx * aside) / length,
  ];
  const head = `${pathThrough([offsetFromTip(3, 0), offsetFromTip(11, 3.5), offsetFromTip(11, -3.5)])}z`;
  return [line(stroke, from, offsetFromTip(10, 0)), fillPath(head, strokes[stroke].tone)];
}

export function label(text: string, [x, y]: Point, tone: Tone, style: Shape['attributes'] = {}): Shape {
  return { tag: 'text', tone, text, attributes: { x, y, fill: 'currentColor', ...style } };
}

const circle = (r: number) => `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0z`;

/** Mark renderers. Each takes an SVG path that moves to the mark's center. */
const marks = {
  done: (moveToCenter) => [fillPath(moveToCenter + circle(4), 'done')],
  error: (moveToCenter) => [fillPath(`${moveToCenter}m-4-4h8v8h-8z`, 'lost')],
  lost: (moveToCenter) => [strokePath(`${moveToCenter}m-5-5l10 10m0-10l-10 10`, { tone: 'lost', width: 2.5 })],
  unsent: (moveToCenter) => [strokePath(`${moveToCenter}${circle(5)}m1.5 3.5l7-7`, { tone: 'lost', width: 1.5 })],
  unknown: (moveToCenter) => [
    fillPath(moveToCenter + circle(7.5), 'unknown'),
    strokePath(`${moveToCenter}m-2.5-2a2.5 2.3 0 1 1 3.5 2q-1 .5-1 2m0 1.2v1.8`, { tone: 'card', width: 1.6 }),
  ],
  handled: (moveToCenter) => [
    fillPath(moveToCenter + circle(7.5), 'done'),
    strokePath(`${moveToCenter}m-4 0l3 3l5-6`, { tone: 'card', width: 1.8 }),
  ],
  breach: (moveToCenter) => [
    fillPath(moveToCenter + circle(8), 'lost'),
    strokePath(`${moveToCenter}m0-5v6m0 1.8v2.2`, { tone: 'card', width: 2.2 }),
  ],
  crashed: (moveToCenter) => [fillPath(`${moveToCenter}m4-11l-10 13h5l-3 9l10-13h-5z`, 'lost')],
  stopped: (moveToCenter) => [strokePath(`${moveToCenter}m0-7v14`, { tone: 'ink', width: 3 })],
  restart: (moveToCenter) => [
    fillPath(moveToCenter + circle(5), 'card'),
    strokePath(moveToCenter + circle(5), { tone: 'ink', width: 2 }),
  ],
  clock: (moveToCenter) => [
    fillPath(moveToCenter + circle(7), 'card'),
    strokePath(`${moveToCenter}${circle(7)}m7-4v4h3.5`, { tone: 'soft', width: 1.5 }),
  ],
  event: (moveToCenter) => [fillPath(`${moveToCenter}m0-4l4 4l-4 4l-4-4z`, 'soft')],
} satisfies Record<string, (moveToCenter: string) => Shape[]>;

export type Mark = keyof typeof marks;

export function mark(kind: Mark, center: Point): Shape[] {
  return marks[kind](pathThrough([center]));
}

export const SAMPLE = { width: 28, height: 22 };

/** A small example for the legend. */
export function drawLegendSample(symbol: LegendSymbol): Shape[] {
  const pointAt = (x: number): Point => [x, SAMPLE.height / 2];
  switch (symbol) {
    case 'request':
    case 'replication':
      return arrow(symbol, pointAt(0), pointAt(30));
    case 'reply':
      return arrow(symbol, pointAt(28), pointAt(-2));
    case 'error':
      return [...arrow(symbol, pointAt(24), pointAt(-2)), ...mark(symbol, pointAt(24))];
    case 'lost':
      return [line(symbol, pointAt(0), pointAt(21)), ...mark(symbol, pointAt(21))];
    case 'evicted':
    case 'fenced':
    case 'paused':
    case 'delayed':
    case 'blocked':
    case 'transaction':
    case 'frozen':
    case 'outage':
      return [line(symbol, pointAt(0), pointAt(28))];
    default:
      return mark(symbol, pointAt(20));
  }
}
