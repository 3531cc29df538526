import { isMap, type Node, stringify, YAMLSeq } from 'yaml';
import { expectedViolationsFor } from '../expectation.ts';
import type { BranchSpec, Scenario } from '../scenario.ts';
import { branchInVariant } from '../variants.ts';

/**
 * The steps of a branch as YAML that needs no definitions, variants or included files. Undefined if the steps in
 * the source are already plain.
 */
export function expandedSteps(scenario: Scenario, name: string | null, variant: string | null): Node[] | undefined {
  const defaultBranch = scenario.branches.find((branch) => branch.name === name);
  const branch = defaultBranch && branchInVariant(defaultBranch, variant);
  return branch?.stepNodes?.map((node, index) => {
    const step = branch.steps[index];
    if (step?.action !== 'check' || !step.state.violates) return node;
    const copy = node.clone() as Node;
    const items = [...expectedViolationsFor(step.state.violates, variant ?? undefined)];
    if (isMap(copy)) copy.setIn(['check', 'violates'], Object.assign(new YAMLSeq(), { items }));
    return copy;
  });
}

/** The YAML text of each step; undefined if the steps in the source are already plain. */
export function listExpandedTexts({ stepNodes }: BranchSpec): string[] | undefined {
  return stepNodes?.map((node) => stringify(node));
}
