// What one process did with one event. It needs only the trace, so it is the same for inline code, a module and an entry.

import { findInstanceSpec } from '../../../common/model/instance-name.ts';
import type { RowChange } from '../../../common/model/sql.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { writesTable } from '../../../servers/postgres/sql/writes.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import type { ProcessSpec } from '../../../simulator/scenario/setup.ts';
import type { RecordRef } from '../../../simulator/trace/event.ts';
import { fetchedRecords, polledRecords } from '../../../simulator/trace/fetched-records.ts';
import type { Harm } from '../harm.ts';
import { carriesValue, findRestart, groupByUnit, isApplied, type TracedOperation } from '../units.ts';

/** Returns a sentence without its period, or true if the fact holds but needs no words. */
export type Fact = (history: EventHistory) => LocalText | boolean | undefined;

/** A unit of work that handled the event. */
export interface Attempt {
  readonly actor: string;
  /** The event's record; undefined for a request or a poll. */
  readonly record: RecordRef | undefined;
  readonly operations: readonly TracedOperation[];
  /** Whether the unit got no other record, so that all of its work belongs to the event. */
  readonly isExclusive: boolean;
}

export interface CommittedChange {
  readonly attempt: Attempt;
  readonly change: RowChange;
  readonly commit: TracedOperation;
  /** The statement that names the table, or else the commit. */
  readonly statement: TracedOperation;
}

export interface Interruption {
  readonly attempt: Attempt;
  readonly failure: TracedOperation;
  /** If set, the process was restarted after `failure`, which itself succeeded. */
  readonly isRestart: boolean;
}

export class EventHistory {
  readonly run: Run;
  readonly harm: Harm;
  readonly process: ProcessSpec;
  readonly event: string;
  /** The units of work of all processes. */
  readonly units: readonly (readonly TracedOperation[])[];
  readonly attempts: readonly Attempt[];
  /** The changes that the attempts committed for the event, in commit order. */
  readonly changes: readonly CommittedChange[];
  /** The first fault that hit an attempt. */
  readonly interruption: Interruption | undefined;
  readonly #processes: readonly ProcessSpec[];

  constructor(run: Run, harm: Harm, process: ProcessSpec, event: string, processes: readonly ProcessSpec[]) {
    this.run = run;
    this.harm = harm;
    this.process = process;
    this.event = event;
    this.#processes = processes;
    this.units = groupByUnit(run.trace);
    this.attempts = this.units.flatMap((operations) => this.#toAttempt(operations) ?? []);
    this.changes = this.attempts
      .flatMap((attempt) => this.#listChanges(attempt))
      .sort((one, other) => one.commit.endedAt - other.commit.endedAt);
    this.interruption = this.attempts.flatMap((attempt) => this.#findInterruption(attempt) ?? [])[0];
  }

  /** The affected table; undefined if it is unknown, or in another database. */
  get table(): string | undefined {
    const prefix = `${this.process.database}.`;
    return this.harm.table.startsWith(prefix) ? this.harm.table.slice(prefix.length) : undefined;
  }

  /** A counter does not show whether an event is duplicated or missing. */
  get isCounterWrong(): boolean {
    return this.harm.evidence?.code === 'counter-differs';
  }

  /** The event's sends and external calls, including the failed ones. */
  listSends(attempts = this.attempts): TracedOperation[] {
    return attempts.flatMap(({ operations, isExclusive }) =>
      operations.filter(
        (traced) => ['produce', 'effect'].includes(traced.operation.name) && (isExclusive || this.carriesEvent(traced)),
      ),
    );
  }

  carriesEvent(traced: TracedOperation): boolean {
    return carriesValue(traced, this.event);
  }

  /** The id may be a whole value, or a string in JSON. */
  isEventRow({ before, after }: RowChange): boolean {
    return (after ?? before ?? []).some((value) => value === this.event || value?.includes(JSON.stringify(this.event)));
  }

  isOwn({ operation }: TracedOperation): boolean {
    const spec = findInstanceSpec(operation.actor, this.#processes);
    return (spec?.instanceOf ?? spec?.name) === this.process.name;
  }

  #toAttempt(operations: readonly TracedOperation[]): Attempt | null {
    const [first] = operations;
    // Unit 0 holds the operations outside any unit of work.
    if (!first || first.operation.unit === 0 || !this.isOwn(first)) return null;
    const records = operations.flatMap(({ operation }) => [...fetchedRecords(operation), ...polledRecords(operation)]);
    const record = records.find(({ event }) => event === this.event);
    const handlesEvent =
      operations.some(({ operation }) => fetchedRecords(operation).some(({ event }) => event === this.event)) ||
      operations.some(
        (traced) => this.carriesEvent(traced) || traced.changes.some((change) => this.isEventRow(change)),
      );
    const isExclusive = record !== undefined && records.every(({ event }) => event === this.event);
    return handlesEvent ? { actor: first.operation.actor, record, operations, isExclusive } : null;
  }

  #listChanges(attempt: Attempt): CommittedChange[] {
    const { operations, isExclusive } = attempt;
    return operations.flatMap((commit) =>
      commit.changes
        .filter((change) => String(change.before) !== String(change.after) && (isExclusive || this.isEventRow(change)))
        .map((change) => {
          const writers = operations.filter(
            (traced) =>
              traced.sentAt <= commit.sentAt &&
              isApplied(traced) &&
              writesTable(traced.operation.sql?.text ?? '', change.table, change.kind),
          );
          const statement = writers.findLast((traced) => this.carriesEvent(traced)) ?? writers.at(-1) ?? commit;
          return { attempt, change, commit, statement };
        }),
    );
  }

  #findInterruption(attempt: Attempt): Interruption | null {
    const failure = attempt.operations.find(({ operation }) => operation.fault && operation.client !== 'ok');
    if (failure) return { attempt, failure, isRestart: false };
    const last = attempt.operations.at(-1);
    const restart = last && findRestart(this.run.trace, last);
    return restart ? { attempt, failure: restart, isRestart: true } : null;
  }
}
