// Says where a Kafka setting belongs that stands directly in a process, an actor, a group or a topic.

import type { Node } from 'yaml';
import type { Help } from '../../../common/model/diagnostic.ts';
import { toHyphenated } from '../../../common/model/vocabulary.ts';
import { inBraces, toFlowText } from '../../../common/yaml/flow-text.ts';
import { type NodePair, pairsOf, type Reader, spanFrom, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import { childOf, textOf } from '../expand/nodes.ts';
import { type ConfigOwner, describePlace, findOwners } from '../link/config.ts';

type Section = 'processes' | 'actors' | 'groups' | 'topics';

const ownersBySection: Readonly<Record<Section, readonly ConfigOwner[]>> = {
  processes: ['consumer', 'producer'],
  actors: ['consumer', 'producer'],
  groups: [],
  topics: ['topic'],
};

const configKeyPattern = /^(?:config(?:s|uration)?|settings|properties|props|options|kafka)$/;

const clientAdvice = {
  en: 'put Kafka settings under "consumer" or "producer"',
  ru: 'настройки Kafka пишутся внутри "consumer" или "producer"',
};

export function suggestSettingPlaces(section: Section, node: Node, reader: Reader): void {
  const owners = ownersBySection[section];
  for (const pair of pairsOf(node)) {
    const span = spanOf(pair.key);
    // The vocabulary may have found a key for it, such as "group" for group.id.
    if (!reader.diagnostics.some((error) => error.span.start === span.start && !error.edit)) continue;
    const isConfig = owners.includes('consumer') && configKeyPattern.test(textOf(pair.key));
    reader.addHelp(span, isConfig ? renameConfig(pair, node, owners) : moveSetting(pair, node, owners));
  }
}

function renameConfig(pair: NodePair, node: Node, owners: readonly ConfigOwner[]): Help {
  const settings = pairsOf(valueNode(pair));
  const owner = owners.find((candidate) => settings.every(({ key }) => findOwners(textOf(key)).includes(candidate)));
  const canRename = owner && !childOf(node, owner);
  return { advice: clientAdvice, edit: canRename ? { span: spanOf(pair.key), text: owner } : undefined };
}

function moveSetting(pair: NodePair, node: Node, ownersHere: readonly ConfigOwner[]): Help {
  const nameOf = ({ key }: NodePair) => toHyphenated(textOf(key)).replaceAll('-', '.');
  const owners = findOwners(nameOf(pair));
  const owner = owners.find((candidate) => ownersHere.includes(candidate)) ?? owners[0];
  if (!owner) return {};
  const key = owner === 'topic' ? 'config' : owner;
  const settings = pairsOf(node).filter((other) => findOwners(nameOf(other)).includes(owner));
  const text = `${key}: ${inBraces(settings.map((other) => `${nameOf(other)}: ${toFlowText(valueNode(other))}`))}`;
  const first = pairsOf(node).indexOf(settings[0] ?? pair);
  const areAdjacent = settings.every((setting, index) => pairsOf(node)[first + index] === setting);
  if (!ownersHere.includes(owner) || childOf(node, key) || !areAdjacent) return { advice: describePlace(owner) };
  const span = spanFrom(spanOf((settings[0] ?? pair).key), spanOf(valueNode(settings.at(-1) ?? pair)));
  return { advice: describePlace(owner), edit: settings[0] === pair ? { span, text } : undefined };
}
