import { expectedText } from '../../../../common/model/expected.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { mapping, required } from '../../../../common/yaml/collections.ts';
import { described, text, textMatching } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

const target = textMatching(
  /^(earliest|latest|0|[1-9]\d{0,14})$/,
  expectedText({ en: 'earliest, latest or an offset, such as 3', ru: 'earliest, latest или offset, например 3' }),
);

const namedTargets: Readonly<Record<string, LocalText>> = {
  earliest: { en: 'the earliest record', ru: 'начало лога' },
  latest: { en: 'the end of the log', ru: 'конец лога' },
};

export const resetOffsets = defineWorldStep({
  grammar: described(
    'Resets the committed offsets of a group without members, like kafka-consumer-groups --reset-offsets.',
    mapping({
      group: required(described('The group whose offsets are reset, in all its topics and partitions.', text)),
      to: required(
        described('"earliest", "latest" or an offset. One outside the log becomes its nearest end.', target),
      ),
    }),
  ),
  link: ({ group, to }, { symbols }) => symbols.group(group) && { group: group.value, to: to.value },
  expectKeys: ['resumed'],
  formatScriptLine: ({ group, to }) => `reset-offsets ${group} to ${to}`,
  subject: ({ group, to }) => ({ group, text: to }),
  heading({ group, text: to }) {
    const { en, ru } = namedTargets[to] ?? { en: `offset ${to}`, ru: `offset ${to}` };
    return { en: `reset of group ${group} to ${en}`, ru: `сброс offset группы ${group} на ${ru}` };
  },
});
