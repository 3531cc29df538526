import type { Sink } from '../compare/difference.ts';
import { listEntries, sinkKey } from '../compare/entries.ts';
import type { StateChecker } from '../compare/state-checker.ts';
import type { State, Table } from '../model/state.ts';

/** Whether the baseline writes something other than dead letters to this sink. */
export function holdsWork(checker: StateChecker, sink: Sink): boolean {
  return checker.isTouched(sink) && !checker.roles.evidence.rejectedInputs.hasSink(sink);
}

/** Removes unexpected dead letters from the state. Otherwise any missing work would be diagnosed as `parked`. */
export function withoutDeadLetters(checker: StateChecker, state: State, expected: State): State {
  const { rejectedInputs } = checker.roles.evidence;
  const topics = [...new Set(state.records.map(({ topic }) => topic))];
  const baselineTopics = topics.filter((name) => holdsWork(checker, { kind: 'topic', name }));
  const isUntouched = ({ name }: Table) => !holdsWork(checker, { kind: 'table', name });
  return {
    ...state,
    tables: state.tables.map((table) =>
      isUntouched(table) ? (expected.tables.find(({ name }) => name === table.name) ?? table) : table,
    ),
    records: [
      ...state.records.filter(({ topic }) => baselineTopics.includes(topic)),
      ...expected.records.filter(({ topic }) => rejectedInputs.hasSink({ kind: 'topic', name: topic })),
    ],
  };
}

/** Whether the service gave up on more messages than in the control run. It may do that after many faults. */
export function hasMoreDeadLetters(checker: StateChecker, control: State, found: State): boolean {
  const sinks = checker.compare(control, found).map(({ sink }) => sink);
  const countDeadLetters = (state: State, sink: Sink) =>
    listEntries(state, sink).filter((entry) => checker.roles.isDeadLettered(entry, { isWaiting: false })).length;
  const distinct = new Map(sinks.map((sink) => [sinkKey(sink), sink]));
  return [...distinct.values()].some((sink) => countDeadLetters(found, sink) > countDeadLetters(control, sink));
}
