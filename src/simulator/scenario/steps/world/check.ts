import { described } from '../../../../common/yaml/rules.ts';
import { stateExpectation } from '../../grammar/expectation.ts';
import { linkState } from '../../link/expectation.ts';
import { defineWorldStep } from '../step-type.ts';

export const check = defineWorldStep({
  grammar: described('Checks the state of tables, topics and groups at this point.', stateExpectation),
  link: (parsed, { symbols }) => ({ state: linkState(parsed, symbols) }),
  expectKeys: ['resumed'],
  formatScriptLine: () => 'check',
  heading: () => ({ en: 'current state', ru: 'текущее состояние' }),
});
