// Finds the clock-derived timestamps in a row, and computes their aged values.

import type { Item } from '../../compare/difference.ts';
import type { Row } from '../../compare/entries.ts';
import { parseEpoch, scanTokens } from '../../compare/scan.ts';
import type { StoredTime, TimeMove } from '../../model/aging.ts';
import { type BaselineRun, extractCommits } from '../../model/checkpoint.ts';
import type { Column, State, Table } from '../../model/state.ts';

const hour = 3_600_000;

/** How old an aged value is. Job queues lease a job for up to 4 hours, and archive a failed one after 12 or more. */
const targetAge = 6 * hour;

/** A `timestamp` column may hold local time, which is at most this far behind UTC. */
const maxZoneOffset = 12 * hour;

/** An integer counts as Unix time only if it is this close to the start of the run. */
const maxEpochDistance = 24 * hour;

const isTimestamp = ({ type }: Column) => type.startsWith('timestamp');

/** Returns the times in a text, in Unix milliseconds. */
export function parseTimes(text: string): number[] {
  return scanTokens(text).flatMap((token) => {
    if (token.kind === 'time') return token.instant;
    return (token.kind === 'digits' ? parseEpoch(token.text) : null) ?? [];
  });
}

/** Returns the primary key or, if the table has none, the first column that is not a timestamp. */
export function rowKey({ columns }: Table, row: Row): Item {
  const keys = columns.filter(({ isKey }) => isKey);
  const keyColumns = keys.length > 0 ? keys : columns.filter((column) => !isTimestamp(column)).slice(0, 1);
  return keyColumns.map((column) => [column.name, row[columns.indexOf(column)] ?? null]);
}

export function hasKey({ columns }: Table, row: Row, key: Item): boolean {
  return key.every(([column, value]) => row[columns.findIndex(({ name }) => name === column)] === value);
}

/** Returns every value that a table held during a baseline run. */
export function collectBaselineValues({ checkpoints }: BaselineRun): Set<string | null> {
  const commits = extractCommits(checkpoints.flatMap(({ sideEffects }) => sideEffects));
  return new Set([
    ...commits.flat().flatMap(({ after }) => after ?? []),
    ...(checkpoints[0]?.state.tables.flatMap(({ rows }) => rows.flat()) ?? []),
  ]);
}

/** Returns the row's clock-derived times. A value that the baseline stored too is a constant or comes from the input. */
export function findClockTimes(
  table: Table,
  row: Row,
  startedAt: number,
  baselineValues: ReadonlySet<string | null>,
): StoredTime[] {
  const key = rowKey(table, row);
  return table.columns.flatMap((column, columnIndex) => {
    const value = row[columnIndex];
    if (!value || column.references || key.some(([name]) => name === column.name)) return [];
    const mayHoldTime = isTimestamp(column) || /^int[48]$/.test(column.type);
    if (baselineValues.has(value) || !mayHoldTime) return [];
    const distance = (parseTimes(value)[0] ?? Number.NaN) - startedAt;
    const isRecent = isTimestamp(column) ? distance > -maxZoneOffset : Math.abs(distance) < maxEpochDistance;
    return isRecent ? [{ table: table.name, column: column.name, key, value }] : [];
  });
}

/** Moves the values of a column back by the same amount, so that the rows keep their order. */
export function planMoves<Time extends StoredTime>(times: readonly Time[], now: number): (Time & TimeMove)[] {
  return times.map((time) => {
    const sameColumnTimes = times.filter(({ table, column }) => table === time.table && column === time.column);
    const latest = Math.max(now, ...sameColumnTimes.flatMap(({ value }) => parseTimes(value)));
    return { ...time, to: subtractSeconds(time.value, Math.ceil((latest - now + targetAge) / 1000)) };
  });
}

function subtractSeconds(value: string, seconds: number): string {
  // Unix time has ten digits for the seconds, and any further digits are the fraction.
  if (/^\d+$/.test(value)) return `${Number(value.slice(0, 10)) - seconds}${value.slice(10)}`;
  const moved = new Date((parseTimes(value)[0] ?? 0) - seconds * 1000).toISOString();
  const dateTimeLength = 'YYYY-MM-DD hh:mm:ss'.length;
  const fractionAndZone = value.slice(dateTimeLength);
  return moved.slice(0, dateTimeLength).replace('T', ' ') + fractionAndZone;
}

/** Returns the state with the original value in place of each aged one. */
export function withoutAging(state: State, moves: readonly TimeMove[]): State {
  const tables = state.tables.map((table) => {
    const tableMoves = moves.filter((move) => move.table === table.name);
    const restore = (row: Row) =>
      table.columns.map(({ name }, columnIndex) => {
        const move = tableMoves.find(
          ({ column, to, key }) => column === name && to === row[columnIndex] && hasKey(table, row, key),
        );
        return move?.value ?? row[columnIndex] ?? null;
      });
    return tableMoves.length > 0 ? { ...table, rows: table.rows.map(restore) } : table;
  });
  return { ...state, tables };
}
