import { limits } from '../../base/limits.js';
import type { Exploration } from '../../explore/explore.js';
import type { Language } from '../../model/text.js';
import { stepText } from '../step-text.js';
import type { Wording } from '../wording/wordings.js';

/** How an exploration came out: whether what was found is what the variants are there for. */
export type ExplorationVerdict = 'as-meant' | 'not-as-meant' | 'inconclusive';

export function verdictOf(exploration: Exploration): ExplorationVerdict {
  const { ends, expected: meant } = exploration;
  if (ends.length === 0) return 'inconclusive';
  const breaks = violatedIn(exploration).length > 0;
  return meant === null || breaks === (meant === 'breaks') ? 'as-meant' : 'not-as-meant';
}

/** What some end violates; of correct variants only what they could keep. */
function violatedIn({ ends, expected: meant, notGuaranteed: beyond }: Exploration): string[] {
  const all = [...new Set(ends.flatMap(({ violated }) => violated))];
  return meant === 'holds' ? all.filter((name) => !beyond.some((each) => each === name)) : all;
}

/** The result in sentences. It stands far above the statistics, so it says itself when the search is incomplete. */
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

/** A number with its thousands apart, the same on every machine. */
export function grouped(number: bigint | number, language: Language): string {
  return String(number).replaceAll(/\B(?=(?:\d{3})+$)/g, language === 'en' ? ',' : '\u00a0');
}

/** The scenario, its branch, and who was explored, where that is more than the scenario itself. */
export function headingOf({ world, branch }: Exploration, name: string, language: Language): string {
  const { id } = world.scenario;
  const parts = [id, branch.title?.[language] ?? branch.name, name === id ? null : name];
  return parts.filter((part) => part !== null).join(' · ');
}

/** What was explored, and how much of it. */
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
  // Only programs meet faults; what an actor does is written out.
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
