import { mapping, optional, shorthand } from '../../../../common/yaml/collections.ts';
import { described, trueOrFalse } from '../../../../common/yaml/rules.ts';
import { operationsSentByStep } from '../../../trace/steps.ts';
import { formatOffsets, linkOffsets, offsetFields, offsetsSubject, offsetsText } from '../committing.ts';
import { defineActorStep, REQUEST_KEYS } from '../step-type.ts';

export const commitOffset = defineActorStep({
  grammar: described(
    'Commits the next offset that the group will read.',
    shorthand('offset', mapping({ ...offsetFields, async: optional(trueOrFalse) })),
  ),
  link(parsed, context) {
    const offsets = linkOffsets(parsed, context);
    return offsets && { ...offsets, async: parsed.async?.value ?? false };
  },
  modifiers: ['fault', 'each', 'concludes'],
  expectKeys: REQUEST_KEYS,
  operations: () => ['commit-offset'],
  formatScriptLine: (commit) =>
    `${commit.actor}: commit-offset ${formatOffsets(commit)}${commit.async ? ', async' : ''}`,
  subject: (commit) => offsetsSubject(commit),
  heading(_, step) {
    const committed = operationsSentByStep(step).flatMap(({ result }) =>
      result?.kind === 'offset' ? [result.offset] : [],
    );
    const offsets = offsetsText(committed, step);
    if (offsets === null) return { en: 'commits an offset', ru: 'коммитит offset' };
    return { en: `commits offset ${offsets}`, ru: `коммитит offset ${offsets}` };
  },
});
