// After a fault, code may move past an input that it has not handled. The final restart of a search would deliver that
// input again. In production, the next input arrives first, and its offset commit or its cursor makes the loss permanent.

import { limits } from '../../common/base/limits.ts';
import { isEntryConsumer } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { usesAutoCommit } from '../../simulator/scenario/consumer-defaults.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { findCopyGap } from './gaps.ts';
import { identify, inventCopy } from './identity.ts';
import { type Input, toSteps, type Workload } from './inputs.ts';
import { createRunSubtest, type Runner } from './runs/runner.ts';
import { listWorkers } from './runs/workers.ts';
import { describeKind, listSamples, type Sample } from './samples.ts';
import { performSearch, type SearchSpec } from './search-subtest.ts';
import type { PlanContext, Subtest, SubtestOutcome } from './subtest.ts';
import { fillBatches } from './turn-order.ts';

const texts = {
  tested: { en: 'another input after a fault', ru: 'следующий запрос или запись после сбоя' },
  situation: {
    en: 'Another input followed: a copy of an earlier one, with a new identity.',
    ru: 'Следом пришёл ещё один запрос или запись: копия одного из прежних, но с новым идентификатором.',
  },
  cannotCopy: {
    en: 'No input followed a fault, because the last one cannot be copied. Add a second record or request.',
    ru: 'После сбоя не пришло следующего запроса или записи: последний нельзя скопировать. Добавьте вторую запись или запрос.',
  },
  copyFails: {
    en: 'No input followed a fault, because a copy of the last one fails even without a fault. Add a second record or request.',
    ru: 'После сбоя не пришло следующего запроса или записи: копия последнего приводит к нарушению и без сбоя. Добавьте вторую запись или запрос.',
  },
} satisfies Record<string, LocalText>;

export const describeLaterInput: LocalText = texts.situation;

/** The later input is already waiting at the fault, or arrives when the code has come to rest. */
type Timing = 'waiting' | 'afterwards';

/** Only a consumer or a poller keeps a position that can pass an input. */
export function planLaterInputs(plan: PlanContext): Subtest[] {
  const { workload } = plan;
  if (listWorkers(workload.scenario).length === 0) return [];
  return listSamples(workload).flatMap((sample, index) =>
    listTimings(workload, sample.input).map((timing) =>
      createRunSubtest(
        plan,
        { id: `later ${index} ${timing}`, tested: null, needs: ['faults'], isExtra: true },
        (runner) => searchWithLaterInput(runner, sample, timing),
      ),
    ),
  );
}

/** Leaves out what the ordinary search covers, and a timing that the code cannot tell from the other. */
function listTimings(workload: Workload, input: Input): Timing[] {
  const { scenario } = workload;
  const readsBatches = scenario.processes.some(
    (spec) =>
      isEntryConsumer(spec) ||
      (spec.consumer && ('max.poll.records' in spec.consumer.config || usesAutoCommit(scenario, spec))),
  );
  const hasPoller = listWorkers(scenario).some(({ consumer }) => !consumer);
  if (hasFollower(workload, input)) return readsBatches ? ['afterwards'] : [];
  return readsBatches || hasPoller ? ['waiting', 'afterwards'] : ['waiting'];
}

/** Whether the author wrote a later input of the same kind, which certainly takes the same partitions. */
function hasFollower(workload: Workload, input: Input): boolean {
  const { inputs, scenario } = workload;
  if (scenario.topics.some(({ partitions }) => partitions > 1)) return false;
  return inputs
    .slice(inputs.indexOf(input) + 1)
    .some(
      (later) =>
        describeKind(workload, later) === describeKind(workload, input) &&
        (identify(workload, input) === null || identify(workload, later) !== identify(workload, input)),
    );
}

async function searchWithLaterInput(runner: Runner, sample: Sample, timing: Timing): Promise<SubtestOutcome> {
  const { plan, context } = runner;
  const { workload } = plan;
  const copy = await inventLaterInput(runner, sample);
  if (!copy) return { kind: 'untested', why: texts.cannotCopy };
  const toSpec = (inputs: readonly Input[]): SearchSpec => {
    const derivation = { steps: toSteps(workload, [...inputs, copy]) };
    return {
      derivation,
      situation: [texts.situation],
      testedWithFault: texts.tested,
      controls: [{ derivation, maxFaults: 0, explain: () => texts.copyFails }],
      maxFaults: 1,
      maxDepth: 1,
      runsLast: timing === 'waiting' ? fillBatches(workload.scenario) : [copy.actor],
    };
  };
  const hasOtherInputs = sample.inputs.length < workload.inputs.length;
  const spec = { ...toSpec(sample.inputs), ...(hasOtherInputs && { fallback: toSpec(workload.inputs) }) };
  return performSearch(plan, spec, context);
}

/**
 * Returns a copy of the sample's input whose records take the same partitions as those of the original, if one of the first
 * few copies does. Returns null if the input cannot be copied.
 */
export async function inventLaterInput(runner: Runner, { input, inputs }: Sample): Promise<Input | null> {
  const { workload } = runner.plan;
  if (findCopyGap(workload) || identify(workload, input) === null) return null;
  if (workload.scenario.topics.every(({ partitions }) => partitions === 1)) return inventCopy(workload, input, 1);
  const send = async (sent: readonly Input[]) => (await runner.runShared({ steps: toSteps(workload, sent) })).run;
  const plain = await send(inputs);
  const toCopy = (number: number) => withPartitionOf(input, inventCopy(workload, input, number), plain);
  for (let number = 1; number <= limits.conditions.laterInputCandidates; number++) {
    const copied = await send([...inputs, toCopy(number)]);
    if (countUsedPartitions(copied) === countUsedPartitions(plain)) return toCopy(number);
  }
  return toCopy(1);
}

function withPartitionOf(original: Input, copy: Input, { trace }: Run): Input {
  if (!('record' in original && 'record' in copy)) return copy;
  const { topic, key, value } = original.record;
  const stored = eventsOf(trace, 'record-appended').find(
    ({ record }) => record.topic === topic && record.key === key && record.value === value,
  );
  return stored ? { ...copy, record: { ...copy.record, partition: stored.record.partition } } : copy;
}

function countUsedPartitions({ trace }: Run): number {
  return new Set(eventsOf(trace, 'record-appended').map(({ record }) => `${record.topic} ${record.partition}`)).size;
}
