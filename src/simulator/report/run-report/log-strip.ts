/**
 * Draws a partition on one line, with a pointer at each committed offset:
 *
 *     Kafka log  [0: order-1] +[1: order-2]
 *                              ▲ committed offset 1
 */
import { limits } from '../../../common/base/limits.ts';
import { widthOf } from '../../../common/text/layout.ts';
import { shorten } from '../../../common/text/shorten.ts';
import { escapeControlChars, quoteBlank } from '../../../common/text/visible.ts';
import type { TraceEvent } from '../../trace/event.ts';
import {
  offsetOfEntry,
  type PartitionState,
  type StoredMarker,
  type StoredRecord,
} from '../../trace/partition-state.ts';
import { changedPartitions } from '../../trace/step-facts.ts';
import { eventsOf } from '../../trace/steps.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { type Formatter, indent } from '../formatter.ts';
import { isPartitioned } from '../narration/places.ts';
import { omittedNote } from './store-grid.ts';

interface Cell {
  /** The last offset that the cell covers. */
  readonly offset: number;
  readonly text: string;
  readonly isNew: boolean;
}

interface Pointer {
  readonly offset: number;
  readonly text: string;
  readonly hasMoved: boolean;
}

const maxNameColumns = 24;
/** The indent, an ellipsis on each side, the sign, the brackets and a pointer past the end. */
const columnsAroundCell = indent + 11;
/** The narrowest cell, `[0: x] `, limits how many entries a line can hold. */
const minCellColumns = 7;
const ellipsis = '…';

/** Draws each partition whose log or committed offsets `events` have changed. */
export function changedLogLines(events: readonly TraceEvent[], world: WorldState, format: Formatter): string[] {
  const commits = eventsOf(events, 'offset-committed');
  const movedGroups = new Map<PartitionState, Set<string>>();
  for (const log of changedPartitions(world, events)) movedGroups.set(log, new Set());
  for (const { group, topic, partition } of commits) {
    const log = world.partition(topic, partition);
    if (log.end > 0) movedGroups.set(log, (movedGroups.get(log) ?? new Set()).add(group));
  }
  const shownLogs = [...movedGroups].slice(0, limits.report.partitions);
  return [
    ...shownLogs.flatMap(([log, groups]) => stripLines(log, listPointers(log, groups, world, format), world, format)),
    ...omittedNote(movedGroups.size - shownLogs.length, format.wording.furtherPartitions, format),
  ];
}

export function logStripLines(log: PartitionState, world: WorldState, format: Formatter): string[] {
  return stripLines(log, listPointers(log, new Set(), world, format), world, format);
}

/** Omits a group that has always been at offset 0, because it has made no progress to show. */
function listPointers(
  { topic, partition }: PartitionState,
  movedGroups: ReadonlySet<string>,
  world: WorldState,
  { words }: Formatter,
): Pointer[] {
  const groups = [...world.groups.values()].filter((group) => topicsOf(group).includes(topic));
  return groups.flatMap(({ name }) => {
    const offset = world.committed(name, topic, partition);
    const hasMoved = movedGroups.has(name);
    if (offset === null || (offset === 0 && !hasMoved)) return [];
    return [
      { offset, text: escapeControlChars(words.committedOffset(offset, groups.length > 1 ? name : null)), hasMoved },
    ];
  });
}

function stripLines(log: PartitionState, pointers: readonly Pointer[], world: WorldState, format: Formatter): string[] {
  const { words, paint, columns } = format;
  const title = words.logTitle(
    world.partitions.size > 1 ? log.topic : null,
    isPartitioned(log, world) ? log.partition : null,
  );
  const hasNewEntry = log.latest(1)[0]?.step === world.step;
  const focusOffset = hasNewEntry ? log.end : (pointers.find(({ hasMoved }) => hasMoved)?.offset ?? log.end);
  const nearbyCells = cellsAround(log, focusOffset, world.step, format);
  if (nearbyCells.length === 0) return format.item(`${title}: ${words.emptyLog}`);
  const countFitting = (start: number) =>
    fitCells(nearbyCells, focusOffset, columns - start).filter(({ text }) => text !== ellipsis).length;
  // The title gets its own line if that makes room for the whole log, or if only one record would fit beside it.
  const fitsOnOwnLine = countFitting(indent + 2) === nearbyCells.length;
  const minCellCount = fitsOnOwnLine ? nearbyCells.length : Math.min(2, nearbyCells.length);
  const isBesideTitle = countFitting(indent + widthOf(title) + 2) >= minCellCount;
  const linePrefix = isBesideTitle ? `${' '.repeat(indent)}${title}  ` : ' '.repeat(indent + 2);
  const cells = fitCells(nearbyCells, focusOffset, columns - widthOf(linePrefix));
  const heading = isBesideTitle ? [] : format.item(title);
  const strip = linePrefix + cells.map(({ text, isNew }) => (isNew ? paint.added(text) : text)).join(' ');
  const onlyPointer = pointers.length === 1 ? pointers[0] : undefined;
  // With a single record there is little to point at, so the offset shares its line.
  if (onlyPointer && cells.length === 1 && widthOf(`${linePrefix}${cells[0]?.text} · ${onlyPointer.text}`) <= columns)
    return [...heading, `${strip} · ${pointerPaint(onlyPointer, format)(onlyPointer.text)}`];
  return [
    ...heading,
    strip,
    ...pointers.slice(0, limits.report.positions).flatMap((pointer) => {
      const cellsBefore = cells.filter(({ offset }) => offset < pointer.offset);
      const signColumns = cells[cellsBefore.length]?.isNew ? 1 : 0;
      return pointerLines(pointer, widthOf(linePrefix) + stripWidth(cellsBefore) + signColumns, format);
    }),
  ];
}

/** More cells on each side of `focusOffset` than a line can hold, without reading the whole of a long log. */
function cellsAround(log: PartitionState, focusOffset: number, step: number, format: Formatter): Cell[] {
  const cellsPerSide = Math.ceil(format.columns / minCellColumns);
  const sliceAround = <Entry>(entries: readonly Entry[], centerIndex: number) =>
    entries.slice(Math.max(0, centerIndex - cellsPerSide), centerIndex + cellsPerSide);
  const entries = [
    ...sliceAround(log.records, log.countBelow(focusOffset, offsetOfEntry)),
    ...sliceAround(log.markers, log.markers.findLastIndex(({ offset }) => offset < focusOffset) + 1),
  ].sort((one, other) => offsetOfEntry(one) - offsetOfEntry(other));
  const toCell = (offset: number, text: string, isNew = false): Cell => ({
    offset,
    text: `${isNew ? '+' : ''}[${shorten(text, format.columns - columnsAroundCell)}]`,
    isNew,
  });
  const deletedText = `${log.start > 1 ? '0–' : ''}${log.start - 1}: ${format.words.deletedRecords}`;
  return [
    ...(log.start > 0 ? [toCell(log.start - 1, deletedText)] : []),
    ...entries.map((entry) => {
      const offset = offsetOfEntry(entry);
      return toCell(offset, `${offset}: ${describeEntry(entry, format)}`, entry.step === step);
    }),
  ];
}

function describeEntry(entry: StoredRecord | StoredMarker, { wording: { kafka } }: Formatter): string {
  if (!('record' in entry)) return kafka.marker(entry.outcome);
  const { event, record, transaction } = entry;
  const name = shorten(quoteBlank(event ?? record.key ?? record.value ?? 'NULL'), maxNameColumns);
  const tombstone = record.value === null && record.key !== null ? ` ${kafka.tombstoneCell}` : '';
  const state = transaction?.state ?? 'committed';
  return name + tombstone + (state === 'committed' ? '' : kafka.transactionNote[state]);
}

/** Keeps the cells nearest to `focusOffset`, and replaces the others on each side with an ellipsis. */
function fitCells(cells: readonly Cell[], focusOffset: number, columns: number): Cell[] {
  const cellsBetween = (from: number, to: number): Cell[] => [
    ...(from > 0 ? [{ offset: cells[from - 1]?.offset ?? 0, text: ellipsis, isNew: false }] : []),
    ...cells.slice(from, to),
    ...(to < cells.length ? [{ offset: Number.POSITIVE_INFINITY, text: ellipsis, isNew: false }] : []),
  ];
  // A pointer past the last cell needs a column too.
  const fits = (from: number, to: number) => stripWidth(cellsBetween(from, to)) < columns;
  let from = cells.filter(({ offset }) => offset < focusOffset).length;
  let to = from;
  let previousSize: number;
  do {
    previousSize = to - from;
    if (to < cells.length && fits(from, to + 1)) to++;
    if (from > 0 && fits(from - 1, to)) from--;
  } while (to - from > previousSize);
  return cellsBetween(from, to);
}

/** Includes the space after each cell. */
function stripWidth(cells: readonly Cell[]): number {
  return cells.reduce((width, { text }) => width + widthOf(text) + 1, 0);
}

/** Puts the text to the right of the pointer, or else to its left, or else below it. */
function pointerLines(pointer: Pointer, column: number, format: Formatter): string[] {
  const { text } = pointer;
  const paint = pointerPaint(pointer, format);
  const width = widthOf(text) + 1;
  if (column + width < format.columns) return [' '.repeat(column) + paint(`▲ ${text}`)];
  if (column - width >= indent) return [' '.repeat(column - width) + paint(`${text} ▲`)];
  return [' '.repeat(column) + paint('▲'), ...format.item(text, indent + 2).map(paint)];
}

function pointerPaint({ hasMoved }: Pointer, { paint }: Formatter): (text: string) => string {
  return hasMoved ? paint.changed : paint.quiet;
}
