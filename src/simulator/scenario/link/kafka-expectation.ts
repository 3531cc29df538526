import type { Read } from '../../../common/yaml/rules.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { ExpectedOffset, ExpectedPartitions, KafkaExpectation } from '../expectation.ts';
import type { stateExpectation } from '../grammar/expectation.ts';
import { splitByTopic } from './by-topic.ts';
import { findByName, type SymbolTable } from './symbol-table.ts';

type ParsedState = Omit<Read<typeof stateExpectation>, 'span'>;
type ParsedPartitions = NonNullable<ParsedState['paused']>[number]['value'];

export function linkKafkaState(parsed: ParsedState, symbols: SymbolTable): KafkaExpectation {
  return {
    lastStableOffset: linkOffsets(parsed['last-stable-offset'], symbols),
    highWatermark: linkOffsets(parsed['high-watermark'], symbols),
    paused: linkPaused(parsed.paused, symbols),
    replicas: linkReplicas(parsed.replicas, symbols),
    transactions: linkTransactions(parsed.transactions, symbols),
  };
}

/** A consumer's partitions, for every topic of its group. */
export function linkPartitions(parsed: ParsedPartitions, group: string, symbols: SymbolTable): ExpectedPartitions {
  const spec = findByName(symbols.groups, group);
  return splitByTopic(parsed, spec ? topicsOf(spec) : [], symbols, '[0]').flatMap(({ topic, value }) =>
    value.map((partition) => ({ ...(spec?.topics && { topic }), partition: partition.value })),
  );
}

function linkOffsets(topics: ParsedState['high-watermark'] = [], symbols: SymbolTable): ExpectedOffset[] {
  return topics.flatMap(({ name: topic, value: partitions }) => {
    if (!symbols.topic(topic)) return [];
    return partitions.map(({ name, value }) => {
      symbols.checkPartitionName(name, topic.value);
      return {
        line: symbols.reader.lineOf(name),
        topic: topic.value,
        partition: Number(name.value),
        offset: value.value,
      };
    });
  });
}

function linkPaused(consumers: ParsedState['paused'] = [], symbols: SymbolTable): KafkaExpectation['paused'] {
  const { reader } = symbols;
  return consumers.flatMap(({ name, value }) => {
    const participant = symbols.participant(name);
    if (!participant) return [];
    const { consumer } = participant;
    if (!consumer) {
      reader.actorLacks(name.span, { actor: name.value, lack: 'group', action: 'pause' });
      return [];
    }
    return {
      line: reader.lineOf(name),
      consumer: participant.name,
      partitions: linkPartitions(value, consumer.group, symbols),
    };
  });
}

function linkReplicas(topics: ParsedState['replicas'] = [], symbols: SymbolTable): KafkaExpectation['replicas'] {
  const { reader } = symbols;
  return topics.flatMap(({ name: topic, value: partitions }) => {
    const spec = symbols.topic(topic);
    if (!spec) return [];
    const { replicas } = spec;
    if (replicas === undefined) {
      reader.wrongValue(topic.span, 'topic-with-replicas', topic.value);
      return [];
    }
    return partitions.map(({ name, value: { leader, 'in-sync': inSync, 'log-end': logEnds = [] } }) => {
      symbols.checkPartitionName(name, topic.value);
      const onlineLeader = leader && leader.value !== '-' ? [leader] : [];
      const brokers = [...onlineLeader, ...(inSync ?? []), ...logEnds.map((end) => end.name)];
      for (const { value, span } of brokers) symbols.checkBroker({ value: Number(value), span }, replicas);
      return {
        line: reader.lineOf(name),
        topic: topic.value,
        partition: Number(name.value),
        ...(leader && { leader: leader.value }),
        ...(inSync && { inSync: inSync.map(({ value }) => value) }),
        logEnds: logEnds.map((end) => ({ broker: Number(end.name.value), end: end.value.value })),
      };
    });
  });
}

function linkTransactions(
  ids: ParsedState['transactions'] = [],
  symbols: SymbolTable,
): KafkaExpectation['transactions'] {
  const { reader, actors } = symbols;
  if (ids.length === 0) return [];
  const declaredIds = [...new Set(actors.flatMap(({ producer }) => producer['transactional.id'] ?? []).map(String))];
  return ids.flatMap(({ name, value }) => {
    if (!declaredIds.includes(name.value)) {
      // Its actor may be missing because of an earlier error.
      if (!reader.hasBrokenNames) reader.unknownName('transactional-id', name, declaredIds);
      return [];
    }
    return { line: reader.lineOf(name), id: name.value, state: value.value };
  });
}
