import { limits } from '../../base/limits.js';
import type { Exploration } from '../../explore/explore.js';
import type { Language } from '../../model/text.js';
import { stepText } from '../show/step-text.js';
import type { Wording } from '../wording/wordings.js';

/** Whether the result is as expected: correct variants keep the invariants, and wrong ones violate some. */
export type ExplorationVerdict = 'as-expected' | 'not-as-expected' | 'inconclusive';

export function verdictOf(exploration: Exploration): ExplorationVerdict {
  const { ends, expected } = exploration;
  if (ends.length === 0) return 'inconclusive';
  const breaks = violatedInvariants(exploration).length > 0;
  return expected === null || breaks === (expected === 'breaks') ? 'as-expected' : 'not-as-expected';
}

/** The invariants violated in at least one schedule. For a correct variant, only the guaranteed ones count. */
function violatedInvariants({ ends, expected, notGuaranteed }: Exploration): string[] {
  const all = [...new Set(ends.flatMap(({ violated }) => violated))];
  return expected === 'holds' ? all.filter((name) => !notGuaranteed.some((each) => each === name)) : all;
}

/** Describes the result. If the invariants hold so far, warns of an incomplete search: the statistics are far below. */
export function verdictText(exploration: Exploration, { exploration: wording }: Wording): string {
  const { ends, complete, expected, notGuaranteed } = exploration;
  if (ends.length === 0) return wording.nothingExplored;
  const violated = violatedInvariants(exploration).join(', ');
  const { outcome } = wording;
  if (violated !== '') {
    const result =
      expected === null ? outcome.actorsBreak : expected === 'holds' ? outcome.breaks : outcome.breaksAsExpected;
    return `${result} ${outcome.violated(violated)}`;
  }
  if (ends.some((end) => end.violated.length > 0)) {
    return [outcome.holdsBut(notGuaranteed.join(', ')), ...(complete ? [] : [outcome.incomplete])].join(' ');
  }
  if (!complete) return `${expected === 'breaks' ? outcome.notBrokenYet : outcome.holdsSoFar} ${outcome.incomplete}`;
  return expected === null ? outcome.actorsHold : expected === 'holds' ? outcome.holds : outcome.holdsThoughWrong;
}

/** Adds thousands separators, regardless of the machine's locale. */
export function formatCount(number: bigint | number, language: Language): string {
  return String(number).replaceAll(/\B(?=(?:\d{3})+$)/g, language === 'en' ? ',' : '\u00a0');
}

/** `scenario · branch · variant`, without the parts that do not apply. */
export function headingOf({ base, branch }: Exploration, name: string, language: Language): string {
  const { id } = base.scenario;
  const parts = [id, branch.title?.[language] ?? branch.name, name === id ? null : name];
  return parts.filter((part) => part !== null).join(' · ');
}

/** Describes the bound of the search and how much of it was covered. */
export function coverageTexts(exploration: Exploration, wording: Wording, language: Language): string[] {
  const { bound, complete, hitStateLimit, schedules, states, played, queries, refused, omittedSteps, fired, scenario } =
    exploration;
  const texts = wording.exploration;
  const format = (count: bigint | number) => formatCount(count, language);
  const counts = [format(schedules), format(states), format(played), format(queries)] as const;
  const crashes = bound.crashes < bound.maxFaults ? bound.crashes : null;
  // The explorer injects faults only into processes. Actors follow their script.
  const hasFaults = bound.maxFaults > 0 && bound.faults.length > 0 && scenario.processes.length > 0;
  const unfired = bound.faults.filter((kind) => !fired.includes(kind));
  return [
    hasFaults ? texts.bound(bound.maxFaults, bound.faults.join(', '), crashes) : texts.noFaults,
    complete ? texts.complete(...counts) : texts.incomplete(...counts),
    ...(hitStateLimit ? [texts.stateLimitReached(formatCount(limits.explore.states, language))] : []),
    ...(complete && hasFaults && unfired.length > 0 ? [texts.inapplicableFaults(unfired.join(', '))] : []),
    ...(refused.size > 0
      ? [
          texts.refused(
            [...refused.values()].reduce((sum, each) => sum + each, 0),
            [...refused.keys()],
          ),
        ]
      : []),
    ...(exploration.endless > 0 ? [texts.endless(exploration.endless)] : []),
    ...(omittedSteps.length > 0
      ? [texts.skippedSteps(omittedSteps.map((step) => stepText(step, scenario.events)).join('; '))]
      : []),
  ];
}
