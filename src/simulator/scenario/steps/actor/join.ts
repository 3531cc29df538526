import { described, emptyValue } from '../../../../common/yaml/rules.ts';
import { findSubscriber } from '../consuming.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const join = defineActorStep({
  grammar: described('Subscribes: the consumer asks to become a member of its group.', emptyValue),
  link: (_, context) => findSubscriber(context) && { actor: context.actor },
  modifiers: ['fault', 'each', 'concludes'],
  expectKeys: REQUEST_KEYS,
  operations: () => ['join'],
  formatScriptLine: ({ actor }) => `${actor}: join`,
  heading: () => ({ en: 'joins the group', ru: 'входит в группу' }),
});
