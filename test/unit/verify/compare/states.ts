import type { LogRecord } from '../../../../src/common/model/record.ts';
import type { RowChange } from '../../../../src/common/model/sql.ts';
import type { Difference } from '../../../../src/verify/compare/difference.ts';
import { StateChecker, type StateCheckerOptions } from '../../../../src/verify/compare/state-checker.ts';
import type { Call, Column, Shift, State, Table } from '../../../../src/verify/model/state.ts';
import type { Input } from '../../../../src/verify/service-file/service.ts';

export const NOW = Date.UTC(2026, 9, 15, 15, 0, 0);

type Value = string | number | object | null;
const textOf = (value: Value): string | null => {
  if (value === null) return null;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
};

/** `orders: id serial key, account int8 ->accounts.id, note`. A column without a type is text. */
export function table(declaration: string, ...rows: Value[][]): Table {
  const [name, columns] = declaration.split(': ') as [string, string];
  return {
    name,
    columns: columns.split(', ').map((text): Column => {
      const [column, ...words] = text.split(' ') as [string, ...string[]];
      const type = words.find((word) => word !== 'key' && !word.startsWith('->')) ?? 'text';
      const target = words
        .find((word) => word.startsWith('->'))
        ?.slice(2)
        .split('.');
      return {
        name: column,
        type: type === 'serial' ? 'int8' : type,
        isKey: words.includes('key'),
        sequence: type === 'serial' ? `${name}_${column}_seq` : null,
        references: target ? { table: target[0]!, column: target[1]! } : null,
      };
    }),
    rows: rows.map((row) => row.map(textOf)),
  };
}

export function event(topic: string, key: Value, value: Value, headers: Record<string, Value> = {}): LogRecord {
  return {
    topic,
    partition: 0,
    offset: 0,
    key: textOf(key),
    value: textOf(value),
    headers: Object.entries(headers).map(([name, value]) => [name, textOf(value)]),
    timestamp: NOW,
  };
}

export function call(request: string, body: Value = '', headers: Record<string, string> = {}): Call {
  const [method, path] = request.split(' ') as [string, string];
  return { stub: 'bank', method, path, headers, body: textOf(body) ?? '' };
}

export function state(...parts: (Table | LogRecord | Call)[]): State {
  return {
    tables: parts.filter((part) => 'columns' in part),
    records: parts.filter((part) => 'topic' in part),
    calls: parts.filter((part) => 'stub' in part),
    deleted: [],
    period: { from: NOW, to: NOW + 3_000_000 },
  };
}

/** Scrambles a number into hexadecimal digits. */
export function hex(seed: number, length: number): string {
  let text = '';
  for (let value = seed + 1; text.length < length;) {
    value = Math.imul(value ^ (value >>> 15), 0x2c1b3c6d) + 0x297a2d39;
    text += (value >>> 0).toString(16).padStart(8, '0');
  }
  return text.slice(0, length);
}

export const uuid = (seed: number): string => hex(seed, 32).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
export const iso = (seconds: number): string => new Date(NOW + seconds * 1000 + 123).toISOString();
/** As PostgreSQL writes it. */
export const stamp = (seconds: number): string => iso(seconds).replace('T', ' ').replace('Z', '456+00');

export const emptied = ({ tables }: State): State => state(...tables.map((original) => ({ ...original, rows: [] })));

export type Options = Partial<StateCheckerOptions> & {
  /** The values of the input's records. */
  readonly given?: readonly string[];
};

export function createChecker({ given = [], ...options }: Options): StateChecker {
  const input = given.map(
    (value): Input => ({ kind: 'send', topic: 'in', partition: null, key: null, value, headers: [] }),
  );
  const seen = { runs: [], shifted: null, commits: [], background: [], idleCommits: [], polled: [], readTopics: [] };
  return new StateChecker({ ...seen, input, answers: [], ignore: [], compare: [], clock: () => NOW, ...options });
}

/** Builds the commit that changes the tables from one state to the next. Rows are matched by position. */
export function commit(before: readonly Table[], after: readonly Table[]): RowChange[] {
  return after.flatMap(({ name: table, rows }) => {
    const olds = before.find(({ name }) => name === table)?.rows ?? [];
    return Array.from({ length: Math.max(olds.length, rows.length) }, (_, at): RowChange | [] => {
      const old = olds[at] ?? null;
      const row = rows[at] ?? null;
      if (JSON.stringify(old) === JSON.stringify(row)) return [];
      let kind: RowChange['kind'] = 'update';
      if (old === null) kind = 'insert';
      else if (row === null) kind = 'delete';
      return { table, kind, before: old, after: row };
    }).flat();
  });
}

/** Options for a second baseline run in which these sequences are higher by 1000, 2000 and so on, and offsets by 37. */
export const shifting = (...sequences: string[]) => ({
  offsets: 37,
  sequences: sequences.map((name, at) => ({ name, last: 0n, steps: [1000 * (at + 1)] })),
});

/**
 * Returns a checker trained on two baseline runs. `end(run)` is the state after the only input; with `shift`, run 2 is
 * shifted.
 */
export function trainChecker(end: (run: number) => State, options: Options & { start?: State; shift?: Shift } = {}) {
  const runs = options.runs ?? [1, 2].map((run) => [options.start ?? emptied(end(run)), end(run)]);
  const checker = createChecker({
    runs,
    shifted: options.shift ? { run: runs[1]!, shift: options.shift } : null,
    ...options,
  });
  const before = runs[0]!.at(-2)!;
  const expected = runs[0]!.at(-1)!;
  return {
    checker,
    before,
    expected,
    /** Returns one line per difference or, if there are none, each question's entry prefixed with a question mark. */
    lines(found: State) {
      const differences = checker.compare(expected, found).map(lineOf);
      return differences.length > 0 ? differences : checker.questions(expected, found).map(({ entry }) => `? ${entry}`);
    },
    name: (found: State) =>
      Object.values(checker.diagnose({ before, expected, found }))
        .slice(0, 2)
        .map((diagnosis) => diagnosis.name ?? diagnosis)
        .join(' '),
    ignoredItems: () =>
      checker.ignoredItems().map(({ sink, field, why }) => `${sink.name}${field === null ? '' : `.${field}`} ${why}`),
  };
}

export function lineOf(difference: Difference): string {
  const { name } = difference.sink;
  if (difference.kind === 'missing') return `${name} missing`;
  if (difference.kind === 'early') return `${name} ${difference.item[1]?.[1]} early`;
  if (difference.kind === 'extra') return `${name} ${difference.isCopy ? 'copy' : 'extra'}`;
  return `${name} ${difference.fields.map(({ field, found, expected }) => `${field} ${found}, not ${expected}`).join('; ')}`;
}
