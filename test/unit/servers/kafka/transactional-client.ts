import { Broker } from '../../../../src/servers/kafka/broker/broker.ts';
import type { BrokerOverrides, TopicOverrides } from '../../../../src/servers/kafka/config/broker-config.ts';
import { Network } from '../../../../src/servers/kafka/network.ts';
import { isolationLevels } from '../../../../src/servers/kafka/protocol/fetch.ts';
import { noMember } from '../../../../src/servers/kafka/protocol/heartbeat.ts';
import { type BatchIdentity, lastOffsetOf } from '../../../../src/servers/kafka/protocol/record-batch.ts';
import { createBatch, toLogRecord } from '../../../../src/servers/kafka/protocol/record-text.ts';
import { WireClient } from '../../../support/kafka/wire-client.ts';

/** A broker on a virtual clock, with the topic `t` of one partition. */
export function cluster(config: TopicOverrides = {}, replicas: number | null = null, settings: BrokerOverrides = {}) {
  const broker = new Broker(settings);
  broker.createTopic('t', 1, config, 0, replicas);
  const network = new Network(broker);
  return {
    broker,
    log: broker.partition('t', 0),
    client: (id = 'c') => new TransactionalClient(broker, id, () => network.now),
    advance: (milliseconds: number) => network.tick(network.now + milliseconds),
    setNode: (...[node, state]: [number, Parameters<Broker['setNode']>[1]]) => broker.setNode(node, state, network.now),
  };
}

/** Speaks transaction version 2, and has its client id as its transactional id. A record is `KEY=VALUE`, or `KEY`. */
export class TransactionalClient extends WireClient {
  identity = { producerId: -1, producerEpoch: -1 };
  #sequence = 0;

  get sender() {
    return { transactionalId: this.clientId, ...this.identity };
  }

  init(transactionTimeoutMs = 60_000) {
    return this.#take(this.send('InitProducerId', { transactionalId: this.clientId, transactionTimeoutMs })[0]!);
  }

  end(committed: boolean) {
    return this.#take(this.send('EndTxn', { ...this.sender, committed })[0]!);
  }

  /** In a transaction, with acks=1. */
  write(record: string) {
    const batch = { ...this.#batch(record, { ...this.identity, baseSequence: this.#sequence }), isTransactional: true };
    const topicData = [{ name: 't', partitionData: [{ index: 0, records: [batch] }] }];
    const [reply] = this.send('Produce', { transactionalId: this.clientId, acks: 1, timeoutMs: 0, topicData });
    const { errorCode } = reply!.responses[0]!.partitionResponses[0]!;
    if (errorCode === null) this.#sequence++;
    return errorCode;
  }

  /** Sends outside a transaction. Returns a function that reports the current result. */
  put(record: string, acks = -1): () => string | number {
    const replies = this.produce([this.#batch(record)], acks, 120_000);
    return () => {
      const result = replies[0]?.responses[0]?.partitionResponses[0];
      return result ? (result.errorCode ?? result.baseOffset) : 'waits';
    };
  }

  sendOffset(committedOffset: number) {
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, committedOffset, committedMetadata: null }] }];
    const [reply] = this.send('TxnOffsetCommit', { ...this.sender, ...noMember, groupId: 'g', topics });
    return reply!.topics[0]!.partitions[0]!.errorCode;
  }

  /** What a `read_committed` consumer gets from `from` on, one batch in each fetch. */
  read(from = 0): string[] {
    const partitions = [{ partition: 0, fetchOffset: from, partitionMaxBytes: 1 }];
    const body = { maxWaitMs: 0, minBytes: 1, maxBytes: 1, isolationLevel: isolationLevels.read_committed };
    const [reply] = this.send('Fetch', { ...body, topics: [{ topic: 't', partitions }] });
    const { errorCode, records, abortedTransactions = [] } = reply!.responses[0]!.partitions[0]!;
    const [batch] = records;
    if (!batch) return errorCode ? [errorCode] : [];
    const isAborted = abortedTransactions.some(({ producerId }) => producerId === batch.producerId);
    const kept = (isAborted ? [] : batch.records).map((record) => toLogRecord('t', 0, batch, record));
    return [
      ...kept.map(({ key, value }) => (value === null ? `${key}` : `${key}=${value}`)),
      ...this.read(lastOffsetOf(batch) + 1),
    ];
  }

  #batch(record: string, identity?: BatchIdentity) {
    const [key = null, value = null] = record.split('=');
    return createBatch({ key, value, headers: [] }, this.clock(), identity);
  }

  #take({ errorCode, ...identity }: { errorCode: string | null; producerId: number; producerEpoch: number }) {
    if (errorCode === null) {
      this.identity = identity;
      this.#sequence = 0;
    }
    return errorCode;
  }
}
