// A program must get the same verdicts as inline code and as a module. See docs/development/testing.md.

import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../../src/common/base/random.ts';
import { type Mutation, mutateCode } from '../../../../src/course/challenge/mutants/mutations.ts';
import { type ExploreOptions, exploreScenario, ScenarioError } from '../../../../src/index.ts';
import { CodeProblem, parseCode } from '../../../../src/simulator/programs/inline/code.ts';
import { asModule } from '../../../support/modules/as-module.ts';
import { type Design, designs } from '../../../support/modules/designs.ts';

const casesPerDesign = Number(process.env.INBOX_SIM_CASES ?? 2);
const random = seededRandom(Number(process.env.INBOX_SIM_SEED ?? 1));

function sampleMutants({ code, role }: Design): Mutation[] {
  const distinct = new Map(mutateCode(code, role === 'handler').map((mutation) => [mutation.text, mutation]));
  const valid = [...distinct.values()].filter(({ text }) => {
    try {
      return parseCode(text, role);
    } catch (error) {
      if (error instanceof CodeProblem) return false;
      throw error;
    }
  });
  return valid.slice(0, casesPerDesign).flatMap(() => valid.splice(random(valid.length), 1));
}

async function findVerdicts(yaml: string, options: ExploreOptions): Promise<{ verdict: string; violated: string[] }> {
  try {
    const { verdict, violated } = await exploreScenario(
      { yaml },
      { ...options, faults: ['crash-after', 'lost-request'], quick: true },
    );
    return { verdict, violated: violated.toSorted() };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { verdict: 'cannot run', violated: [] };
  }
}

async function searchBoth({ yaml: template, role }: Design, text: string) {
  const yaml = template.replace('CODE', JSON.stringify(text));
  const programs = { app: asModule(parseCode(text, role), role) };
  return { inline: await findVerdicts(yaml, {}), module: await findVerdicts(yaml, { programs }) };
}

// A mutant that sends a record at every poll can take minutes.
describe.each(Object.entries(designs))('%s', { tags: 'slow', timeout: 600_000 }, (_, design) => {
  test('the correct program', async () => {
    const held = { verdict: 'held', violated: [] };
    expect(await searchBoth(design, design.code)).toEqual({ inline: held, module: held });
  });

  test.each(sampleMutants(design).map(({ name, text }) => [name, text]))('%s', async (_name, text) => {
    const { inline, module } = await searchBoth(design, text);
    // A module claims an outcome with its commit, and inline code when it ends. They differ if the commit is early.
    const commitsEarly = inline.violated.includes('contiguous-checkpoint');
    const isComparable = (name: string) => name !== 'honest-outcome' || !commitsEarly || inline.violated.includes(name);
    expect({ ...module, violated: module.violated.filter(isComparable) }, text).toEqual(inline);
  });
});
