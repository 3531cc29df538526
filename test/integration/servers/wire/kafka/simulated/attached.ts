import { onTestFinished } from 'vitest';
import { Broker } from '../../../../../../src/servers/kafka/broker/broker.ts';
import type { BrokerOverrides } from '../../../../../../src/servers/kafka/config/broker-config.ts';
import type { RecordBatch } from '../../../../../../src/servers/kafka/protocol/record-batch.ts';
import { encodeBatches } from '../../../../../../src/servers/wire/kafka/codec/batches.ts';
import { errorName } from '../../../../../../src/servers/wire/kafka/codec/error-codes.ts';
import {
  decodeReply,
  decodeRequest,
  encodeReply,
  encodeRequest,
} from '../../../../../../src/servers/wire/kafka/codec/frames.ts';
import type {
  ApiName,
  Draft,
  ReplyBody,
  RequestBody,
} from '../../../../../../src/servers/wire/kafka/codec/messages.ts';
import type { PortEvent } from '../../../../../../src/servers/wire/kafka/port-event.ts';
import { type PortLimits, portLimits } from '../../../../../../src/servers/wire/kafka/port-limits.ts';
import { simulatedCluster } from '../../../../../../src/servers/wire/kafka/simulated/simulated-cluster.ts';

/** A simulated cluster without sockets, so that a test can fake the timers. It has the topic `t` with two partitions. */
export function attached(limits: Partial<PortLimits> = {}, settings: BrokerOverrides = {}) {
  const broker = new Broker({ 'group.initial.rebalance.delay.ms': 0, ...settings }, Date.now());
  broker.createTopic('t', 2);
  const cluster = simulatedCluster(broker);
  const events: PortEvent[] = [];
  const address = { host: '127.0.0.1', port: 9092 };
  cluster.attach({
    address,
    limits: { ...portLimits, ...limits },
    listenerFor: async () => address,
    report: (event) => events.push(event),
  });
  onTestFinished(async () => void (await cluster.close()));

  function connect(clientId = 'app') {
    const connection = cluster.connect(null, () => {});
    async function ask<A extends ApiName>(api: A, version: number, body: Draft<RequestBody<A>>): Promise<ReplyBody<A>> {
      const head = { api, version, correlationId: 1 };
      const request = decodeRequest(encodeRequest({ ...head, clientId, body }).subarray(4));
      return decodeReply(head, encodeReply(request, await connection.send(request)).subarray(4));
    }
    /** One entry for each partition from 0 on. Returns the offset or the error of each. */
    async function produce(name: string, ...entries: (RecordBatch | Uint8Array)[]) {
      const partitionData = entries.map((entry, index) => ({
        index,
        records: entry instanceof Uint8Array ? entry : encodeBatches([entry]),
      }));
      const { responses } = await ask('Produce', 9, { acks: -1, topicData: [{ name, partitionData }] });
      const parts = responses.flatMap((response) => response.partitionResponses).sort((a, b) => a.index - b.index);
      return parts.map(({ errorCode, baseOffset }) => errorName(errorCode) ?? baseOffset);
    }
    async function fetch(fetchOffset: number, maxWaitMs: number) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }];
      const topics = [{ topicId: broker.topicId('t') ?? '', partitions }];
      return (await ask('Fetch', 16, { maxWaitMs, minBytes: 1, topics })).responses[0]?.partitions[0];
    }
    function join(groupId: string, memberId = '') {
      const protocols = [{ name: 'range', metadata: new Uint8Array(8) }];
      return ask('JoinGroup', 3, { groupId, memberId, sessionTimeoutMs: 10_000, protocolType: 'consumer', protocols });
    }
    return { ask, produce, fetch, join, close: () => connection.close() };
  }

  /** The events since the last call: only the kind for broker events, and the full event for rejections. */
  const told = (): unknown[] =>
    events.splice(0).map((event) => {
      if (event.kind === 'broker') return event.event.kind;
      return event.kind === 'refused' ? event.rejection : event;
    });
  return { broker, cluster, events, told, connect, client: connect() };
}
