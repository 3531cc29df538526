// Says what a search without a violation covered, and what would test more.

import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { sqlMayReadClock } from '../../simulator/scenario/clock-use.ts';
import { exercisedNothing } from '../coverage.ts';
import type { Exploration } from '../exploration.ts';
import type { ExploreWording } from '../messages/explore-wordings.ts';
import type { UntestedLine } from '../untested-lines.ts';
import { violatedInvariants } from '../violations.ts';
import { type CheckedExploration, hasHeld, listFailures, listOpenConditions, listUnrequested } from './checked.ts';
import { findDepthLimit } from './depth.ts';
import { moduleAssumptionTexts } from './module-assumptions.ts';
import { hasUncaughtError } from './uncaught.ts';

type Texts = ExploreWording['exploration']['coverage'];

/** The lines that a pass did not test. A failed search may have stopped before them. */
export function listUntestedLines(exploration: Exploration): readonly UntestedLine[] {
  if (!isPass(exploration)) return [];
  return exploration.coverage.untestedLines.flatMap((line) => {
    const { reasonWithConditions: reason = line.reason } = line;
    return reason ? { ...line, reason } : [];
  });
}

function isPass(exploration: CheckedExploration): boolean {
  return exploration.ends.length > 0 && violatedInvariants(exploration).length + listFailures(exploration).length === 0;
}

/** One sentence for each reason why lines of this severity were not tested. */
export function untestedTexts(
  exploration: Exploration,
  severity: UntestedLine['severity'],
  { exploration: { untested: texts } }: ExploreWording,
): string[] {
  const lines = listUntestedLines(exploration).filter((line) => line.severity === severity);
  return [...new Set(lines.map(({ reason }) => reason))].map((reason) => {
    const names = lines.filter((line) => line.reason === reason).map(({ line, label }) => texts.line(line, label));
    return escapeControlChars(`${texts[severity]} ${texts.sentences[reason](names.join(', '))}`);
  });
}

export function passCoverageTexts(exploration: CheckedExploration, wording: ExploreWording): string[] {
  const texts = wording.exploration.coverage;
  const { coverage, complete } = exploration;
  if (!isPass(exploration)) return [];
  const instances = coverage.programs.map(({ name, instances: count }) => `${name} ×${count}`);
  const gaps = describeGaps(exploration, texts);
  const hasResult = !exercisedNothing(coverage) && !coverage.ranNoWrite;
  const isExhaustive = complete && findDepthLimit(exploration) === undefined;
  const coversAllConditions = isExhaustive && listOpenConditions(exploration).length === 0;
  const suggestion =
    hasResult && (coversAllConditions ? suggestOption : suggestRacesWithFaults)(exploration, texts.options);
  return [
    ...untestedTexts(exploration, 'note', wording),
    ...(instances.length > 0 && !hasHeld(exploration, 'races') ? [texts.instances(instances.join(', '))] : []),
    ...describeChecks(exploration, texts),
    ...(gaps.length > 0 ? [gaps.join(' ')] : []),
    ...(suggestion ? [texts.toTestMore(suggestion)] : []),
    ...(suggestsThorough(exploration)
      ? [wording.exploration.conditions.unrequested(listUnrequested(exploration).join(', '))]
      : []),
  ];
}

export function passAssumptionTexts(exploration: CheckedExploration, language: Language): string[] {
  return isPass(exploration) ? moduleAssumptionTexts(exploration, language) : [];
}

/** Whether this is a pass that left out some conditions. */
export function suggestsThorough(exploration: CheckedExploration): boolean {
  const { coverage } = exploration;
  const hasResult = !exercisedNothing(coverage) && !coverage.ranNoWrite && !hasUncaughtError(exploration);
  return isPass(exploration) && hasResult && listUnrequested(exploration).length > 0;
}

function describeChecks({ coverage, branch }: Exploration, texts: Texts): string[] {
  const exercised = coverage.invariants.filter(({ isExercised }) => isExercised);
  const groups = (['always', 'end', 'eventually'] as const).flatMap((time) => {
    const names = exercised.filter(({ when }) => when === time).map(({ name }) => name);
    return names.length === 0 ? [] : `${texts.times[time]}: ${names.join(', ')}`;
  });
  if (groups.length === 0) return [];
  const hasInvariantWithoutWhen = branch.customInvariants.some(({ when }) => !when);
  return [[texts.checked(groups.join('; ')), ...(hasInvariantWithoutWhen ? [texts.suggestAlways] : [])].join(' ')];
}

function describeGaps(exploration: Exploration, texts: Texts): string[] {
  const missesPendingWork = cannotSeePendingWork(exploration);
  const unexercised = exploration.coverage.invariants
    .filter(({ isDeclared, isExercised, undecided }) => isDeclared && !isExercised && !undecided)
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

/** The condition `races` combines a fault with only one deviation, and the ordinary search has one instance. */
function suggestRacesWithFaults(exploration: CheckedExploration, options: Texts['options']): string | null {
  const hasOneInstance = exploration.coverage.programs.some(
    ({ isScalable, instances }) => isScalable && instances === 1,
  );
  const wereTestedSeparately = hasOneInstance && hasHeld(exploration, 'races') && exploration.bound.maxFaults > 0;
  return wereTestedSeparately ? options.racesWithFaults : null;
}

/** Picks the change that is most likely to reveal a bug. */
function suggestOption(exploration: CheckedExploration, options: Texts['options']): string | null {
  const { base, bound, branch, coverage, fired, time } = exploration;
  const programs = coverage.programs.filter(({ isScalable }) => isScalable);
  const mayNeedTime = time === null && !hasHeld(exploration, 'pauses') && sqlMayReadClock(base.scenario, branch);
  if (mayNeedTime && listUntestedLines(exploration).some(({ severity }) => severity === 'warning'))
    return options.advance;
  // An instance handles its requests one at a time.
  const programWithTooFewInstances = programs.find(({ instances, requests }) => instances < (requests ?? 2));
  if (programWithTooFewInstances?.instances === 1 && hasHeld(exploration, 'races'))
    return bound.maxFaults === 0 ? options.faults : options.racesWithFaults;
  if (programWithTooFewInstances) return options.processes(programWithTooFewInstances.instances + 1);
  if (mayNeedTime) return options.advance;
  if (bound.maxFaults === 0) return options.faults;
  const idleEndpoint = programs.find(({ requests }) => requests === 1);
  if (idleEndpoint) return options.request(idleEndpoint.name);
  const otherBranch = base.scenario.branches.find(({ name }) => name !== base.branch)?.name;
  if (otherBranch) return options.branch(otherBranch);
  return fired.length > 0 ? options.maxFaults(bound.maxFaults + 1) : null;
}
