import { mapping, optional, required, shorthand } from '../../../../common/yaml/collections.ts';
import { described, text } from '../../../../common/yaml/rules.ts';
import { type Template, templateText } from '../../../../common/yaml/template.ts';
import { value } from '../../grammar/values.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

/** Refers to the event of the last fetched record. The empty name cannot clash with a name in a scenario. */
const lastFetched: Template = [{ name: '', path: [] }];

export const effect = defineActorStep({
  grammar: described(
    'Calls an external system. No rollback undoes the call.',
    shorthand('name', mapping({ name: required(text), event: optional(value), key: optional(value) })),
  ),
  link({ name, event, key }, context) {
    if (event) context.checkReferences(event.template, event.span);
    if (key) context.checkReferences(key.template, key.span);
    return {
      actor: context.actor,
      effect: name.value,
      event: event ? event.template : lastFetched,
      ...(key && { key: key.template }),
    };
  },
  modifiers: ['fault', 'each', 'unless', 'concludes'],
  expectKeys: REQUEST_KEYS,
  operations: () => ['effect'],
  formatScriptLine: ({ actor, effect, event, key }) =>
    `${actor}: effect ${effect}${event === lastFetched ? '' : ` for ${templateText(event)}`}${key ? ` key ${templateText(key)}` : ''}`,
  subject: ({ effect }) => ({ text: effect }),
  heading: ({ text }) => ({ en: `makes an external call: ${text}`, ru: `делает внешний вызов: ${text}` }),
});
