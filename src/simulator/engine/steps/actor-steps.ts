import { assertDefined } from '../../../common/base/assert.ts';
import type { ActorStep, TransactionOperation } from '../../../common/model/names.ts';
import type { LogRecord, PartitionOffset } from '../../../common/model/record.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { Offsets } from '../../scenario/steps/committing.ts';
import type { ActorAction } from '../../scenario/steps/registry.ts';
import type { ConsumerSession } from '../clients/consumer-session.ts';
import { CommitOffsetCall, FetchCall, JoinCall, LeaveCall } from '../operations/consumer-calls.ts';
import { EffectCall } from '../operations/effect-call.ts';
import { beginCall, tryLocalCall } from '../operations/local-call.ts';
import { ProduceCall } from '../operations/produce-call.ts';
import type { ServerCall } from '../operations/server-call.ts';
import { SqlCall, type SqlRequest } from '../operations/sql-call.ts';
import { TransactionCall } from '../operations/transaction-call.ts';
import type { ActorIncarnation } from '../participants/actor-life.ts';
import { evaluate, evaluateNumber, evaluateQueued, type MemoryValue, type Scope } from '../participants/memory.ts';
import type { ParticipantWorld } from '../participants/participant.ts';

export interface ActorRequest {
  readonly call: ServerCall;
  /** Called if the request succeeds, possibly during a later step. */
  onReply?(reply: unknown): void;
}

interface Context {
  readonly world: ParticipantWorld;
  readonly incarnation: ActorIncarnation;
  readonly scope: Scope;
  /** Stores a result under the step's `as` name, if it has one. */
  remember(value: MemoryValue): void;
}

/** The actor sends each request before it takes the next. Null sends nothing and lets the event loop run. */
type Requests = Iterable<ActorRequest | null>;

/** One function per step type in `ACTOR_STEPS`. With `each`, it runs once per row or record. */
const actorSteps: { readonly [W in ActorStep]: (step: Step & { action: W }, context: Context) => Requests } = {
  *sql({ statement, session, operation }, { world, incarnation, scope, remember }) {
    const tracedParameters = statement.parameters.map((parameter) => evaluate(parameter, scope));
    const request: SqlRequest = {
      name: operation,
      statement: statement.text,
      parameters: statement.parameters.map((parameter) => evaluate(parameter, scope, 'postgres')),
      tracedParameters,
      integers: statement.parameters.map((parameter, index) => {
        const integer = evaluate(parameter, scope, 'integer');
        return integer === tracedParameters[index] ? null : integer;
      }),
      source: statement.source,
    };
    yield {
      call: new SqlCall(world, incarnation.connections.acquire(operation, session), request),
      onReply: ({ columns, rows, rawRows = rows }: SqlResult) => remember({ kind: 'rows', columns, rows, rawRows }),
    };
  },

  *produce({ record, count }, context) {
    const { producer } = context.incarnation;
    for (let number = 1; number <= count; number++) {
      const prepared = producer.prepare(record, number, count, context.scope);
      const event = context.scope.eventIdOf(prepared.record);
      const call = new ProduceCall(context.world, producer, event, () => producer.enqueue(prepared));
      yield produceRequest(call, context);
    }
  },

  *enqueue({ actor, record, count }, { incarnation: { producer }, scope, remember }) {
    for (let number = 1; number <= count; number++) {
      const enqueued = producer.enqueue(producer.prepare(record, number, count, scope));
      producer.recordQueued(actor, enqueued);
      remember({ kind: 'queued', enqueued: [enqueued] });
      yield null;
    }
  },

  *ack({ name, each }, context) {
    const { producer } = context.incarnation;
    for (const enqueued of evaluateQueued(name, each, context.scope)) {
      producer.client.checkInFlight(enqueued);
      producer.client.countAttempt(enqueued);
      const event = context.scope.eventIdOf(enqueued.record);
      const call = new ProduceCall(context.world, producer, event, () => enqueued, { staysQueued: true });
      yield produceRequest(call, context);
    }
  },

  nack({ actor, name, each, error }, { incarnation, scope }) {
    for (const enqueued of evaluateQueued(name, each, scope)) incarnation.producer.failQueued(actor, enqueued, error);
    return [];
  },

  *fetch({ max, topic, partition }, { incarnation, remember }) {
    const consumer = requireConsumer(incarnation);
    const limit =
      'max.poll.records' in consumer.spec.config
        ? Math.min(max ?? Infinity, consumer.batchSize)
        : (max ?? consumer.batchSize);
    yield {
      call: new FetchCall(consumer, limit, { topic, partition }, 'many'),
      onReply(records: LogRecord[]) {
        incarnation.lastFetched = records.at(-1) ?? incarnation.lastFetched;
        remember({ kind: 'records', records });
      },
    };
  },

  *'commit-offset'(step, { incarnation, scope }) {
    const consumer = requireConsumer(incarnation);
    for (const offset of evaluateOffsets(step, consumer, scope))
      yield { call: new CommitOffsetCall(consumer, offset, { metadata: step.metadata, async: step.async }) };
  },

  seek({ topic, partition, offset }, { incarnation, scope }) {
    requireConsumer(incarnation).seek(partition, evaluateNumber(offset, scope), topic);
    return [];
  },

  *join(_step, { incarnation }) {
    yield { call: new JoinCall(requireConsumer(incarnation)) };
  },

  *leave(_step, { incarnation }) {
    yield { call: new LeaveCall(requireConsumer(incarnation)) };
  },

  'init-transactions': transactionRequest,

  'begin-transaction': ({ action, faults }, { incarnation: { producer } }) =>
    faults.length > 0
      ? [{ call: beginCall(producer) }]
      : requestIfRefused(tryLocalCall(action, () => producer.beginTransaction(), producer.transactionState)),

  *'send-offsets'(step, { incarnation, scope }) {
    const consumer = requireConsumer(incarnation);
    const offsets = [...evaluateOffsets(step, consumer, scope)].map((offset) => ({
      ...offset,
      metadata: step.metadata,
    }));
    const group = consumer.client.groupMetadata();
    yield { call: new TransactionCall(incarnation.producer, { name: 'send-offsets', group, offsets }) };
  },

  'commit-transaction': transactionRequest,
  'abort-transaction': transactionRequest,
  pause: setPaused,
  resume: setPaused,

  *effect({ actor, effect, event, key }, { world, scope }) {
    yield { call: new EffectCall(world, actor, effect, evaluate(event, scope), key && evaluate(key, scope)) };
  },
};

export function isActorStep(step: Step): step is Step & ActorAction {
  return Object.hasOwn(actorSteps, step.action);
}

/** `stepType` repeats `step.action` so that TypeScript can match the step to its function. */
export function runActorStep<W extends ActorStep>(stepType: W, step: Step & { action: W }, context: Context): Requests {
  return actorSteps[stepType](step, context);
}

function produceRequest(call: ProduceCall, { remember }: Context): ActorRequest {
  return {
    call,
    onReply(record: LogRecord | null) {
      if (record) remember({ kind: 'records', records: [record] });
    },
  };
}

function transactionRequest(
  { action }: { readonly action: Exclude<TransactionOperation, 'send-offsets'> },
  { incarnation }: Context,
): Requests {
  return [{ call: new TransactionCall(incarnation.producer, { name: action }) }];
}

function setPaused(step: Step & { action: 'pause' | 'resume' }, { incarnation }: Context): Requests {
  return requestIfRefused(tryLocalCall(step.action, () => requireConsumer(incarnation).setPaused(step.action, step)));
}

function requestIfRefused(call: ServerCall | null): Requests {
  return call ? [{ call }] : [];
}

/** Evaluates the offsets lazily, so that a missing value fails only after the earlier offsets are sent. */
function* evaluateOffsets(
  { topic, offsets }: Offsets,
  { group }: ConsumerSession,
  scope: Scope,
): Iterable<PartitionOffset> {
  for (const { partition, offset } of offsets) {
    yield {
      topic: evaluate(topic, scope) ?? group.topic,
      partition: evaluateNumber(partition, scope),
      offset: evaluateNumber(offset, scope),
    };
  }
}

function requireConsumer({ consumer }: ActorIncarnation): ConsumerSession {
  return assertDefined(consumer, 'consumer');
}
