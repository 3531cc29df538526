// Some bugs need a fault while a second input is at hand, such as a transaction that covers only the first row of a batch.

import type { LocalText } from '../../common/model/text.ts';
import { explainFailedCopy, findCopyGap } from './gaps.ts';
import { identify, inventCopy, listIdentityFields } from './identity.ts';
import { fieldsOf, type Input, toSteps, type Workload } from './inputs.ts';
import { describeKind, findDestination, listSamples } from './samples.ts';
import type { Control, SearchSpec } from './search-subtest.ts';
import { fillBatches } from './turn-order.ts';

export const secondIsCopy: LocalText = {
  en: 'The second input is a copy of the first, with a new identity.',
  ru: 'Второе сообщение — копия первого, но с новым идентификатором.',
};

export interface Pair {
  /** The id of its subtest. */
  readonly id: string;
  /** The input of the sample. */
  readonly input: Input;
  /** Both inputs, in the order in which they arrive. */
  readonly inputs: readonly Input[];
  readonly hasCopy: boolean;
}

/** Gives a second input to each sample that has only one. Every search has all initial records. */
export function listPairs(workload: Workload): Pair[] {
  const initial = workload.inputs.filter(({ source }) => source === 'initial');
  return listSamples(workload).flatMap(({ input, inputs: sampled }, index): Pair[] => {
    if (new Set([...initial, ...sampled]).size > 1) return [];
    const details = { id: `pair ${index}`, input };
    const partner = findPartner(workload, input);
    if (partner)
      return [
        { ...details, inputs: workload.inputs.filter((sent) => [input, partner].includes(sent)), hasCopy: false },
      ];
    if (findCopyGap(workload) || identify(workload, input) === null) return [];
    return [{ ...details, inputs: [input, inventCopy(workload, input, 1)], hasCopy: true }];
  });
}

/** Another input with the same destination, and of the same kind if possible. A duplicate does not count. */
function findPartner(workload: Workload, input: Input): Input | undefined {
  const toIdentity = (sent: Input) => identify(workload, sent) ?? JSON.stringify(fieldsOf(sent));
  const others = workload.inputs.filter(
    (other) => findDestination(other) === findDestination(input) && toIdentity(other) !== toIdentity(input),
  );
  return others.find((other) => describeKind(workload, other) === describeKind(workload, input)) ?? others[0];
}

/** Bounds a search of the pair's inputs, and gives it the controls that a copy needs. */
export function toPairSearch(workload: Workload, { input, inputs, hasCopy }: Pair, spec: SearchSpec): SearchSpec {
  const bounded = { ...spec, maxDepth: 1, runsLast: fillBatches(workload.scenario) };
  if (!hasCopy) return { ...bounded, fallback: null };
  // The ordinary search has no copy, so a failure counts even if it needs only the copy and a fault.
  const steps = toSteps(workload, inputs);
  const controls: Control[] = [
    {
      derivation: { steps },
      maxFaults: 0,
      explain: (violated) => explainFailedCopy(listIdentityFields(workload, input), violated),
    },
    { derivation: { steps: toSteps(workload, [input]) } },
  ];
  const smaller = { ...bounded, derivation: { steps }, situation: [secondIsCopy], controls };
  return { ...bounded, situation: [secondIsCopy, ...spec.situation], controls, smaller };
}
