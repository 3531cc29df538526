import { once } from 'node:events';
import { connect } from 'node:net';
import { type ConnectionOptions, connect as connectTls } from 'node:tls';
import { onTestFinished } from 'vitest';
import type { Address, AnyReply, Cluster, PortHost } from '../../../src/servers/wire/kafka/cluster.ts';
import { decodeReply, encodeRequest, type WireRequest } from '../../../src/servers/wire/kafka/codec/frames.ts';
import {
  type ApiName,
  apiNames,
  apis,
  type Draft,
  type RequestBody,
} from '../../../src/servers/wire/kafka/codec/messages.ts';
import { openKafkaPort } from '../../../src/servers/wire/kafka/port.ts';
import type { PortEvent } from '../../../src/servers/wire/kafka/port-event.ts';
import type { PortLimits } from '../../../src/servers/wire/kafka/port-limits.ts';

export const ordersId = 'AQAAAAAAAAAAAAAAAAAAAA';

type Answer = (request: WireRequest) => AnyReply | Promise<AnyReply>;

/** A proxy in front of a mock cluster that records each request and returns scripted replies. */
export async function scriptedPort(answer: Answer = () => ({}), limits: Partial<PortLimits> = {}) {
  const received: WireRequest[] = [];
  const events: PortEvent[] = [];
  const state = { open: 0, host: null as PortHost | null, nodes: [] as (number | null)[] };
  const cluster: Cluster = {
    attach: (host) => {
      state.host = host;
    },
    versions: new Map(apiNames.map((api) => [api, { min: apis[api].minVersion, max: apis[api].maxVersion }])),
    connect: (nodeId) => {
      state.open++;
      state.nodes.push(nodeId);
      return {
        send: async (request) => {
          received.push(request);
          return answer(request);
        },
        close: () => void state.open--,
      };
    },
    topicName: (id) => (id === ordersId ? 'orders' : null),
    transactionVersion: 0,
    nodes: null,
    transactions: () => [],
    timeOut: async () => {},
    members: () => [],
    expire: async () => {},
    close: async () => null,
  };
  const port = await openKafkaPort({ port: 0, cluster, limits, onEvent: (event) => events.push(event) });
  onTestFinished(async () => void (await port.close()));
  return {
    port,
    cluster,
    received,
    events,
    state,
    client: (tls?: ConnectionOptions) => rawClient(port.address, 'app', tls),
  };
}

/** A socket that sends single requests. A reply is null if the connection closes first. */
export async function rawClient({ host, port }: Address, clientId = 'app', tls?: ConnectionOptions) {
  const socket = tls ? connectTls({ host, port, ...tls }) : connect({ host, port, noDelay: true });
  onTestFinished(() => void socket.destroy());
  let bytes = Buffer.alloc(0);
  let correlationId = 0;
  let wake = () => {};
  socket.on('data', (chunk: Buffer) => {
    bytes = Buffer.concat([bytes, chunk]);
    wake();
  });
  socket.on('error', () => {});
  const closed = new Promise<Buffer>((resolve) =>
    socket.on('close', () => {
      resolve(bytes);
      wake();
    }),
  );
  await once(socket, tls ? 'secureConnect' : 'connect');
  async function frame(): Promise<Buffer | null> {
    while (bytes.length < 4 || bytes.length < 4 + bytes.readInt32BE()) {
      if (socket.closed) return null;
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
    }
    const found = bytes.subarray(4, 4 + bytes.readInt32BE());
    bytes = bytes.subarray(4 + found.length);
    return found;
  }
  function write<A extends ApiName>(api: A, body: Draft<RequestBody<A>>, version = apis[api].maxVersion) {
    const head = { api, version, correlationId: ++correlationId };
    socket.write(encodeRequest({ ...head, clientId, body }));
    return head;
  }
  async function ask<A extends ApiName>(api: A, body: Draft<RequestBody<A>>, version?: number) {
    const head = write(api, body, version);
    const reply = await frame();
    return reply && decodeReply(head, reply);
  }
  return { socket, closed, frame, write, ask };
}

/** Sends a fetch that waits for the first record of a topic, and returns its client. */
export async function startPendingFetch(address: Address, topic: string) {
  const client = await rawClient(address);
  const topics = [{ topic, partitions: [{ partition: 0, partitionMaxBytes: 1000 }] }];
  // Both requests arrive together, so the reply to the first shows that the port has the second.
  client.socket.cork();
  client.write('ApiVersions', {}, 0);
  client.write('Fetch', { maxWaitMs: 60_000, minBytes: 1, topics }, 11);
  client.socket.uncork();
  await client.frame();
  return client;
}
