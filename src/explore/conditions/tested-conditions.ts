// Finds out which conditions a fix challenge really tests, so that its goal promises no others.

import { CONDITIONS, type Condition } from '../../common/model/survives.ts';
import { listTestedProcesses } from '../../simulator/catalog/catalog-entry.ts';
import type { FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { listSubtestBases, planChallengeBranch } from './challenge-plan.ts';
import { identify } from './identity.ts';
import { readWorkload } from './inputs.ts';

export interface TestedConditions {
  readonly conditions: readonly Condition[];
  /** The processes that run as several instances. */
  readonly racers: readonly string[];
  readonly repeatedInputs: 'records' | 'requests' | 'both';
}

export function findTestedConditions(scenario: Scenario, challenge: FixChallenge): TestedConditions {
  // Only a subtest that runs needs the YAML.
  const bases = listSubtestBases('', scenario, challenge);
  const planned = bases
    .flatMap((base) => [...planChallengeBranch(base, challenge)])
    .flatMap(([condition, { kind }]) => (kind === 'subtests' ? condition : []));
  // The author's own branches and searches also test duplicates and races.
  if (sendsDuplicate(scenario)) planned.push('duplicates');
  const racers = listTestedProcesses(scenario).flatMap(({ name, instances }) => (instances > 1 ? name : []));
  const applies = (condition: Condition) => (condition === 'races' ? racers.length > 0 : planned.includes(condition));
  return { conditions: CONDITIONS.filter(applies), racers, repeatedInputs: classifyInputs(bases) };
}

function sendsDuplicate(scenario: Scenario): boolean {
  return scenario.branches.some(({ name }) => {
    const workload = readWorkload({ source: '', scenario, branch: name, variant: null, processes: 1 });
    const ids = workload.inputs.flatMap((input) => identify(workload, input) ?? []);
    return new Set(ids).size < ids.length;
  });
}

function classifyInputs(bases: readonly BaseScenario[]): TestedConditions['repeatedInputs'] {
  const inputs = bases.flatMap((base) => readWorkload(base).inputs);
  if (inputs.every((input) => 'record' in input)) return 'records';
  return inputs.every((input) => 'request' in input) ? 'requests' : 'both';
}
