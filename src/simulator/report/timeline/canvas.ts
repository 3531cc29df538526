import { arrow, type Mark, mark, type Point, type Shape, type Stroke } from './shapes.ts';

/** The horizontal space for one moment. Column 0 is the start, before any moment. */
export interface Column {
  /** The column's index, which is also the number of its moment. */
  readonly at: number;
  readonly left: number;
  readonly middle: number;
  readonly right: number;
  readonly shapes: Shape[];
}

/** A horizontal line that may cross columns, such as a transaction. */
export interface Span {
  readonly stroke: Stroke;
  readonly y: number;
  readonly left: number;
  /** Infinite if the span outlasts the run. */
  right: number;
}

/** Collects a drawing from left to right. */
export class Canvas {
  readonly laneGap: number;
  column: Column = { at: 0, left: 0, middle: 14, right: 28, shapes: [] };
  readonly columns = [this.column];
  readonly spans: Span[] = [];
  readonly openSpans = new Map<string, Span>();
  /** The first column of each stroke and mark. */
  readonly firstUse = new Map<Stroke | Mark, number>();

  constructor(laneGap: number) {
    this.laneGap = laneGap;
  }

  addColumn(width: number): void {
    const { at, right: left } = this.column;
    const half = Math.ceil(width / 2);
    this.column = { at: at + 1, left, middle: left + half, right: left + 2 * half, shapes: [] };
    this.columns.push(this.column);
  }

  add(kind: Stroke | Mark, ...shapes: Shape[]): void {
    if (!this.firstUse.has(kind)) this.firstUse.set(kind, this.column.at);
    this.column.shapes.push(...shapes);
  }

  mark(kind: Mark, point: Point): void {
    this.add(kind, ...mark(kind, point));
  }

  arrow(stroke: Stroke, from: Point, to: Point): void {
    this.add(stroke, ...arrow(stroke, from, to));
  }

  /** Starts a span, and ends the previous one with this key. */
  open(key: string, stroke: Stroke, [left, y]: Point): void {
    this.close(key, left);
    const span = { stroke, y, left, right: Number.POSITIVE_INFINITY };
    this.spans.push(span);
    this.openSpans.set(key, span);
    this.add(stroke);
  }

  /** Ends a span and returns its end point, if it was open. */
  close(key: string, x: number): Point | undefined {
    const span = this.openSpans.get(key);
    if (!span) return undefined;
    span.right = x;
    this.openSpans.delete(key);
    return [x, span.y];
  }

  /** The first of `heights` without an open span of this stroke. If all are taken, spans overlap. */
  findFreeY(stroke: Stroke, heights: readonly [number, ...number[]]): number {
    const taken = [...this.openSpans.values()].filter((span) => span.stroke === stroke);
    return heights.find((y) => taken.every((span) => span.y !== y)) ?? heights[0];
  }
}
