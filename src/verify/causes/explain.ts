import { matchRule } from '../../common/model/cause-rules.ts';
import type { CauseName } from '../../common/model/causes.ts';
import { causeLessons } from '../../common/model/causes.ts';
import type { BaselineSummary, ScheduleResult } from '../model/result.ts';
import type { SideEffect } from '../model/schedule.ts';
import type { Service } from '../service-file/service.ts';
import { scheduleSeverity } from '../verdict/severity.ts';
import { type BugName, bugScopes, type Cause } from './cause.ts';
import { CauseContext, type Details, type Fact } from './cause-context.ts';
import { causes } from './causes.ts';
import { type FactName, facts } from './facts/facts.ts';

export interface ShownFact extends Details {
  readonly fact: FactName;
}

/** A cause, with the facts that show it. */
export interface Explanation {
  readonly cause: CauseName;
  readonly facts: readonly ShownFact[];
  readonly lesson: string;
  readonly bug: BugName | undefined;
  readonly resembles: readonly BugName[];
}

export const scopeOf = (explanation: Explanation | null) => explanation?.bug && bugScopes[explanation.bug];

/** Returns the cause that the schedule's timeline shows, or null if it shows none or several. */
export function explain(result: ScheduleResult, summary: BaselineSummary, service: Service): Explanation | null {
  const [explanation = null, other] = listFittingCauses(result, summary, service);
  return other ? null : explanation;
}

/** If a cause of the whole service fits, the others are only its consequences, and are left out. */
export function listFittingCauses(result: ScheduleResult, summary: BaselineSummary, service: Service): Explanation[] {
  if (scheduleSeverity(result) === 'passed') return [];
  const context = new CauseContext(result, summary, service);
  const shownByName = new Map<FactName, ShownFact | null>();
  const check = (fact: FactName): ShownFact | null => {
    if (!shownByName.has(fact)) {
      const details = (facts[fact] as Fact)(context);
      shownByName.set(fact, details ? { fact, ...(details !== true && details) } : null);
    }
    return shownByName.get(fact) ?? null;
  };
  const explanations = (Object.keys(causes) as CauseName[]).flatMap((cause) => {
    const rule: Cause = causes[cause];
    const { bug, resembles = [] } = rule;
    const shownFacts = matchRule(rule, check);
    return shownFacts ? { cause, facts: shownFacts, lesson: causeLessons[cause], bug, resembles } : [];
  });
  const general = explanations.filter((explanation) => scopeOf(explanation) === 'service');
  return general.length > 0 ? general : explanations;
}

/** Returns a call or an event that went out, although the COMMIT that follows it in the baseline never took effect. */
export function findUncommittedSend(
  result: ScheduleResult,
  summary: BaselineSummary,
  service: Service,
): SideEffect | null {
  const context = new CauseContext(result, summary, service);
  const sent =
    context.role !== 'relay' && facts.isWrite(context) && facts.neverApplied(context) && facts.sentFirst(context);
  return sent && !facts.committedPart(context) ? sent.effect : null;
}
