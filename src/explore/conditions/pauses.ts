// Time passes once, between any two operations: before a retry, between the inputs, or while another instance works.

import { limits } from '../../common/base/limits.ts';
import type { LocalText } from '../../common/model/text.ts';
import { findSqlIntervals, hasTimers, sqlMayReadClock } from '../../simulator/scenario/clock-use.ts';
import type { Derivation } from '../../simulator/scenario/generate/derivation.ts';
import { prepareSetup } from '../free-run/setup.ts';
import { describeRepeat } from './duplicates.ts';
import { findCopyGap } from './gaps.ts';
import { identify } from './identity.ts';
import { type Input, repeatOf, toSteps, type Workload } from './inputs.ts';
import { listPairs, toPairSearch } from './pairs.ts';
import { listOrderControls, planSplit } from './partition-split.ts';
import { pauseStep } from './pause-step.ts';
import { deriveRace, describeRace, isRequestTo, listRacers, type Racer } from './racers.ts';
import { listSamples, noteInputLimit, type Sample } from './samples.ts';
import { performSearch, type SearchSpec } from './search-subtest.ts';
import type { ConditionPlan, PlanContext, Prerequisite, Subtest, SubtestContext, SubtestOutcome } from './subtest.ts';
import { finishWorkFirst, interleaveInstances, receiveInputsFirst } from './turn-order.ts';

const texts = {
  noClock: { en: 'nothing reads the clock', ru: 'код не зависит от времени' },
  tested: { en: 'up to 25 hours at any point', ru: 'до 25 часов в любом месте' },
  withRaces: { en: 'also with two instances', ru: 'в том числе с двумя инстансами' },
};

/** One search, before its pause is added. */
interface PausedWork {
  readonly inputs: readonly Input[];
  readonly maxFaults: number;
  /** An input to send again at the end. */
  readonly repeated?: Input | undefined;
  readonly racer?: Racer;
  /** Gives the racer's instances different partitions, if the scenario allows that. */
  readonly isSplit?: true;
  readonly runsLast: readonly string[];
}

/** A scenario without inputs has one sample, which is empty. */
type OptionalSample = Partial<Sample> & Pick<Sample, 'inputs'>;

export function planPauses(plan: PlanContext): ConditionPlan {
  const { workload } = plan;
  const works = listWork(plan);
  const searchIds = works.map((work) => JSON.stringify([derive(workload, work), work.maxFaults, work.runsLast]));
  const subtests = works
    .filter((_, index) => searchIds.indexOf(searchIds[index] ?? '') === index)
    .map(
      (work, index): Subtest => ({
        id: String(index),
        tested: null,
        needs: listNeeds(work),
        isExtra: work.isSplit === true,
        perform: (context) => searchWithPauses(plan, work, context),
      }),
    );
  return { kind: 'subtests', subtests: [...subtests, ...planPairs(plan)], notes: noteInputLimit(workload) };
}

function planPairs(plan: PlanContext): Subtest[] {
  const { workload } = plan;
  const pairs = listPairs(workload).map((pair) => ({ pair, work: toRetry(plan, pair) }));
  const searchIds = pairs.map(({ work }) => JSON.stringify(derive(workload, work)));
  return pairs
    .filter((_, index) => searchIds.indexOf(searchIds[index] ?? '') === index)
    .map(({ pair, work }) => {
      const spec = toPairSearch(workload, pair, toSpec(workload, work, limits.conditions.pauseMilliseconds));
      return {
        id: pair.id,
        tested: null,
        needs: listNeeds(work),
        isExtra: true,
        isOptional: true,
        perform: async (context) =>
          needsPauses(plan, context) ? performSearch(plan, spec, context) : { kind: 'held' },
      };
    });
}

function toRepeat({ workload, conditions }: PlanContext, input: Input | undefined): Input | undefined {
  const mayRepeat = conditions.includes('duplicates') && !findCopyGap(workload);
  return mayRepeat && input && identify(workload, input) !== null ? input : undefined;
}

function toRetry(plan: PlanContext, { input, inputs }: OptionalSample): PausedWork {
  return {
    inputs,
    maxFaults: 1,
    // Kafka retries a record, but only its client retries a request.
    repeated: input && 'request' in input ? toRepeat(plan, input) : undefined,
    runsLast: receiveInputsFirst(plan.workload.scenario),
  };
}

function listWork(plan: PlanContext): PausedWork[] {
  const { workload, conditions } = plan;
  const { inputs, scenario } = workload;
  const samples: OptionalSample[] = inputs.length > 0 ? listSamples(workload) : [{ inputs }];
  const withoutFaults = [finishWorkFirst(scenario), receiveInputsFirst(scenario)].map((runsLast) => ({
    inputs,
    maxFaults: 0,
    repeated: toRepeat(plan, inputs[0]),
    runsLast,
  }));
  const retries = samples.map((sample) => toRetry(plan, sample));
  const races = (conditions.includes('races') ? listRacers(plan) : []).flatMap((racer): PausedWork[] => {
    const race = { maxFaults: 0, racer, runsLast: interleaveInstances(scenario, racer.spec) };
    const onSameInput = samples.flatMap(({ input, inputs: sampled }) => {
      if (!racer.isEndpoint) return { ...race, inputs: sampled };
      return input && isRequestTo(racer, input) && toRepeat(plan, input)
        ? { ...race, inputs: sampled, repeated: input }
        : [];
    });
    if (inputs.length < 2) return onSameInput;
    return [...onSameInput, { ...race, inputs: inputs.slice(0, 2), isSplit: true }];
  });
  return [...withoutFaults, ...retries, ...races];
}

function listNeeds({ maxFaults, repeated, racer }: PausedWork): Prerequisite[] {
  const needs: Prerequisite[] = [];
  if (maxFaults > 0) needs.push('faults');
  if (repeated) needs.push('duplicates');
  if (racer) needs.push('races');
  return needs;
}

function needsPauses({ base, workload: { scenario, branch } }: PlanContext, { assumesClock }: SubtestContext): boolean {
  if (assumesClock || hasTimers(scenario, branch)) return true;
  // A search stops the clock of SQL if it only fills columns that nothing reads.
  return sqlMayReadClock(scenario, branch) && prepareSetup(base).time.inSql;
}

async function searchWithPauses(plan: PlanContext, work: PausedWork, context: SubtestContext): Promise<SubtestOutcome> {
  const { workload } = plan;
  if (!needsPauses(plan, context)) return { kind: 'held', tested: texts.noClock };
  for (const milliseconds of listDurations(workload, work)) {
    const spec = toSpec(workload, work, milliseconds);
    const isSample = work.inputs.length < workload.inputs.length;
    const fallback = isSample && toSpec(workload, { ...work, inputs: workload.inputs }, milliseconds);
    const outcome = await performSearch(plan, { ...spec, ...(fallback && { fallback }) }, context);
    if (outcome.kind !== 'held') return outcome;
  }
  return { kind: 'held', tested: work.racer ? texts.withRaces : texts.tested };
}

/**
 * The longest pause outlasts every interval in the code, but a bug may need one to expire while a longer one does not.
 * And it leaves the minutes and seconds as they were, which a retry could put into a key.
 */
function listDurations({ scenario, branch }: Workload, { maxFaults }: PausedWork): number[] {
  const { pauseMilliseconds, unevenPauseMilliseconds, shorterPauses } = limits.conditions;
  const intervals = [...new Set(findSqlIntervals(scenario, branch))]
    .filter((interval) => interval > 0 && interval < pauseMilliseconds)
    .toSorted((one, other) => one - other);
  const between = intervals.slice(0, -1).map((interval) => interval + 1000);
  return [pauseMilliseconds, ...between.slice(0, shorterPauses), ...(maxFaults > 0 ? [unevenPauseMilliseconds] : [])];
}

function derive(workload: Workload, { inputs, repeated, racer, isSplit }: PausedWork): Derivation {
  const sent = repeated ? [...inputs, repeatOf(repeated)] : inputs;
  if (!racer) return { steps: toSteps(workload, sent) };
  const split = isSplit && planSplit(workload, racer).split;
  return { ...deriveRace(workload, racer, sent), ...(split && { split }) };
}

function toSpec(workload: Workload, work: PausedWork, milliseconds: number): SearchSpec {
  const { maxFaults, repeated, racer, runsLast } = work;
  const steps = toSteps(workload, work.inputs);
  const derivation = derive(workload, work);
  return {
    derivation: { ...derivation, steps: [...derivation.steps, pauseStep(milliseconds)] },
    situation: [
      ...(racer ? [describeRace(racer)] : []),
      ...(racer && derivation.split ? planSplit(workload, racer).situation : []),
      ...(repeated ? [describeRepeat(workload, repeated)] : []),
      describePause(milliseconds),
    ],
    controls: [{ derivation: { steps } }, ...listOrderControls(workload, steps, derivation.split)],
    maxFaults,
    runsLast,
  };
}

function describePause(milliseconds: number): LocalText {
  if (milliseconds === limits.conditions.pauseMilliseconds)
    return { en: 'There was a pause of 25 hours.', ru: 'Была пауза в 25 часов.' };
  const seconds = Math.round(milliseconds / 1000);
  return { en: `There was a pause of ${seconds} s.`, ru: `Была пауза в ${seconds} с.` };
}
