import { described } from '../../../../common/yaml/rules.js';
import { stateExpectation } from '../../grammar/expectation.js';
import { linkState } from '../../link/expectation.js';
import { defineWorldStep } from '../step-type.js';

export const check = defineWorldStep({
  grammar: described('Checks the state of tables, topics and groups at this point.', stateExpectation),
  link: (parsed, { symbols }) => ({ state: linkState(parsed, symbols) }),
  expectKeys: ['resumed'],
  formatScriptLine: () => 'check',
  heading: () => ({ en: 'current state', ru: 'текущее состояние' }),
});
