// Tells what became of the other inputs, in a state where one bad input may have left anything of its own.

import type { Difference } from '../../compare/difference.ts';
import { sinkKey } from '../../compare/entries.ts';
import type { StateChecker } from '../../compare/state-checker.ts';
import { carriesInput, firstInputs } from '../../model/inputs.ts';
import type { State } from '../../model/state.ts';
import type { Service } from '../../service-file/service.ts';
import { workQueues } from '../aging/waiting-times.ts';

export interface Expectation {
  readonly checker: StateChecker;
  readonly service: Service;
  /** The baseline's state after the same inputs. */
  readonly baselineState: State;
  /** The inputs that were sent after the bad one. */
  readonly laterInputs: readonly number[];
  /** Null if the bad input is a record that `verify` added. */
  readonly refused: {
    readonly input: number;
    /** What it changes in the baseline. */
    readonly changes: readonly Difference[];
    /** The state of a run without it, if there is one. */
    readonly controlState: State | undefined;
  } | null;
}

export interface Damage {
  /** The work of other inputs that is missing or changed. */
  readonly lacking: readonly Difference[];
  readonly duplicates: readonly Difference[];
  /** Whether a later input left something that it does not leave in the baseline, such as a dead letter. */
  readonly hasOtherResult: boolean;
  /** Whether the work of another input waits in an inbox, an outbox or a queue. */
  readonly isQueued: boolean;
}

const isLacking = ({ kind }: Difference): boolean => kind === 'missing' || kind === 'changed';
const isCopy = (difference: Difference): boolean => difference.kind === 'extra' && difference.isCopy;
const sinkOf = ({ sink }: Difference): string => sinkKey(sink);

/** A sink is wrong only if it differs from both the baseline and the control run. */
export function findDamage(expectation: Expectation, state: State): Damage {
  const { checker, service, baselineState, laterInputs, refused } = expectation;
  const differences = checker.compare(baselineState, state);
  const controlDifferences = refused?.controlState ? checker.compare(refused.controlState, state) : differences;
  const isOfInputs = (difference: Difference, inputs: readonly number[]) => {
    const fields = difference.kind === 'changed' ? difference.fields : [];
    const texts = [...difference.item.map(([, text]) => text), ...fields.map(({ expected }) => expected)];
    const carries = (input: number) => carriesInput(texts, service, input);
    return inputs.some(carries) && !(refused && carries(refused.input));
  };
  // Without an input's values, only the count shows that not all of a sink's differences are the refused input's own.
  const selectOthers = (candidates: readonly Difference[]) =>
    [...Map.groupBy(candidates, sinkOf)].flatMap(([sink, group]) => {
      const ownCount = refused?.changes.filter((change) => sinkOf(change) === sink).length ?? 0;
      const ofLaterInputs = group.filter((difference) => isOfInputs(difference, laterInputs));
      return ofLaterInputs.length === 0 && group.length > ownCount ? group : ofLaterInputs;
    });
  const alsoInControl = (candidates: readonly Difference[], isSameKind: (difference: Difference) => boolean) => {
    const sinks = new Set(controlDifferences.filter(isSameKind).map(sinkOf));
    return candidates.filter((difference) => sinks.has(sinkOf(difference)));
  };
  const queues = workQueues(checker.roles);
  const isInQueue = ({ sink }: Difference) => sink.kind === 'table' && queues.includes(sink.name);
  const otherInputs = firstInputs(service.input.length).filter((input) => input !== refused?.input);
  const copies = differences.filter(
    (difference) => isCopy(difference) && !isInQueue(difference) && isOfInputs(difference, otherInputs),
  );
  const queued = differences.filter((difference) => isInQueue(difference) && difference.kind !== 'missing');
  return {
    lacking: alsoInControl(selectOthers(differences.filter(isLacking)), isLacking),
    duplicates: alsoInControl(copies, isCopy),
    hasOtherResult: differences.some(
      (difference) => difference.kind === 'extra' && isOfInputs(difference, laterInputs),
    ),
    isQueued: selectOthers(queued).length > 0,
  };
}

/** Whether the tables and events are the same, also in what a comparison ignores, such as a stored error message. */
export function hasSameTablesAndEvents(checker: StateChecker, expected: State, found: State): boolean {
  const withoutCalls = (state: State): State => ({ ...state, calls: [] });
  const countValues = ({ tables, records }: State) =>
    JSON.stringify([
      records.length,
      tables.map(({ columns, rows }) => columns.map((_, index) => rows.filter((row) => row[index]).length)),
    ]);
  return (
    checker.compare(withoutCalls(expected), withoutCalls(found)).length === 0 &&
    checker.questions(withoutCalls(expected), withoutCalls(found)).length === 0 &&
    countValues(expected) === countValues(found)
  );
}

/** The events are left out of both states, because each run has its own generated ids in them. */
export function hasSameTables(checker: StateChecker, expected: State, found: State): boolean {
  return hasSameTablesAndEvents(checker, { ...expected, records: [] }, { ...found, records: [] });
}
