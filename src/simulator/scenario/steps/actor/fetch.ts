import { limits } from '../../../../common/base/limits.ts';
import { mapping, optional, shorthand } from '../../../../common/yaml/collections.ts';
import { described, integer, orNothing } from '../../../../common/yaml/rules.ts';
import { linkSelection, selectionFields, selectionSubject, selectionText } from '../consuming.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const fetch = defineActorStep({
  grammar: described(
    'Reads records from the current position.',
    orNothing(shorthand('max', mapping({ max: optional(integer(1, limits.recordsPerFetch)), ...selectionFields }))),
  ),
  link(parsed, context) {
    const selection = linkSelection(parsed ?? {}, context);
    return selection && { ...selection, max: parsed?.max?.value ?? null };
  },
  modifiers: ['fault', 'as', 'each', 'concludes'],
  expectKeys: ['records', ...REQUEST_KEYS],
  operations: () => ['fetch'],
  formatScriptLine(action) {
    const selectedPartitions = selectionText(selectionSubject(action));
    const limitClause = action.max === null ? '' : ` at most ${action.max}`;
    const sourceClause = selectedPartitions ? ` from ${selectedPartitions.en}` : '';
    return `${action.actor}: fetch${limitClause}${sourceClause}`;
  },
  subject: (action) => selectionSubject(action),
  heading(subject) {
    const { en, ru } = selectionText(subject) ?? { en: 'Kafka', ru: 'Kafka' };
    return { en: `reads from ${en}`, ru: `читает из ${ru}` };
  },
});
