import { present } from '../../../common/base/assert.js';
import { CONDITIONS, type Condition } from '../../../common/model/survives.js';
import type { Language, LocalText } from '../../../common/model/text.js';
import { listTestedProcesses } from '../../../simulator/course/catalog-entry.js';
import { listTrialBases, planChallengeBranch } from '../../../simulator/explore/conditions/challenge-plan.js';
import { identify } from '../../../simulator/explore/conditions/identity.js';
import { readWorkload } from '../../../simulator/explore/conditions/inputs.js';
import type { FixChallenge } from '../../../simulator/scenario/challenge.js';
import type { BaseScenario } from '../../../simulator/scenario/generate/scenario-yaml.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import { conditionNames, conditionTexts as texts } from '../../wording/challenge-conditions.js';

/** The author's goal and, with `survives`, the list of the conditions that apply. */
export function describeGoal(scenario: Scenario): LocalText {
  const challenge = present(scenario.challenge, 'challenge');
  const items = challenge.kind === 'mend' && scenario.survives ? describeConditions(scenario, challenge) : [];
  if (items.length === 0) return challenge.goal;
  const toText = (language: Language) =>
    [
      challenge.goal[language].trimEnd(),
      texts.heading[language],
      ...items.map(([condition, text]) => `- ${conditionNames[condition][language]}: ${text[language]}`),
    ].join('\n');
  return { en: toText('en'), ru: toText('ru') };
}

function describeConditions(scenario: Scenario, challenge: FixChallenge): [Condition, LocalText][] {
  // Only a trial that runs needs the YAML.
  const bases = listTrialBases('', scenario, challenge);
  const planned = bases
    .flatMap((base) => [...planChallengeBranch(base, challenge)])
    .flatMap(([condition, { kind }]) => (kind === 'trials' ? condition : []));
  // The author's own branches and searches also test duplicates and races.
  if (sendsDuplicate(scenario)) planned.push('duplicates');
  const racers = listTestedProcesses(scenario).flatMap(({ name, instances }) => (instances > 1 ? name : []));
  const targets = new Set(challenge.outages.map((target) => ('table' in target ? target.table : 'Kafka')));
  const descriptions: Record<Condition, LocalText> = {
    duplicates: describeDuplicates(bases),
    races: texts.races(racers.join(', ')),
    pauses: texts.pauses,
    outages: targets.size > 0 ? texts.outagesOf([...targets].join(', ')) : texts.outages,
    replay: texts.replay,
    backlog: texts.backlog,
  };
  const applies = (condition: Condition) => (condition === 'races' ? racers.length > 0 : planned.includes(condition));
  return CONDITIONS.filter(applies).map((condition) => [condition, descriptions[condition]]);
}

function sendsDuplicate(scenario: Scenario): boolean {
  return scenario.branches.some(({ name }) => {
    const workload = readWorkload({ source: '', scenario, branch: name, variant: null, processes: 1 });
    const ids = workload.inputs.flatMap((input) => identify(workload, input) ?? []);
    return new Set(ids).size < ids.length;
  });
}

function describeDuplicates(bases: readonly BaseScenario[]): LocalText {
  const inputs = bases.flatMap((base) => readWorkload(base).inputs);
  if (inputs.every((input) => 'record' in input)) return texts.repeatedRecord;
  return inputs.every((input) => 'request' in input) ? texts.repeatedRequest : texts.repeatedInput;
}
