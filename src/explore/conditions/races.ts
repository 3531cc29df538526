// Each program in turn gets a second instance. The exhaustive searches inject no faults, which keeps them small.
// The consumer of an entry also goes through a rebalance, with a single instance.

import { REBALANCE } from '../../common/model/fault.ts';
import { declaredName } from '../../common/model/instance-name.ts';
import { isEntryConsumer } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { describeRepeat } from './duplicates.ts';
import { hasScriptedReader } from './gaps.ts';
import { identify, inventCopy } from './identity.ts';
import { type Input, repeatOf, toSteps, type Workload } from './inputs.ts';
import { secondIsCopy } from './pairs.ts';
import { listOrderControls, listReadTopics, planSplit, planSpread } from './partition-split.ts';
import { addFault } from './race-faults.ts';
import { deriveRace, describeRace, isRequestTo, listRacers, type Racer } from './racers.ts';
import { planRestartRaces } from './runs/restart-race.ts';
import { listSamples, noteInputLimit, selectInputs } from './samples.ts';
import { createSearchSubtest, type SearchSpec } from './search-subtest.ts';
import type { ConditionPlan, PlanContext, Subtest } from './subtest.ts';
import { interleaveWithNeighbors } from './turn-order.ts';

const texts = {
  noRacer: { en: 'Every program runs as one instance.', ru: 'Каждая программа работает в одном инстансе.' },
  singletons: (names: string) => ({ en: `Only one instance: ${names}.`, ru: `Только один инстанс: ${names}.` }),
  tested: (names: string) => ({
    en: `two instances of ${names}`,
    ru: `по два инстанса ${names}`,
  }),
  testedRebalance: (name: string) => ({ en: `a rebalance of ${name}`, ru: `ребалансировка ${name}` }),
  rebalance: (name: string) => ({
    en: `${name} lost its partitions in a rebalance, before it had committed its work.`,
    ru: `${name} потерял партиции при ребалансировке, не успев закоммитить свою работу.`,
  }),
  sameRecords: {
    en: 'Both read the same partition, as they can during a rebalance.',
    ru: 'Оба читали одну партицию: так бывает при ребалансировке.',
  },
  needsSecondInput: (name: string) => ({
    en: `${name} has only one input, and a copy of it fails even without a race. Add a second input.`,
    ru: `У ${name} только один запрос или запись, а копия приводит к нарушению и без гонки. Добавьте второй запрос или запись.`,
  }),
  repeatFails: (name: string) => ({
    en: `The same request to ${name} did not race, because a repeat fails even without a race.`,
    ru: `Гонка одинаковых запросов к ${name} не проверена: повтор приводит к нарушению и без гонки.`,
  }),
};

interface RaceSearch extends Partial<Pick<Subtest, 'needs' | 'isExtra' | 'plainRaceOf'>> {
  readonly id: string;
  readonly spec: SearchSpec;
}

export function planRaces(plan: PlanContext): ConditionPlan {
  const { workload } = plan;
  const racers = listRacers(plan);
  const spreadSubtests = planSpread(plan);
  if (racers.length === 0 && spreadSubtests.length === 0) return { kind: 'not-applicable', why: texts.noRacer };
  const tested = texts.tested(racers.map(({ name }) => name).join(', '));
  // Different inputs come first: their race needs neither a rebalance nor a repeat, so it is the better example.
  const subtests = racers.flatMap((racer) =>
    [...planDifferentInputs(workload, racer), ...planSameInput(plan, racer), ...planRebalance(workload, racer)].map(
      ({ id, spec, ...details }) =>
        createSearchSubtest(plan, { id: `${racer.name} ${id}`, tested, needs: [], ...details }, spec),
    ),
  );
  const withFaults = plan.overrides.isLenient ? [] : racers.flatMap((racer) => planRacesWithFault(plan, racer));
  const singletons = workload.scenario.processes
    .filter(({ name }) => !racers.some(({ instances }) => instances.includes(name)))
    .map(declaredName);
  const notes = [
    ...(singletons.length > 0 ? [texts.singletons(singletons.join(', '))] : []),
    ...racers.flatMap((racer) => planSplit(workload, racer).notes),
    ...noteInputLimit(workload),
  ];
  return {
    kind: 'subtests',
    subtests: [...subtests, ...withFaults, ...spreadSubtests, ...planRestartRaces(plan, racers)],
    notes,
  };
}

function toRace(workload: Workload, racer: Racer, inputs: readonly Input[], ...situation: LocalText[]): SearchSpec {
  return {
    derivation: deriveRace(workload, racer, inputs),
    situation: [describeRace(racer), ...situation],
    controls: [{ derivation: { steps: toSteps(workload, inputs) } }],
    maxFaults: 0,
    runsLast: interleaveWithNeighbors(workload.scenario, racer.spec),
  };
}

/** Each kind of input races with itself. Without a fault, two different inputs race as well. */
function planRacesWithFault(plan: PlanContext, racer: Racer): Subtest[] {
  const { workload } = plan;
  const samples = listSamples(workload);
  const toSampleRace = (inputs: readonly Input[], index: number): RaceSearch => {
    const situation = racer.spec.consumer && !hasOwnPartitions(workload, racer) ? [texts.sameRecords] : [];
    const fallback = toRace(workload, racer, workload.inputs, ...situation);
    const hasOtherInputs = inputs.length < workload.inputs.length;
    return {
      id: `same ${index}`,
      spec: { ...toRace(workload, racer, inputs, ...situation), ...(hasOtherInputs && { fallback }) },
    };
  };
  // A poller may find its work in the initial rows.
  const inputLists = samples.length > 0 ? samples.map(({ inputs }) => inputs) : [[]];
  const races = racer.isEndpoint ? planSameInput(plan, racer) : inputLists.map(toSampleRace);
  const distinctRaces = new Map(races.map((race) => [JSON.stringify(race.spec.derivation), race]));
  return [...distinctRaces.values()].map(({ id, needs = [], spec }) =>
    addFault(plan, { id: `${racer.name} ${id}`, needs }, spec),
  );
}

function planRebalance(workload: Workload, { name, spec }: Racer): RaceSearch[] {
  if (!isEntryConsumer(spec)) return [];
  const derivation = { steps: toSteps(workload, workload.inputs) };
  const search: SearchSpec = {
    derivation,
    situation: [texts.rebalance(name)],
    testedWithFault: texts.testedRebalance(name),
    controls: [{ derivation }],
    faults: [REBALANCE],
    maxFaults: 1,
    runsLast: interleaveWithNeighbors(workload.scenario, spec),
  };
  return [{ id: 'rebalance', spec: search }];
}

/** Two pollers choose their rows themselves, so one search covers the same and different inputs. */
function planSameInput({ workload, conditions }: PlanContext, racer: Racer): RaceSearch[] {
  const { inputs } = workload;
  if (racer.spec.consumer) {
    const situation = hasOwnPartitions(workload, racer) ? [] : [texts.sameRecords];
    const smaller = inputs.length > 1 && toRace(workload, racer, inputs.slice(0, 1), ...situation);
    const spec = { ...toRace(workload, racer, inputs, ...situation), ...(smaller && { smaller }) };
    return [{ id: 'same', spec, plainRaceOf: racer.name }];
  }
  if (!racer.isEndpoint || hasScriptedReader(workload)) return [];
  const samples = listSamples(workload).filter(({ input }) => isRequestTo(racer, input));
  return samples.map(({ input, inputs: sampled }, index) => {
    const mustSurviveRepeat = conditions.includes('duplicates') && identify(workload, input) !== null;
    const toSpec = (sent: readonly Input[]): SearchSpec => {
      const withRepeat = sent.toSpliced(sent.indexOf(input) + 1, 0, repeatOf(input));
      const control = mustSurviveRepeat
        ? { derivation: { steps: toSteps(workload, sent) } }
        : { derivation: { steps: toSteps(workload, withRepeat) }, explain: () => texts.repeatFails(racer.name) };
      return { ...toRace(workload, racer, withRepeat, describeRepeat(workload, input)), controls: [control] };
    };
    const spec = { ...toSpec(sampled), fallback: toSpec(inputs) };
    return { id: `same ${index}`, spec, needs: ['duplicates'], isExtra: !mustSurviveRepeat };
  });
}

/** Whether the scenario itself declares the instances, each with different partitions. */
function hasOwnPartitions({ scenario }: Workload, { instances }: Racer): boolean {
  const assignments = instances.map(
    (name) => scenario.processes.find((spec) => spec.name === name)?.consumer?.partitions,
  );
  return assignments.every(Boolean) && new Set(assignments.flat()).size === assignments.flat().length;
}

function planDifferentInputs(workload: Workload, racer: Racer): RaceSearch[] {
  const { inputs } = workload;
  const { split, situation } = planSplit(workload, racer);
  if (racer.spec.consumer && !split) return [];
  const toSpec = (sent: readonly Input[], failedCopy?: LocalText): SearchSpec => {
    const race = toRace(workload, racer, sent, ...situation, ...(failedCopy ? [secondIsCopy] : []));
    const steps = toSteps(workload, sent);
    const inOrder = { derivation: { steps }, ...(failedCopy && { explain: () => failedCopy }) };
    if (!split) return { ...race, controls: [inOrder] };
    const reordered = listOrderControls(workload, steps, split);
    return { ...race, derivation: { ...race.derivation, split }, controls: [inOrder, ...reordered] };
  };
  const ownInputs = listOwnInputs(workload, racer);
  const [onlyInput] = ownInputs.length === 1 && !hasScriptedReader(workload) ? ownInputs : [];
  const isPoller = racer.spec.program === 'poller';
  const searches: RaceSearch[] = [
    { id: 'different', spec: toSpec(inputs), isExtra: split !== null, ...(isPoller && { plainRaceOf: racer.name }) },
  ];
  if (onlyInput) {
    const sent = [...inputs, inventCopy(workload, onlyInput, 1)];
    searches.push({ id: 'copy', spec: toSpec(sent, texts.needsSecondInput(racer.name)), isExtra: true });
  }
  if (!racer.isEndpoint && !split) return searches;
  // The instances take turns, so an input meets only its neighbors unless those between them are left out.
  for (const [index, first] of ownInputs.entries()) {
    for (const [distance, second] of ownInputs.slice(index + 2).entries()) {
      const sent = [...inputs.slice(0, inputs.indexOf(first) + 1), second];
      searches.push({ id: `pair ${index} ${distance}`, spec: { ...toSpec(sent), fallback: null } });
    }
  }
  return searches;
}

/** The inputs that go straight to the program, or else those that reach it through other programs. */
function listOwnInputs(workload: Workload, racer: Racer): Input[] {
  const topics = listReadTopics(workload, racer).map(({ name }) => name);
  const inputs = selectInputs(workload);
  const direct = inputs.filter((input) =>
    'record' in input ? topics.includes(input.record.topic) : isRequestTo(racer, input),
  );
  return direct.length > 0 || racer.isEndpoint ? direct : inputs;
}
