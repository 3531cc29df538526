import { limits } from '../../base/limits.js';
import type { Exploration } from '../../explore/explore.js';
import type { Language } from '../../model/text.js';
import { stepText } from '../step-text.js';
import type { Wording } from '../wording/wordings.js';

/** Whether the result is as expected: correct variants keep the invariants, and wrong ones violate some. */
export type ExplorationVerdict = 'as-meant' | 'not-as-meant' | 'inconclusive';

export function verdictOf(exploration: Exploration): ExplorationVerdict {
  const { ends, expected: meant } = exploration;
  if (ends.length === 0) return 'inconclusive';
  const breaks = violatedIn(exploration).length > 0;
  return meant === null || breaks === (meant === 'breaks') ? 'as-meant' : 'not-as-meant';
}

/** The invariants that any schedule violates. For correct variants, ignores those that they do not guarantee. */
function violatedIn({ ends, expected: meant, notGuaranteed: beyond }: Exploration): string[] {
  const all = [...new Set(ends.flatMap(({ violated }) => violated))];
  return meant === 'holds' ? all.filter((name) => !beyond.some((each) => each === name)) : all;
}

/** Describes the result. Also mentions an incomplete search, because the statistics are printed far below. */
export function verdictText(exploration: Exploration, { exploration: wording }: Wording): string {
  const { ends, complete, expected: meant, notGuaranteed: beyond } = exploration;
  if (ends.length === 0) return wording.nothingExplored;
  const violated = violatedIn(exploration).join(', ');
  const { outcome } = wording;
  if (violated !== '') {
    const result = meant === null ? outcome.actorsBreak : meant === 'holds' ? outcome.breaks : outcome.breaksAsMeant;
    return `${result} ${outcome.violated(violated)}`;
  }
  if (ends.some((end) => end.violated.length > 0)) {
    return [outcome.holdsBut(beyond.join(', ')), ...(complete ? [] : [outcome.incomplete])].join(' ');
  }
  if (!complete) return `${meant === 'breaks' ? outcome.notBrokenYet : outcome.holdsSoFar} ${outcome.incomplete}`;
  return meant === null ? outcome.actorsHold : meant === 'holds' ? outcome.holds : outcome.holdsThoughWrong;
}

/** Adds thousands separators, regardless of the machine's locale. */
export function grouped(number: bigint | number, language: Language): string {
  return String(number).replaceAll(/\B(?=(?:\d{3})+$)/g, language === 'en' ? ',' : '\u00a0');
}

/** `scenario · branch · variant`, without the parts that do not apply. */
export function headingOf({ world, branch }: Exploration, name: string, language: Language): string {
  const { id } = world.scenario;
  const parts = [id, branch.title?.[language] ?? branch.name, name === id ? null : name];
  return parts.filter((part) => part !== null).join(' · ');
}

/** Describes the bound of the search and how much of it was covered. */
export function coverage(exploration: Exploration, wording: Wording, language: Language): string[] {
  const {
    bound,
    complete,
    isFull,
    schedules,
    states,
    played,
    queries: questions,
    refused,
    omittedSteps: leftOut,
    fired,
    scenario,
  } = exploration;
  const texts = wording.exploration;
  const [all, through, really, asked] = [schedules, states, played, questions].map((each) => grouped(each, language));
  const counts = [all ?? '', through ?? '', really ?? '', asked ?? ''] as const;
  const crashes = bound.crashes < bound.maxFaults ? bound.crashes : null;
  // The explorer injects faults only into processes. Actors follow their script.
  const hasFaults = bound.maxFaults > 0 && bound.faults.length > 0 && scenario.processes.length > 0;
  const idle = bound.faults.filter((kind) => !fired.includes(kind));
  return [
    hasFaults ? texts.bound(bound.maxFaults, bound.faults.join(', '), crashes) : texts.noFaults,
    complete ? texts.complete(...counts) : texts.incomplete(...counts),
    ...(isFull ? [texts.full(grouped(limits.explore.states, language))] : []),
    ...(complete && hasFaults && idle.length > 0 ? [texts.neverStruck(idle.join(', '))] : []),
    ...(refused.size > 0
      ? [
          texts.refused(
            [...refused.values()].reduce((sum, each) => sum + each, 0),
            [...refused.keys()],
          ),
        ]
      : []),
    ...(exploration.endless > 0 ? [texts.endless(exploration.endless)] : []),
    ...(leftOut.length > 0 ? [texts.leftOut(leftOut.map((step) => stepText(step, scenario.events)).join('; '))] : []),
  ];
}
