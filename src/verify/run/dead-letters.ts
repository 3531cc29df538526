import type { Sink } from '../compare/difference.ts';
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
