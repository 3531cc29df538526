import { assertDefined } from '../../../common/base/assert.ts';
import { isCrash, isDelay } from '../../../common/model/fault.ts';
import type { Condition } from '../../../common/model/survives.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { findTestedConditions } from '../../../explore/conditions/tested-conditions.ts';
import { feedbackWordings } from '../../../explore/messages/feedback-wordings.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import { listUntaughtConditions } from '../../../simulator/catalog/taught-conditions.ts';
import type { FoldedGoal } from '../../../simulator/json-trace/page-challenge.ts';
import { describeInputs } from '../../../simulator/report/listing/generated-inputs.ts';
import { localText } from '../../../simulator/report/picture/local-text.ts';
import type { FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import { conditionNames, conditionTexts as texts } from '../../messages/challenge-conditions.ts';

/** The author's goal and, for a fix challenge, the list of its faults and of all conditions that apply. */
export function describeGoal(scenario: Scenario): LocalText {
  return foldConditions(scenario, []).goal;
}

/** Folds the conditions that the current course's path has not taught yet. `target` is the id that was opened. */
export function describeFoldedGoal(scenario: Scenario, target: string): FoldedGoal {
  return foldConditions(scenario, listUntaughtConditions(currentCourse(), target));
}

function foldConditions(scenario: Scenario, untaught: readonly Condition[]): FoldedGoal {
  const challenge = assertDefined(scenario.challenge, 'challenge');
  if (challenge.kind !== 'fix') return { goal: challenge.goal, folded: null };
  const listed = challenge.maxFaults > 0 && challenge.faults.length > 0 ? [describeFaults(challenge)] : [];
  const folded: LocalText[] = [];
  for (const [condition, text] of scenario.survives ? describeConditions(scenario, challenge) : []) {
    const items = untaught.includes(condition) ? folded : listed;
    items.push(localText(({ language }) => `${conditionNames[condition][language]}: ${text[language]}`));
  }
  // The inputs are the longest item, and count as one condition.
  const foldedCount = folded.length + Number(challenge.inputs !== null);
  if (challenge.inputs) (folded.length > 0 ? folded : listed).push(...describeInputs(challenge.inputs));
  const goalWithList = localText(({ language }) => {
    const list = listed.map((item) => `- ${item[language]}`);
    return [challenge.goal[language].trimEnd(), texts.heading[language], ...list].join('\n');
  });
  return {
    goal: listed.length > 0 ? goalWithList : challenge.goal,
    folded: folded.length > 0 ? { line: texts.folded(foldedCount), items: folded } : null,
  };
}

function describeFaults({ faults, maxFaults }: FixChallenge): LocalText {
  const hasBothCrashes = faults.filter(isCrash).length > 1;
  return localText(({ language }) => {
    const { faultNames } = feedbackWordings[language].win;
    const names = faults.flatMap((kind) => {
      if (isDelay(kind)) return [];
      return faultNames[hasBothCrashes && isCrash(kind) ? 'crash' : kind];
    });
    const list = new Intl.ListFormat(language, { type: 'disjunction' }).format(new Set(names));
    return texts.faults[language](list, maxFaults);
  });
}

function describeConditions(scenario: Scenario, challenge: FixChallenge): [Condition, LocalText][] {
  const { conditions, racers, repeatedInputs } = findTestedConditions(scenario, challenge);
  const targets = new Set(challenge.outages.map((target) => ('table' in target ? target.table : 'Kafka')));
  const duplicates = { records: texts.repeatedRecord, requests: texts.repeatedRequest, both: texts.repeatedInput };
  const descriptions: Record<Condition, LocalText> = {
    duplicates: duplicates[repeatedInputs],
    races: texts.races(racers.join(', ')),
    pauses: texts.pauses,
    outages: targets.size > 0 ? texts.outagesOf([...targets].join(', ')) : texts.outages,
    replay: texts.replay,
    backlog: texts.backlog,
  };
  return conditions.map((condition) => [condition, descriptions[condition]]);
}
