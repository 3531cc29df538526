// Each design runs only under the conditions that expose its bug, which takes a fraction of the time of all of them.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type ExploreOptions, exploreScenario } from '../../../src/index.ts';
import { withSlowRows } from '../../support/slow.ts';
import { textbookModules } from './textbook.ts';

const cases: readonly (readonly [wrong: string, right: string, survives: string[], ExploreOptions['faults']])[] = [
  ['no-inbox', 'inbox', ['duplicates'], []],
  ['offset-first', 'inbox', [], ['crash-after']],
  ['check-then-insert', 'inbox', ['races'], []],
  ['lost-update', 'lost-update', ['races'], []],
  ['inbox-ttl', 'inbox-ttl', ['replay'], []],
  ['key-with-time', 'key-with-time', ['pauses'], ['crash-after']],
  ['gives-up', 'gives-up', ['outages'], []],
  ['lease', 'lease', ['races', 'pauses'], []],
];

withSlowRows(test, { except: ['inbox-ttl'] }).each(cases)(
  'the %s bug fails, and a correct %s passes',
  async (wrong, right, survives, faults) => {
    const exploreDesign = async (name: string) => {
      const path = new URL(`../../support/conditions/textbook/${name}.yaml`, import.meta.url);
      const yaml = readFileSync(path, 'utf8') + (survives.length > 0 ? `survives: [${survives}]\n` : '');
      const { verdict, conditions = [] } = await exploreScenario({ yaml }, { programs: textbookModules[name], faults });
      return { verdict, failed: conditions.flatMap(({ condition, status }) => (status === 'failed' ? condition : [])) };
    };
    expect(await exploreDesign(`${wrong}.wrong`)).toEqual({ verdict: 'violated', failed: survives.slice(-1) });
    expect(await exploreDesign(`${right}.right`)).toEqual({ verdict: 'held', failed: [] });
  },
);
