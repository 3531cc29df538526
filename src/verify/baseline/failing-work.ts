// Finds a request that keeps failing in the baseline while the work that it belongs to waits.

import { type Entry, rowEntry } from '../compare/entries.ts';
import { isTrivialValue } from '../compare/known-values.ts';
import type { Roles } from '../compare/roles/roles.ts';
import type { Lag } from '../harness/kafka-view.ts';
import type { BaselineRun } from '../model/checkpoint.ts';
import type { RecordedFailure, WaitingWork } from '../model/failure.ts';
import { inputValues } from '../model/inputs.ts';
import type { UnworkableBaseline } from '../model/setup-error.ts';
import type { State } from '../model/state.ts';
import { containsValue, referencedTables } from '../model/statement.ts';
import type { Service } from '../service-file/service.ts';
import { findInputChanges } from './input-changes.ts';

/** What a baseline run shows at the end of a period in which it got no input. */
export interface IdlePeriod extends Pick<BaselineRun, 'tail' | 'lags' | 'polled' | 'end'> {
  /** The state before the first input. */
  readonly start: State;
}

/** How many of the latest failures, and of the inputs' rows, are compared with each other. */
const maxCandidates = 50;

/** Only a failure in the second half of the period counts, because a service may give up after a few retries. */
export function findFailingWork(period: IdlePeriod, service: Service, roles: Roles): UnworkableBaseline | null {
  const { failures, from, to } = period.tail;
  const lateFailures = failures.filter(({ at }) => at >= (from + to) / 2).slice(-maxCandidates);
  if (lateFailures.length === 0) return null;
  const rows = listPolledRows(period, service, roles);
  for (const recorded of lateFailures.toReversed()) {
    const { failure } = recorded;
    if (failure.kind === 'call' && roles.kindOf({ kind: 'stub', name: failure.stub }) === 'ignored') continue;
    if (failure.kind === 'produce' && roles.kindOf({ kind: 'topic', name: failure.topic }) === 'ignored') continue;
    const row = rows.find((entry) => isAboutRow(recorded, entry, roles));
    const work: WaitingWork | null = row
      ? { kind: 'row', table: row.sink.name, item: row.item }
      : findWaitingRecord(recorded, period.lags, service);
    if (work) return { kind: 'keeps-failing', failure, work };
  }
  return null;
}

/** Returns the rows that the inputs wrote to the tables in which the service looks for work. Outboxes come first. */
function listPolledRows({ start, end, polled }: IdlePeriod, { elsewhere }: Service, roles: Roles): Entry[] {
  const outboxes = roles.tablesWithRole('outbox', 'unsent-outbox');
  const mayWait = (name: string) =>
    polled.includes(name) &&
    roles.kindOf({ kind: 'table', name }) !== 'ignored' &&
    !(elsewhere.relay && outboxes.includes(name));
  const rank = ({ sink }: Entry) => Number(!outboxes.includes(sink.name));
  return findInputChanges([{ state: start }, { state: end }], roles)
    .flatMap(({ rows }) => rows)
    .flatMap(({ table, after }) => (after && mayWait(table.name) ? rowEntry(table, after) : []))
    .sort((one, other) => rank(one) - rank(other))
    .slice(0, maxCandidates);
}

/** A failing request that has nothing to do with the row, such as a metrics upload, does not make it wait. */
function isAboutRow({ failure, sent }: RecordedFailure, { sink, leaves }: Entry, roles: Roles): boolean {
  const isUnsent = roles.kindOf(sink) === 'unsent-outbox';
  if (failure.kind === 'produce') return isUnsent;
  const namesTable =
    failure.kind === 'statement' && referencedTables(sent.text, [sink.name.replace(/^.*\//, '')]).length > 0;
  if (namesTable && isUnsent) return true;
  return leaves.some(({ text, column }) => {
    if (text === null) return false;
    const identifiesRow = column?.isKey && (namesTable || isText(text));
    const isFromInput = isText(text) && roles.evidence.observed.knownValues.isInput(text);
    // In the text of a statement, a number is more likely to be a limit than a key.
    return (identifiesRow || isFromInput) && containsValue(isText(text) ? sent : { ...sent, text: '' }, text);
  });
}

function findWaitingRecord(
  { failure, sent }: RecordedFailure,
  lags: readonly Lag[],
  service: Service,
): WaitingWork | null {
  const lag = service.elsewhere.offsets ? undefined : lags.find(({ isSlot }) => !isSlot);
  const values = service.input.flatMap(inputValues).filter(isText);
  const isAboutInput = failure.kind === 'produce' || values.some((value) => containsValue(sent, value));
  return lag && isAboutInput ? { kind: 'record', group: lag.group, topic: lag.topic } : null;
}

const isText = (value: string): boolean => !isTrivialValue(value) && Number.isNaN(Number(value));
