import { lsnText } from '../../../common/model/lsn.ts';
import type { SqlValue } from '../../../common/model/sql.ts';
import {
  type ExpectedPartitionValue,
  type ExpectedRecord,
  type ExpectedViolations,
  expectedViolationsFor,
  type StateExpectation,
} from '../../scenario/expectation.ts';
import type { Expectation } from '../../trace/event.ts';
import { isRebalancing } from '../../trace/group-event.ts';
import type { PartitionState } from '../../trace/partition-state.ts';
import type { RebalanceTime } from '../../trace/wait-event.ts';
import type { Recorder } from '../recorder.ts';
import { printNames, printRecords, printRows, recordFields } from './comparison-text.ts';
import { checkKafkaState, printAssignment } from './kafka-expectations.ts';
import { normalizeValues } from './typed-rows.ts';

type Comparison = Omit<Expectation, 'kind' | 'met'>;

interface CheckerOptions {
  readonly variant?: string | undefined;
  readonly defaultVariant?: string | undefined;
  /** The `violates` at the end of the branch. */
  readonly finalViolations?: ExpectedViolations | null;
  /** Whether the variant's steps differ from the scenario's default steps. */
  readonly hasVariantSteps?: boolean;
  /** Whether tables are compared by SQL type instead of as text. In a challenge, the student may choose the types. */
  readonly comparesByType?: boolean;
  readonly estimateRebalance?: (group: string) => RebalanceTime;
}

/**
 * Compares the scenario's expectations with the run and records each comparison in the trace. Expected outcomes, rows
 * and offsets describe the scenario's default variant. If the final `violates` lists another variant by name, a run of
 * that variant is checked only against its expected violations.
 */
export class ExpectationChecker {
  readonly recorder: Recorder;
  readonly options: CheckerOptions;
  readonly #checksAll: boolean;
  readonly #finalViolations: ExpectedViolations | null;

  constructor(recorder: Recorder, options: CheckerOptions = {}) {
    this.recorder = recorder;
    this.options = options;
    const { variant, defaultVariant, finalViolations = null } = options;
    this.#checksAll = variant === defaultVariant || !this.#namesVariant(finalViolations);
    this.#finalViolations = finalViolations;
  }

  /** Does nothing for a variant that is checked only against `violates`. */
  compare(line: number, subject: string, expected: readonly string[], found: readonly string[]): void {
    if (this.#checksAll) this.#emit({ line, subject, expected, found });
  }

  /**
   * Errors are normal in a buggy variant, but invalid SQL (class 42) in the variant's steps is an error in the
   * scenario.
   */
  unexpectedError(line: number, code: string): void {
    if (this.#checksAll || (this.options.hasVariantSteps && code.startsWith('42'))) {
      this.#emit({ line, subject: 'error', expected: ['-'], found: [code] });
    }
  }

  checkState(state: StateExpectation): void {
    const { tables, offsets, lag, log, assignment, lsn, ledger, violates } = state;
    const { world } = this.recorder.monitor;
    for (const { line, database, table, rows } of tables) {
      const stored = world.databases.get(database)?.get(table);
      const values = [...(stored?.rows() ?? [])].map((row) => row.values);
      const [expected, found] =
        stored && this.options.comparesByType ? normalizeValues(rows, values, stored.info) : [rows, values];
      const [expectedLines, foundLines] = printRows(expected, stored?.info.columns ?? [], found, 'any-order');
      // A missing table must not pass as an empty one.
      this.compare(line, `${database}.${table}`, expectedLines, stored ? foundLines : ['-']);
    }
    for (const expected of offsets) {
      const { group, topic, partition } = expected;
      this.#comparePartition('offset', expected, world.committed(group, topic, partition));
    }
    for (const expected of lag) {
      const { group, topic, partition } = expected;
      const committed = world.committed(group, topic, partition);
      const end = world.partitions.get(topic)?.[partition]?.highWatermark ?? 0;
      this.#comparePartition('lag', expected, committed === null ? null : end - committed);
    }
    for (const { line, topic, partition, records } of log) {
      const found = world.partitions.get(topic)?.[partition];
      this.compare(line, `${topic}-${partition}`, ...printRecords(records, found ? logEntries(found) : []));
    }
    for (const { line, group, members } of assignment) {
      const comparison = { line, subject: `members of ${group}`, ...printAssignment(group, members, world) };
      const rebalanceNote = isRebalancing(world.memberships.get(group)) ? { rebalancing: group } : {};
      if (this.#checksAll) this.#emit({ ...comparison, ...rebalanceNote });
    }
    checkKafkaState(state, world, (...comparison) => this.compare(...comparison));
    for (const { line, database, lsn: expected } of lsn) {
      const position = world.commitCounts.get(database);
      this.compare(line, `lsn of ${database}`, [expected], [position === undefined ? '-' : lsnText(position)]);
    }
    if (ledger) {
      const found = world.ledger.map(({ effect, event }) => printValues([effect, event]));
      this.compare(
        ledger.line,
        'ledger',
        ledger.value.map(({ effect, event }) => printValues([effect, event])),
        found,
      );
    }
    if (violates) this.#checkViolations(violates);
  }

  #namesVariant(violations: ExpectedViolations | null): boolean {
    const { variant } = this.options;
    return variant !== undefined && Object.hasOwn(violations?.byVariant ?? {}, variant);
  }

  #checkViolations(violations: ExpectedViolations): void {
    // For a variant listed in the final `violates`, an earlier `violates` applies only if it lists the variant too.
    const appliesToVariant = this.#checksAll || violations === this.#finalViolations || this.#namesVariant(violations);
    if (!appliesToVariant) return;
    const expected = expectedViolationsFor(violations, this.options.variant);
    const found = this.recorder.monitor.verdicts().filter(({ verdict }) => verdict === 'violated');
    this.#emit({
      line: violations.line,
      subject: 'violates',
      expected: printNames(expected),
      found: printNames(found.map(({ name }) => name)),
    });
  }

  #comparePartition(
    quantity: string,
    { line, group, topic, partition, value }: ExpectedPartitionValue,
    found: number | null,
  ): void {
    this.compare(line, `${quantity} of ${group} in ${topic}-${partition}`, [printNumber(value)], [printNumber(found)]);
  }

  #emit(comparison: Comparison): void {
    const met = comparison.expected.join('\n') === comparison.found.join('\n');
    const remaining = comparison.rebalancing && this.options.estimateRebalance?.(comparison.rebalancing);
    this.recorder.emit({ kind: 'expectation', ...comparison, met, ...(remaining && { remaining }) });
  }
}

function logEntries({ topic, partition, recordsAndMarkers }: PartitionState): Required<ExpectedRecord>[] {
  return recordsAndMarkers.map((entry) => {
    if ('record' in entry) return recordFields({ ...entry.record, event: entry.event }, entry);
    const marker = entry.outcome === 'committed' ? 'commit' : 'abort';
    return {
      ...recordFields({ topic, partition, offset: entry.offset, event: null }),
      marker,
      transaction: entry.outcome,
    };
  });
}

function printNumber(value: number | null): string {
  return value === null ? '-' : String(value);
}

function printValues(values: readonly SqlValue[]): string {
  return JSON.stringify(values);
}
