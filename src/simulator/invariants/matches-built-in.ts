// Compares an external handler's results with those of the built-in variant on the same records without faults.
// Scenarios do not list this invariant: it is added to every run with an external handler.

import { isApplied } from '../../common/model/names.ts';
import { type LogRecord, recordName } from '../../common/model/record.ts';
import type { Row, RowChange, SqlValue } from '../../common/model/sql.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { RecordConcluded, TraceEvent } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import { canonicalValue, columnType, isSameValue } from '../trace/values/value-type.ts';
import type { WorldState } from '../trace/world-state.ts';
import { addEvidence, type Findings, newFindings, notExercisedVerdict, toVerdict } from './findings.ts';
import type { EvidenceArgs, EvidenceTexts, Verdict } from './invariant.ts';

export const matchesBuiltIn = 'matches-built-in';

export const matchExplanation: LocalText = {
  en: 'With --program and in check, each row must equal the row that the built-in variant stores for its event without faults, in every column that this variant fills from the event. An invalid record must leave no row and must not be reported as stored, and a valid one must not be rejected. Scenarios do not list this invariant.',
  ru: 'С --program и в check каждая строка должна совпадать с той, которую встроенный вариант пишет для этого события без сбоев, во всех колонках, взятых из события. Невалидная запись не должна оставлять строк и считаться сохранённой, а валидную нельзя отклонять. В сценарии этот инвариант не указывают.',
};

/** This evidence occurs only in runs with an external handler, which are never stored in snapshots. */
export const matchEvidence = {
  'row-differs': ({ event, table, found, expected, columns }) => ({
    en: `${event} is stored in ${table} as ${found}, but the built-in variant stores ${expected}. They differ in ${columns}.`,
    ru: `Событие ${event} записано в ${table} как ${found}, а встроенный вариант пишет ${expected}. Отличия: ${columns}.`,
  }),
  'row-without-event': ({ table, found }) => ({
    en: `${table} has the row ${found}, which the built-in variant does not store for any record.`,
    ru: `В ${table} есть строка ${found}, которую встроенный вариант не пишет ни для одной записи.`,
  }),
  'invalid-accepted': ({ process, outcome, record, value }) => ({
    en: `${process} answered ${outcome} for ${record}, which is not a valid event: ${value}`,
    ru: `${process} ответил ${outcome} на ${record}, хотя это не валидное событие: ${value}`,
  }),
  'valid-rejected': ({ process, record, reason }) => ({
    en: `${process} answered "rejected: ${reason}" for ${record}, which is a valid event.`,
    ru: `${process} ответил "rejected: ${reason}" на ${record}, хотя это валидное событие.`,
  }),
  'built-in-cannot-run': ({ error }) => ({
    en: `The built-in variant cannot run here (${error}), so the rows were not compared with it and only the invariants were checked.`,
    ru: `Встроенный вариант здесь не работает (${error}), поэтому строки с ним не сравнивались: проверены только инварианты.`,
  }),
  'built-in-fails-record': ({ record, error }) => ({
    en: `The built-in variant cannot store ${record} (${error}), so only the invariants check that record.`,
    ru: `Встроенный вариант не может сохранить ${record} (${error}), поэтому эту запись проверяют только инварианты.`,
  }),
} satisfies EvidenceTexts;

export type MatchEvidenceCode = keyof typeof matchEvidence;

export interface ReferenceRow {
  readonly table: string;
  readonly event: SqlValue;
  /** The columns that the built-in variant fills from the record, and their values. */
  readonly columns: readonly string[];
  readonly values: Row;
}

/** What the built-in variant does with one record. */
export type BuiltInResult =
  | { readonly kind: 'valid'; readonly rows: readonly ReferenceRow[] }
  | { readonly kind: 'invalid' }
  /** The record may be fine for a program that was written for this schema. */
  | { readonly kind: 'fails'; readonly error: string };

/** The expected results for processes that share a program, a database and a topic. */
export interface BuiltInReference {
  readonly processes: readonly string[];
  readonly database: string;
  /** How the built-in variant handles each record, keyed by {@link recordContentKey}. */
  readonly resultsByRecord: ReadonlyMap<string, BuiltInResult>;
}

export function recordContentKey({ key, value, headers }: Pick<LogRecord, 'key' | 'value' | 'headers'>): string {
  return JSON.stringify([key, value, headers]);
}

/** Compares a run with the built-in variant's results. Returns null if there is nothing to compare or report. */
export function compareWithBuiltIn(
  references: readonly BuiltInReference[],
  trace: readonly TraceEvent[],
  world: WorldState,
): Verdict<MatchEvidenceCode> | null {
  const findings = newFindings<MatchEvidenceCode>();
  let reason: Verdict<MatchEvidenceCode>['reason'];
  for (const reference of references) {
    const results = [...reference.resultsByRecord.values()];
    const [first] = results;
    if (first?.kind === 'fails' && results.every(({ kind }) => kind === 'fails')) {
      reason = { code: 'built-in-cannot-run', args: { error: first.error } };
      continue;
    }
    const comparison = new Comparison(reference, world, findings);
    for (const event of trace) comparison.observe(event);
    comparison.checkRows();
    reason ??= comparison.skipReason;
  }
  if (!findings.exercised) return reason ? notExercisedVerdict(reason) : null;
  return { ...toVerdict(findings), ...(reason && { reason }) };
}

class Comparison {
  readonly reference: BuiltInReference;
  readonly world: WorldState;
  readonly findings: Findings<MatchEvidenceCode>;
  /** Set if the built-in variant could not handle a record, which was therefore not compared. */
  skipReason: Verdict<MatchEvidenceCode>['reason'];
  readonly #records = new Map<string, LogRecord>();
  /** For each process, the built-in variant's result for the record that it fetched last. */
  readonly #currentResults = new Map<string, BuiltInResult | undefined>();
  /**
   * The expected rows, keyed by table and event. The first record to store an event determines its row, because a
   * duplicate must change nothing.
   */
  readonly #expectedRows = new Map<string, ReferenceRow>();
  /** The rows of all fetched records, stored or not, keyed by table and event. */
  readonly #deliveredRows = new Map<string, ReferenceRow>();
  /** The rows that the program has written, by table and values. */
  readonly #writtenRows = new Set<string>();
  #lastCommitChanges: readonly RowChange[] = [];
  #step = 0;

  constructor(reference: BuiltInReference, world: WorldState, findings: Findings<MatchEvidenceCode>) {
    this.reference = reference;
    this.world = world;
    this.findings = findings;
  }

  observe(event: TraceEvent): void {
    const { processes, database } = this.reference;
    if (event.kind === 'step-began') {
      this.#step = event.step;
      this.#lastCommitChanges = [];
    } else if (event.kind === 'record-appended') this.#records.set(recordName(event.record), event.record);
    else if (event.kind === 'rows-committed' && event.database === database) this.#lastCommitChanges = event.changes;
    else if (event.kind === 'concluded' && processes.includes(event.process)) this.#checkOutcome(event);
    else if (event.kind === 'operation') {
      if (processes.includes(event.actor)) {
        for (const record of fetchedRecords(event)) this.#trackDelivery(event.actor, recordName(record));
        // Committed rows precede the event of the statement that committed them.
        this.#trackWrites(event.actor);
      }
      this.#lastCommitChanges = [];
    }
  }

  #trackDelivery(process: string, name: string): void {
    const record = this.#records.get(name);
    const result = record && this.reference.resultsByRecord.get(recordContentKey(record));
    this.#currentResults.set(process, result);
    if (result?.kind === 'fails')
      this.skipReason ??= { code: 'built-in-fails-record', args: { record: name, error: result.error } };
    for (const row of referenceRows(result)) this.#deliveredRows.set(this.#rowKey(row), row);
  }

  #trackWrites(process: string): void {
    const result = this.#currentResults.get(process);
    for (const { table, after } of this.#lastCommitChanges) {
      this.#writtenRows.add(JSON.stringify([table, after]));
      for (const row of referenceRows(result))
        if (row.table === table && !this.#expectedRows.has(this.#rowKey(row)))
          this.#expectedRows.set(this.#rowKey(row), row);
    }
  }

  #checkOutcome({ process, outcome, reason, record: place }: RecordConcluded): void {
    const { kind } = this.#currentResults.get(process) ?? {};
    const record = recordName(place);
    const step = this.#step;
    this.findings.exercised ||= kind === 'invalid';
    if (kind === 'valid' && outcome === 'rejected')
      addEvidence(this.findings, { code: 'valid-rejected', step, args: { process, record, reason: reason ?? '' } });
    if (kind !== 'invalid' || !isApplied(outcome)) return;
    const value = this.#records.get(record)?.value ?? 'null';
    addEvidence(this.findings, { code: 'invalid-accepted', step, args: { process, outcome, record, value } });
  }

  checkRows(): void {
    const { resultsByRecord, database } = this.reference;
    const rows = [...resultsByRecord.values()].flatMap(referenceRows);
    for (const name of new Set(rows.map(({ table }) => table))) {
      const table = this.world.table(database, name);
      const { columns, binding } = table.info;
      for (const { values, step } of table.rows()) {
        if (!this.#writtenRows.has(JSON.stringify([name, values]))) continue;
        const cell = (column: string) => values[columns.indexOf(column)] ?? null;
        const key = this.#rowKey({ table: name, event: cell(binding?.eventColumn ?? '') });
        const expected = this.#expectedRows.get(key) ?? this.#deliveredRows.get(key);
        const args = { table: `${database}.${name}`, found: rowText(values) };
        if (expected) this.#compare(expected, expected.columns.map(cell), step, args.table);
        else if (!this.skipReason) addEvidence(this.findings, { code: 'row-without-event', step, args });
      }
    }
  }

  #compare(expected: ReferenceRow, found: Row, step: number, table: string): void {
    const { event, columns, values } = expected;
    const { info } = this.world.table(this.reference.database, expected.table);
    this.findings.exercised = true;
    const matches = columns.map((column, index) => isSameValue(columnType(info, column), found[index], values[index]));
    const differing = columns.filter((_, index) => !matches[index]).join(', ');
    if (differing === '') return;
    const args = { event: event ?? '', table, found: rowText(found), expected: rowText(values), columns: differing };
    const cells = JSON.stringify(
      columns.map((column, index) => {
        // Equal values can be spelled differently, which the diff must not show as a difference.
        const expectedValue = matches[index] ? found[index] : values[index];
        return [column, expectedValue, found[index]];
      }),
    );
    addEvidence(this.findings, { code: 'row-differs', step, args, shownArgs: { ...args, cells } });
  }

  #rowKey({ table, event }: Pick<ReferenceRow, 'table' | 'event'>): string {
    const { eventType } = this.world.table(this.reference.database, table);
    return JSON.stringify([table, event && canonicalValue(eventType, event)]);
  }
}

function referenceRows(result: BuiltInResult | undefined): readonly ReferenceRow[] {
  return result?.kind === 'valid' ? result.rows : [];
}

/** Quotes a value, so that stray whitespace is visible. */
function valueText(value: SqlValue): string {
  return value === null ? 'NULL' : JSON.stringify(value);
}

export function rowText(row: Row): string {
  return `(${row.map(valueText).join(', ')})`;
}

/** Formats the two rows of `row-differs` as a diff, column by column. */
export function rowDifference({ cells = '[]' }: EvidenceArgs): string[] {
  const parsedCells = JSON.parse(cells) as [column: string, expected: SqlValue, found: SqlValue][];
  const width = Math.max(...parsedCells.map(([column]) => column.length));
  return parsedCells.flatMap(([column, expected, found]) => {
    const line = (sign: string, value: SqlValue) => `${sign} ${column.padEnd(width)}  ${valueText(value)}`;
    return expected === found ? line(' ', expected) : [line('-', expected), line('+', found)];
  });
}
