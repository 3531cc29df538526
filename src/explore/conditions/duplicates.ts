// A producer or a client sends an input again: at once, after the other inputs, or because its request failed.

import type { LocalText } from '../../common/model/text.ts';
import { quoteBlank } from '../../common/text/visible.ts';
import { findCopyGap } from './gaps.ts';
import { identify } from './identity.ts';
import { type Input, repeatOf, toSteps, type Workload } from './inputs.ts';
import { listPairs, toPairSearch } from './pairs.ts';
import { listSamples, noteInputLimit, selectInputs } from './samples.ts';
import { createSearchSubtest, type SearchSpec } from './search-subtest.ts';
import type { ConditionPlan, PlanContext } from './subtest.ts';
import { finishWorkFirst, interleaveWithNeighbors, receiveInputsFirst } from './turn-order.ts';

const texts = {
  noInput: { en: 'The scenario has no requests or records.', ru: 'В сценарии нет ни запросов, ни записей.' },
  repeated: { en: 'each input sent twice', ru: 'повтор каждого запроса и записи' },
  retried: { en: 'a request retried after a fault', ru: 'повтор запроса после сбоя' },
  someUnidentified: {
    en: 'Inputs without an identity were not repeated.',
    ru: 'Запросы и записи без идентификатора не повторялись.',
  },
};

export function describeRepeat(workload: Workload, input: Input): LocalText {
  const identity = identify(workload, input);
  const id = identity === null ? null : quoteBlank(identity);
  if ('record' in input) return { en: `The producer sent ${id} twice.`, ru: `Продюсер отправил событие ${id} дважды.` };
  const name = id === null ? '' : ` ${id}`;
  return { en: `The client sent its request${name} twice.`, ru: `Клиент отправил запрос${name} дважды.` };
}

export function planDuplicates(plan: PlanContext): ConditionPlan {
  const { workload } = plan;
  const { inputs, scriptedSteps, scenario } = workload;
  if (inputs.length === 0 && scriptedSteps.length === 0) return { kind: 'not-applicable', why: texts.noInput };
  const gap = findCopyGap(workload);
  if (gap) return gap;
  const hasIdentity = (input: Input) => identify(workload, input) !== null;
  const toSpec = (sent: readonly Input[], input: Input, position: number, maxFaults: number): SearchSpec => ({
    derivation: { steps: toSteps(workload, sent.toSpliced(position, 0, repeatOf(input))) },
    situation: [describeRepeat(workload, input)],
    controls: [{ derivation: { steps: toSteps(workload, sent) } }],
    maxFaults,
    testedWithFault: texts.retried,
    runsLast: interleaveWithNeighbors(scenario),
  });
  const initialCount = inputs.filter(({ source }) => source === 'initial').length;
  const repeats = selectInputs(workload)
    .filter(hasIdentity)
    .flatMap((input) => {
      const index = inputs.indexOf(input);
      const atOnce = { position: Math.max(index + 1, initialCount), runsLast: receiveInputsFirst(scenario) };
      const later = { position: inputs.length, runsLast: finishWorkFirst(scenario) };
      const timings = JSON.stringify(atOnce) === JSON.stringify(later) ? { later } : { atOnce, later };
      return Object.entries(timings).map(([timing, { position, runsLast }]) => {
        const details = { id: `${index} ${timing}`, tested: texts.repeated, needs: [] };
        const smaller = inputs.length > 1 && { ...toSpec([input], input, 1, 0), runsLast };
        const spec = { ...toSpec(inputs, input, position, 0), runsLast, ...(smaller && { smaller }) };
        return createSearchSubtest(plan, details, spec);
      });
    });
  // The ordinary search already redelivers a record after a fault.
  const retries = listSamples(workload)
    .filter(({ input }) => 'request' in input && hasIdentity(input))
    .map(({ input, inputs: sent }, index) =>
      createSearchSubtest(
        plan,
        { id: `retry ${index}`, tested: null, needs: ['faults'] },
        { ...toSpec(sent, input, sent.length, 1), fallback: toSpec(inputs, input, inputs.indexOf(input) + 1, 1) },
      ),
    );
  const pairs = listPairs(workload)
    .filter(({ input }) => 'request' in input && hasIdentity(input))
    .map((pair) =>
      createSearchSubtest(
        plan,
        { id: pair.id, tested: null, needs: ['faults'], isExtra: true, isOptional: true },
        toPairSearch(workload, pair, toSpec(pair.inputs, pair.input, pair.inputs.length, 1)),
      ),
    );
  const notes = [...(inputs.every(hasIdentity) ? [] : [texts.someUnidentified]), ...noteInputLimit(workload)];
  return { kind: 'subtests', subtests: [...repeats, ...retries, ...pairs], notes };
}
