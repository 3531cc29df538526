import { list, mapping, optional, required, shorthand } from '../../../../common/yaml/collections.ts';
import { described, text } from '../../../../common/yaml/rules.ts';
import { defineWorldStep } from '../step-type.ts';

export const rebalance = defineWorldStep({
  grammar: described(
    'Makes the members of a group rejoin. Those in "without" miss the rebalance.',
    shorthand(
      'group',
      mapping({ group: required(text), without: optional(list(text)), interrupt: optional(list(text)) }),
    ),
  ),
  link({ group, without = [], interrupt = [] }, { symbols, reader }) {
    if (!symbols.group(group)) return undefined;
    const members = symbols.membersOf(group.value);
    for (const member of [...without, ...interrupt]) {
      if (!members.includes(symbols.resolveName(member.value))) reader.unknownName('member', member, members);
    }
    const resolve = (names: typeof without) => names.map(({ value }) => symbols.resolveName(value));
    return {
      group: group.value,
      without: resolve(without),
      ...(interrupt.length > 0 && { interrupt: resolve(interrupt) }),
    };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ group, without, interrupt }) =>
    [
      `rebalance ${group}`,
      ...(without.length > 0 ? [`without ${without.join(', ')}`] : []),
      ...(interrupt ? [`interrupt ${interrupt.join(', ')}`] : []),
    ].join(' '),
  subject: ({ group, without }) => ({ group, ...(without.length > 0 ? { text: without.join(', ') } : {}) }),
  heading: ({ group, text: without }) => ({
    en: `group ${group} rebalances${without ? `, which ${without} does not notice` : ''}`,
    ru: `ребалансировка группы ${group}${without ? `, которую ${without} не замечает` : ''}`,
  }),
});
