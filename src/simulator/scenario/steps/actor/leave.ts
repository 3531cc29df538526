import { described, emptyValue } from '../../../../common/yaml/rules.ts';
import { findSubscriber } from '../consuming.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const leave = defineActorStep({
  grammar: described('The consumer leaves its group.', emptyValue),
  link: (_, context) => findSubscriber(context) && { actor: context.actor },
  modifiers: ['fault', 'each', 'concludes'],
  expectKeys: REQUEST_KEYS,
  operations: () => ['leave'],
  formatScriptLine: ({ actor }) => `${actor}: leave`,
  heading: () => ({ en: 'leaves the group', ru: 'выходит из группы' }),
});
