import { assertDefined } from '../../../common/base/assert.ts';
import type { NewRecord } from '../../../common/model/record.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import { KafkaRejection } from '../../../servers/kafka/errors.ts';
import type { EnqueuedRecord } from '../../../servers/kafka/producer/producer.ts';
import {
  type ChangeStream,
  type Clock,
  type CommittedTransaction,
  type ConsumedRecord,
  type ConsumerClient,
  KafkaError,
  type Ports,
  type ProducerClient,
  type SqlClient,
} from '../../programs/ports.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import { commitOne, fetchOne } from '../operations/consumer-calls.ts';
import { EffectCall } from '../operations/effect-call.ts';
import { ProduceCall } from '../operations/produce-call.ts';
import { respondCall } from '../operations/respond-call.ts';
import type { ServerCall } from '../operations/server-call.ts';
import { ConfirmCall, ReadChangesCall } from '../operations/slot-calls.ts';
import { SqlCall, type SqlRequest, transactionRequest } from '../operations/sql-call.ts';
import type { SlotStream, Slots } from '../world/slots.ts';
import type { Incarnation, ParticipantWorld } from './participant.ts';
import type { RequestQueue } from './request-queue.ts';

export interface ProcessWorld extends ParticipantWorld {
  advance(milliseconds: number): Promise<void>;
  newId(): string;
  readonly slots: Slots;
  /** See `ModuleRuntime`. */
  readonly modules?: { isSearching: boolean; brokerReads: number } | null;
}

/** The state behind a program's ports. A Kafka client that the program does not need is null. */
export interface Clients extends Incarnation {
  readonly producer: ProducerSession | null;
  readonly requests: RequestQueue;
  readonly stream: SlotStream;
  /** The ids generated in the current unit of work. */
  ids: readonly string[];
}

/** The process that owns the ports. */
export interface PortOwner {
  readonly name: string;
  readonly world: ProcessWorld;
  readonly topic: string | null;
}

type Send = (call: ServerCall) => Promise<unknown>;

/** Builds a program's ports. Every request goes through `send`, so the engine decides when it runs. */
export function createPorts(owner: PortOwner, clients: Clients, send: Send): Omit<Ports, 'conclude'> {
  const { name, world } = owner;
  const deadLetter = clients.consumer?.group.deadLetter;
  return {
    sql: sqlClient(owner, clients, send),
    consumer: consumerClient(owner, clients, send),
    producer: producerClient(owner, clients, send),
    deadLetters: deadLetter === undefined ? undefined : producerClient({ ...owner, topic: deadLetter }, clients, send),
    producerTo: (topic) => producerClient({ ...owner, topic: topic ?? owner.topic }, clients, send),
    respond: async (response) => {
      await send(respondCall(response));
    },
    changes: changeStream(owner, clients, send),
    effects: {
      perform: async (effect, event, key) => {
        await send(new EffectCall(world, name, effect, event, key));
      },
    },
    requests: { next: () => clients.requests.take() },
    clock: createClock(world),
    newId: () => {
      const id = world.newId();
      clients.ids = [...clients.ids, id];
      return id;
    },
  };
}

function sqlClient({ world }: PortOwner, { connections }: Clients, send: Send): SqlClient {
  const sql = async (request: SqlRequest): Promise<SqlResult> => {
    // A program's COMMIT or ROLLBACK belongs to the connection of its BEGIN, so it never reconnects.
    const connection = endsTransaction(request)
      ? assertDefined(connections.latest(), 'connection')
      : connections.acquire(request.name);
    return (await send(new SqlCall(world, connection, request))) as SqlResult;
  };
  return {
    describe: connections.databases.get('')?.describe,
    begin: async () => {
      await sql(transactionRequest('begin'));
    },
    query: (statement, text, parameters, typed) =>
      sql({ name: statement, statement: text, parameters, tracedParameters: [], source: null, typed }),
    commit: async () => {
      await sql(transactionRequest('commit'));
    },
    rollback: async () => {
      await sql(transactionRequest('rollback'));
    },
  };
}

function endsTransaction({ name }: SqlRequest): boolean {
  return name === 'commit' || name === 'rollback';
}

function consumerClient({ name, world }: PortOwner, clients: Clients, send: Send): ConsumerClient {
  const consumer = () => assertDefined(clients.consumer, `consumer of ${name}`);
  return {
    eventId: clients.consumer ? world.recorder.eventIdPlacesOf(clients.consumer.group) : undefined,
    fetch: async () => (await send(fetchOne(consumer()))) as ConsumedRecord | null,
    commitOffset: async (topic, partition, offset) => {
      await send(commitOne(consumer(), { topic, partition, offset }));
    },
    seek: (topic, partition, offset) => withKafkaErrors(() => consumer().seek(partition, offset, topic)),
  };
}

function producerClient({ name, world, topic }: PortOwner, clients: Clients, send: Send): ProducerClient {
  const producer = () => assertDefined(clients.producer, `producer of ${name}`);
  const deliver = async (event: string | null, getRecord: () => EnqueuedRecord) => {
    await send(new ProduceCall(world, producer(), event, getRecord));
  };
  const enqueue = (record: NewRecord) => producer().enqueue({ record, timestamp: null });
  return {
    get topic() {
      return assertDefined(topic, `topic of ${name}`);
    },
    eventId: world.recorder.eventIdPlaces(topic),
    send: (record) => deliver(world.recorder.eventIdOf(record), () => enqueue(record)),
    enqueue: (record) => {
      const enqueued = withKafkaErrors(() => enqueue(record));
      producer().recordQueued(name, enqueued);
      return { deliver: () => deliver(world.recorder.eventIdOf(record), () => enqueued) };
    },
  };
}

function changeStream({ name, world }: PortOwner, { stream }: Clients, send: Send): ChangeStream {
  return {
    read: async (rows) =>
      (await send(new ReadChangesCall(world, name, stream, rows))) as readonly CommittedTransaction[],
    confirm: async (position) => {
      await send(new ConfirmCall(world, name, stream, position));
    },
    reconnect: () => {
      stream.slot = null;
    },
  };
}

function createClock(world: ProcessWorld): Clock {
  return {
    now: () => world.now(),
    sleepUntil: async (instant) => {
      if (instant > world.now()) await world.advance(instant - world.now());
    },
  };
}

/** Converts the simulator's KafkaRejection into the KafkaError that programs know. */
function withKafkaErrors<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw error instanceof KafkaRejection ? new KafkaError(error.code, error.message) : error;
  }
}
