import { RESERVED_WORDS } from '../../../common/model/names.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import { eachName } from '../../../common/yaml/template.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { ParsedProcess } from '../grammar/process.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import type { ActorSpec, ConfigValues, ConsumerSpec } from '../setup.ts';
import { readCode } from './code.ts';
import { allowsSessionTimeout, linkConfig } from './config.ts';
import type { SymbolTable } from './symbol-table.ts';

type ParsedActor = NonNullable<ParsedScenario['actors']>[number];

export function linkActors(parsed: ParsedScenario, symbols: SymbolTable): ActorSpec[] {
  symbols.checkNameClashes(
    'process-or-actor',
    parsed.actors ?? [],
    symbols.processes.map(({ name }) => name),
  );
  return (parsed.actors ?? []).flatMap((entry) => linkActor(entry, symbols) ?? []);
}

/** A former name must identify one participant, or a stored link would be ambiguous. */
export function checkFormerNames({ actors = [] }: ParsedScenario, symbols: SymbolTable): void {
  const seen = new Set<string>();
  for (const { value: name, span } of actors.flatMap(({ value }) => value.formerly ?? [])) {
    if (seen.has(name) || symbols.isParticipant(name))
      symbols.reader.report('duplicate-name', span, { what: 'process-or-actor', name });
    seen.add(name);
  }
}

export function linkActor({ name, value }: ParsedActor, symbols: SymbolTable): ActorSpec | undefined {
  const { reader } = symbols;
  checkReserved(name, symbols);
  const defaultSession = '';
  const sessions: [name: string, database: string][] = value.database ? [[defaultSession, value.database.value]] : [];
  if (value.database) symbols.database(value.database);
  for (const session of value.sessions ?? []) {
    symbols.database(session.value);
    sessions.push([session.name.value, session.value.value]);
  }
  const consumerSpec = value.group ? linkConsumer({ ...value, group: value.group }, symbols) : null;
  if (consumerSpec === undefined) return reader.markBroken(name.value);
  const hasConsumerKeys = value.subscribe || value['discover-partitions'] || value.partitions || value.consumer;
  if (hasConsumerKeys && !value.group && !reader.isBroken(name.value)) {
    const candidates = [
      value.subscribe,
      value['discover-partitions'],
      value.partitions?.[0],
      value.consumer?.[0]?.name,
    ];
    const { span } = candidates.find((located) => located !== undefined) ?? name;
    reader.report('missing-key', span, { keys: ['group'] });
  }
  for (const entry of value.memory ?? []) {
    if (entry.name.value === eachName) reader.report('reserved-name', entry.name.span, { name: eachName });
  }
  return {
    name: name.value,
    ...(value.formerly && { formerly: value.formerly.value }),
    ...(!reader.isBroken(name.value) && linkListing(value.listing, consumerSpec, symbols)),
    sessions: Object.fromEntries(sessions),
    consumer: consumerSpec,
    producer: linkConfig('producer', value.producer, reader),
    memory: Object.fromEntries((value.memory ?? []).map((entry) => [entry.name.value, entry.value.sql])),
  };
}

function linkListing(
  text: Located<string> | undefined,
  consumer: ConsumerSpec | null,
  { reader }: SymbolTable,
): Pick<ActorSpec, 'listing'> {
  return text && readCode(text, consumer ? 'handler' : 'poller', reader) ? { listing: text.value } : {};
}

type ParsedConsumer = Pick<
  ParsedProcess,
  'partitions' | 'subscribe' | 'discover-partitions' | 'keeps-offsets' | 'consumer'
> & {
  readonly group: Located<string>;
};

/**
 * Resolves a consumer's settings. Without `partitions` or `subscribe`, it gets all partitions of the topic; a run then
 * decides whether a process joins its group instead.
 */
export function linkConsumer(
  {
    group: name,
    partitions,
    subscribe,
    'discover-partitions': discoverPartitions,
    'keeps-offsets': keepsOffsets,
    consumer,
  }: ParsedConsumer,
  symbols: SymbolTable,
  isProcess = false,
): ConsumerSpec | undefined {
  const { reader } = symbols;
  const group = symbols.group(name);
  if (!group) return undefined;
  const largestTopic = symbols.largestTopic(topicsOf(group));
  const seen = new Set<number>();
  for (const partition of partitions ?? []) {
    symbols.checkPartition(partition, largestTopic);
    if (seen.has(partition.value)) {
      reader.report('duplicate-name', partition.span, { what: 'partition', name: String(partition.value) });
    }
    seen.add(partition.value);
  }
  const isSubscriber = subscribe?.value === true;
  if (isSubscriber && partitions) {
    reader.wrongValue(partitions[0]?.span ?? subscribe.span, 'partitions-without-subscribe');
  }
  if (discoverPartitions?.value && (isSubscriber || partitions))
    reader.wrongValue(discoverPartitions.span, 'discovery-alone');
  const allPartitions = Array.from({ length: symbols.partitionCount(largestTopic) }, (_, index) => index);
  const assignedPartitions = partitions?.map((partition) => partition.value) ?? allPartitions;
  const isImplicit = !subscribe && !partitions && !discoverPartitions?.value;
  const mayJoin = isSubscriber || (isProcess && isImplicit);
  return {
    group: group.name,
    partitions: isSubscriber ? null : assignedPartitions,
    ...(discoverPartitions?.value && { discoversPartitions: true }),
    ...(keepsOffsets?.value && { keepsOffsets: true }),
    config: mayJoin ? linkSubscriberConfig(name, consumer, symbols) : linkConfig('consumer', consumer, reader),
    listsPartitions: partitions !== undefined,
    isImplicit,
  };
}

/** Links a subscriber's settings, and reports a session timeout that the broker would reject. */
function linkSubscriberConfig(
  group: Located<string>,
  entries: ParsedConsumer['consumer'],
  symbols: SymbolTable,
): ConfigValues {
  const config = linkConfig('consumer', entries, symbols.reader);
  if (!allowsSessionTimeout(config, symbols.broker)) {
    const culprit = entries?.find(({ name }) => name.value === 'session.timeout.ms')?.name ?? group;
    symbols.reader.report('conflicting-settings', culprit.span, { conflict: 'session-timeout' });
  }
  return config;
}

export function checkReserved(name: Located<string>, { reader }: SymbolTable): void {
  if ((RESERVED_WORDS as readonly string[]).includes(name.value)) {
    reader.report('reserved-name', name.span, { name: name.value });
  }
}
