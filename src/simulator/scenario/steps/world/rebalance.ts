import { list, mapping, optional, required, shorthand } from '../../../../common/yaml/collections.js';
import { described, text } from '../../../../common/yaml/rules.js';
import { defineWorldStep } from '../step-type.js';

export const rebalance = defineWorldStep({
  grammar: described(
    'Makes the members of a group rejoin. Those in "without" miss the rebalance.',
    shorthand('group', mapping({ group: required(text), without: optional(list(text)) })),
  ),
  link({ group, without = [] }, { symbols, reader }) {
    if (!symbols.group(group)) return undefined;
    const members = symbols.membersOf(group.value);
    for (const member of without) {
      if (!members.includes(symbols.resolveName(member.value))) reader.unknownName('member', member, members);
    }
    return { group: group.value, without: without.map(({ value }) => symbols.resolveName(value)) };
  },
  expectKeys: ['resumed'],
  formatScriptLine: ({ group, without }) =>
    `rebalance ${group}${without.length > 0 ? ` without ${without.join(', ')}` : ''}`,
  subject: ({ group, without }) => ({ group, ...(without.length > 0 ? { text: without.join(', ') } : {}) }),
  heading: ({ group, text: without }) => ({
    en: `group ${group} rebalances${without ? `, which ${without} does not notice` : ''}`,
    ru: `ребалансировка группы ${group}${without ? `, которую ${without} не замечает` : ''}`,
  }),
});
