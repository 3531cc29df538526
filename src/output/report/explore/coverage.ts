// Says what a search without a violation covered, and what would test more.

import { exercisedNothing } from '../../../simulator/explore/coverage.js';
import type { Exploration } from '../../../simulator/explore/explore.js';
import { sqlMayReadClock } from '../../../simulator/scenario/clock-use.js';
import type { Wording } from '../../wording/wordings.js';
import { violatedInvariants } from './summary.js';

type Texts = Wording['exploration']['coverage'];

export function passCoverageTexts(exploration: Exploration, { exploration: { coverage: texts } }: Wording): string[] {
  const { ends, coverage, complete } = exploration;
  if (ends.length === 0 || violatedInvariants(exploration).length > 0) return [];
  const instances = coverage.programs.map(({ name, instances: count }) => `${name} ×${count}`);
  const gaps = describeGaps(exploration, texts);
  const suggestion = complete && !exercisedNothing(coverage) ? suggestOption(exploration, texts.options) : null;
  return [
    ...(instances.length > 0 ? [texts.instances(instances.join(', '))] : []),
    ...describeChecks(exploration, texts),
    ...(gaps.length > 0 ? [gaps.join(' ')] : []),
    ...(suggestion ? [texts.toTestMore(suggestion)] : []),
  ];
}

function describeChecks({ coverage, branch }: Exploration, texts: Texts): string[] {
  const exercised = coverage.invariants.filter(({ isExercised }) => isExercised);
  const groups = (['always', 'end', 'eventually'] as const).flatMap((time) => {
    const names = exercised.filter(({ when }) => when === time).map(({ name }) => name);
    return names.length === 0 ? [] : `${texts.times[time]}: ${names.join(', ')}`;
  });
  if (groups.length === 0) return [];
  const lacksKey = branch.customInvariants.some(({ when }) => !when);
  return [[texts.checked(groups.join('; ')), ...(lacksKey ? [texts.suggestAlways] : [])].join(' ')];
}

function describeGaps(exploration: Exploration, texts: Texts): string[] {
  const missesPendingWork = cannotSeePendingWork(exploration);
  const unexercised = exploration.coverage.invariants
    .filter(({ isDeclared, isExercised }) => isDeclared && !isExercised)
    .map(({ name }) => name)
    .filter((name) => name !== 'drained' || !missesPendingWork);
  return [
    ...(unexercised.length > 0 ? [texts.notExercised(unexercised.join(', '))] : []),
    ...(missesPendingWork ? [texts.noPendingWork] : []),
  ];
}

/** Whether a poller could leave a job unfinished without any invariant noticing. */
function cannotSeePendingWork({ coverage, scenario }: Exploration): boolean {
  if (coverage.invariants.some(({ name, when }) => when === 'eventually' && name !== 'drained')) return false;
  const hasSourceTable = (database: string | null) =>
    scenario.databases.some(
      ({ name, bindings }) => name === database && bindings?.some(({ role }) => role === 'source'),
    );
  return scenario.processes.some(({ program, database }) => program === 'poller' && !hasSourceTable(database));
}

/** Picks the change that is most likely to reveal a bug. */
function suggestOption(exploration: Exploration, options: Texts['options']): string | null {
  const { base, bound, branch, coverage, fired, time } = exploration;
  const programs = coverage.programs.filter(({ isScalable }) => isScalable);
  // An instance handles its requests one at a time.
  const scarceProgram = programs.find(({ instances, requests }) => instances < (requests ?? 2));
  if (scarceProgram) return options.processes(scarceProgram.instances + 1);
  if (time === null && sqlMayReadClock(base.scenario, branch)) return options.advance;
  if (bound.maxFaults === 0) return options.faults;
  const idleEndpoint = programs.find(({ requests }) => requests === 1);
  if (idleEndpoint) return options.request(idleEndpoint.name);
  const otherBranch = base.scenario.branches.find(({ name }) => name !== base.branch)?.name;
  if (otherBranch) return options.branch(otherBranch);
  return fired.length > 0 ? options.maxFaults(bound.maxFaults + 1) : null;
}
