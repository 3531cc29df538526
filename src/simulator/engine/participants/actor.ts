import { yieldIfDue } from '../../../common/base/event-loop.ts';
import { type ActorStep, TRANSACTION_OPERATIONS } from '../../../common/model/names.ts';
import { sessionName } from '../../../common/model/session-name.ts';
import type { SqlResult } from '../../../common/model/sql.ts';
import { parseTemplate, referencesOf, referenceText } from '../../../common/yaml/template.ts';
import type { Database } from '../../../servers/postgres/database.ts';
import type { Step } from '../../scenario/scenario.ts';
import type { ActorSpec, GroupSpec } from '../../scenario/setup.ts';
import type { ActorAction } from '../../scenario/steps/registry.ts';
import type { ConsumerSession } from '../clients/consumer-session.ts';
import { ProducerSession } from '../clients/producer-session.ts';
import { expectsErrors } from '../expectations/step-expectations.ts';
import type { FaultPlan } from '../operations/fault-plan.ts';
import { evaluateItemAccess, type ItemAccess, missingColumn } from '../operations/item-access.ts';
import type { ClientResult } from '../operations/pending-operation.ts';
import { sendWithFault } from '../operations/send-with-fault.ts';
import { type ActorRequest, runActorStep } from '../steps/actor-steps.ts';
import { currentStepOrigin, type StepOrigin, skipStep } from '../steps/skip-step.ts';
import type { ActorIncarnation } from './actor-life.ts';
import {
  ActorMemory,
  evaluate,
  evaluateQueued,
  evaluateRecords,
  type MemoryValue,
  NoValue,
  type Scope,
} from './memory.ts';
import { type Incarnation, Participant, type ParticipantStatus, type ParticipantWorld } from './participant.ts';

/** The requests for one item of `each`, or those of a step without it. */
interface Iteration {
  /** Whether one has failed without a fault, at once or after a wait. */
  hasFailed: boolean;
  /** The number of Kafka calls that wait for the broker, while the actor goes on. */
  waitingCalls: number;
  /** Applies `concludes`; null until all requests are sent. */
  conclude: (() => void) | null;
}

interface StepInProgress {
  readonly step: Step & ActorAction;
  readonly origin: StepOrigin;
  readonly plan: FaultPlan;
  readonly incarnation: ActorIncarnation;
  readonly onFaultError: (() => void) | undefined;
  /** The step's `writes` and `reads`, evaluated for the current iteration of `each`. */
  items: ItemAccess | undefined;
  iteration: Iteration;
  /** Whether the step has already stored a value under its `as` name. */
  hasStored: boolean;
}

type Requests = Iterator<ActorRequest | null, void>;

/**
 * A participant without a program: the steps script each of its operations. steps/actor-steps.ts turns a step type into
 * requests. This class sends them and handles the modifiers `each`, `as`, `concludes`, `writes` and `reads`.
 */
export class Actor extends Participant<ActorIncarnation> {
  readonly spec: ActorSpec;

  constructor(
    world: ParticipantWorld,
    spec: ActorSpec,
    databases: ReadonlyMap<string, Database>,
    group: GroupSpec | null,
  ) {
    super(world, spec, databases, group);
    this.spec = spec;
  }

  protected createIncarnation({ consumer, connections, gate }: Incarnation): ActorIncarnation {
    const memory = new ActorMemory(this.spec.memory);
    const producer = new ProducerSession(this.world, this.name, this.spec.producer);
    return { consumer, connections, gate, memory, producer, lastFetched: null, waitingSessions: new Set() };
  }

  /** A group member waits for its `join` step. With fixed partitions, the first `fetch` is the first poll. */
  protected startConsumer(consumer: ConsumerSession): void {
    if (consumer.spec.partitions) consumer.subscribe();
  }

  get waiting(): boolean {
    return (this.incarnation?.waitingSessions.size ?? 0) > 0;
  }

  get producer(): ProducerSession | null {
    return this.incarnation?.producer ?? null;
  }

  get openSessions(): string[] {
    return [...this.databases.keys()].filter(
      (name) => this.incarnation?.connections.latest(name)?.sessionEnded === false,
    );
  }

  waitsIn(session: string): boolean {
    return this.incarnation?.waitingSessions.has(session) ?? false;
  }

  /** Whether the step sends a blocking request, and its session or producer is still waiting for a reply. */
  awaitsReplyTo(action: ActorAction): boolean {
    const session = sessionBlockedBy(action);
    return session !== null && this.waitsIn(session);
  }

  /**
   * Returns the actor's state as it applies to `action`. A pending reply blocks only steps that use the same database
   * session or producer.
   */
  stateFor(action: ActorAction): ParticipantStatus {
    const { state } = this;
    if (state !== 'waiting') return state;
    const isBlocked =
      this.awaitsReplyTo(action) || (producerSteps.includes(action.action) && this.waitsIn(producerSession));
    return isBlocked ? 'waiting' : 'ready';
  }

  /** Returns how many requests the step would send now, or 1 if an expression has no value. */
  countRequests(step: Step & ActorAction): number {
    if (!this.incarnation) return 1;
    const { incarnation } = this;
    try {
      const items = incarnation.memory.iterationsOf(step);
      if (step.action === 'ack') {
        const queued = items.flatMap((item) =>
          evaluateQueued(step.name, step.each, createScope(this.world, incarnation, item)),
        );
        return queued.length;
      }
      if (step.action === 'commit-offset') return items.length * step.offsets.length;
      return items.length * (step.action === 'produce' ? step.count : 1);
    } catch (error) {
      if (error instanceof NoValue) return 1;
      throw error;
    }
  }

  /**
   * Evaluates the references in `text`, skipping those without a value. With `each`, uses the first and the last item.
   */
  evaluateReferences(text: string, each: string | null): Record<string, string> {
    const { incarnation } = this;
    const parsed = parseTemplate(text);
    const values: Record<string, string> = {};
    if (!incarnation || parsed.kind === 'wrong') return values;
    for (const reference of referencesOf(parsed.template)) {
      try {
        const items = each === null ? [null] : incarnation.memory.itemsOf(each);
        const [first, last] = [items[0], items.at(-1)].map(
          (item) => evaluate([reference], createScope(this.world, incarnation, item ?? null)) ?? 'null',
        );
        const separator = items.length > 2 ? ' … ' : ', ';
        values[referenceText(reference)] = first === last ? `${first}` : [first, last].join(separator);
      } catch (error) {
        if (!(error instanceof NoValue)) throw error;
      }
    }
    return values;
  }

  /**
   * Runs a step. Returns early if the actor dies or a statement has to wait. A waiting step continues when the reply
   * arrives. `onFaultError` is called when a fault makes a request return an error.
   * @throws NoValue if an expression has no value.
   */
  async runStep(step: Step & ActorAction, plan: FaultPlan, onFaultError?: () => void): Promise<void> {
    const incarnation = this.requireIncarnation();
    const origin = currentStepOrigin(this.world.recorder, step);
    const progress: StepInProgress = {
      step,
      origin,
      plan,
      incarnation,
      onFaultError,
      items: undefined,
      iteration: newIteration(),
      hasStored: false,
    };
    await this.#sendAll(progress, this.#generateRequests(progress));
  }

  /** Generates the step's requests lazily, because an iteration of `each` may depend on earlier replies. */
  *#generateRequests(progress: StepInProgress): Requests {
    const { step, incarnation } = progress;
    const remember = (value: MemoryValue) => storeResult(progress, value);
    for (const item of incarnation.memory.iterationsOf(step)) {
      const scope = createScope(this.world, incarnation, item);
      const iteration = newIteration();
      progress.iteration = iteration;
      progress.items = step.writes || step.reads ? evaluateItemAccess(step, scope) : undefined;
      yield* runActorStep(step.action, step, { world: this.world, incarnation, scope, remember });
      iteration.conclude = () => {
        // `concludes` does not apply to a failed iteration, unless the step expects errors.
        if (!iteration.hasFailed || expectsErrors(step)) reportStepOutcome(progress, scope);
      };
      if (iteration.waitingCalls === 0) iteration.conclude();
    }
  }

  async #sendAll(progress: StepInProgress, requests: Requests): Promise<void> {
    const { step, plan, incarnation } = progress;
    const sessionToBlock = sessionBlockedBy(step);
    // `for...of` would close the generator when a waiting step returns early.
    for (let next = requests.next(); !next.done; next = requests.next()) {
      await yieldIfDue();
      const request = next.value;
      if (!request) continue;
      const { iteration } = progress;
      const unfiredBefore = plan.unfiredFaults().length;
      let waitsForBroker = false;
      const receive = (result: ClientResult) => {
        if (result.kind === 'error') {
          // An error is expected if a fault hit the request.
          const hasFaultFired = plan.unfiredFaults().length !== unfiredBefore;
          if (hasFaultFired) progress.onFaultError?.();
          else iteration.hasFailed = true;
        }
        this.#handleResult(progress, request, result);
      };
      const sender = this.createSender(incarnation, { unit: 0, items: progress.items });
      const result = await sendWithFault(this.world, sender, request.call, plan, async (lateResult) => {
        if (sessionToBlock !== null) incarnation.waitingSessions.delete(sessionToBlock);
        if (this.incarnation !== incarnation) return;
        receive(lateResult);
        if (sessionToBlock !== null) await this.#resume(progress, () => this.#sendAll(progress, requests));
        else if (waitsForBroker && --iteration.waitingCalls === 0)
          await this.#resume(progress, () => iteration.conclude?.());
      });
      if (result.kind === 'dead') return;
      if (result.kind === 'waiting' && sessionToBlock !== null) {
        incarnation.waitingSessions.add(sessionToBlock);
        return;
      }
      waitsForBroker = result.kind === 'waiting' && result.isRetrying === true;
      if (waitsForBroker) iteration.waitingCalls++;
      receive(result);
    }
  }

  /** Resumes a waiting step while a later step runs. A missing value is reported against the original step. */
  async #resume(progress: StepInProgress, proceed: () => Promise<void> | void): Promise<void> {
    try {
      await proceed();
    } catch (error) {
      if (!(error instanceof NoValue)) throw error;
      this.world.recorder.emit({ ...error.skipEvent, of: progress.origin });
    }
  }

  #handleResult(progress: StepInProgress, request: ActorRequest, result: ClientResult): void {
    if (result.kind !== 'value') return;
    request.onReply?.(result.value);
    this.#validateItemAccess(progress, result.value);
  }

  /** Records a skip if the invariants cannot use the step's `writes` or `reads`. */
  #validateItemAccess({ step, incarnation, items, origin }: StepInProgress, reply: unknown): void {
    if (!items || step.action !== 'sql') return;
    const { recorder } = this.world;
    if (incarnation.connections.latest(step.session)?.inTransaction) {
      skipStep(recorder, { why: 'item-in-transaction', subject: sessionName(this.name, step.session) }, origin);
    } else if (items.reads) {
      const { columns, rows } = reply as SqlResult;
      const column = missingColumn(items.reads, columns);
      const shape = { what: 'rows', count: rows.length, columns } as const;
      // In a stored trace, `holds` describes what the value contains.
      if (column !== null) skipStep(recorder, { why: 'no-column', subject: column, holds: shape }, origin);
    }
  }
}

/** The producer's name in the set of waiting sessions. No database session can have this name. */
const producerSession = ':producer';
const producerSteps: readonly ActorStep[] = ['produce', 'enqueue', 'ack', 'nack', 'begin-transaction'];

/**
 * Returns the session that a request blocks: the database session for SQL, or the producer for a transactional call.
 * Other requests do not block, so the step continues without the reply.
 */
function sessionBlockedBy(action: ActorAction): string | null {
  if (action.action === 'sql') return action.session;
  return TRANSACTION_OPERATIONS.some((name) => name === action.action) ? producerSession : null;
}

function newIteration(): Iteration {
  return { hasFailed: false, waitingCalls: 0, conclude: null };
}

function createScope(
  { recorder }: ParticipantWorld,
  { memory, lastFetched }: ActorIncarnation,
  item: MemoryValue | null,
): Scope {
  return { memory, item, lastFetched, eventIdOf: (record) => recorder.eventIdOf(record) };
}

/** The first result of a step replaces the value under its `as` name. Later results are appended. */
function storeResult(progress: StepInProgress, value: MemoryValue): void {
  const { step, incarnation } = progress;
  if (step.as === null) return;
  if (progress.hasStored) incarnation.memory.add(step.as, value);
  else incarnation.memory.set(step.as, value);
  progress.hasStored = true;
}

function reportStepOutcome({ step, incarnation }: StepInProgress, scope: Scope): void {
  const { concludes } = step;
  if (!concludes) return;
  const [item] = scope.item?.kind === 'records' ? scope.item.records : [];
  const records = concludes.record ? evaluateRecords(concludes.record, scope) : [item ?? incarnation.lastFetched];
  for (const record of records) {
    if (!record || !incarnation.consumer) throw new NoValue('concludes');
    incarnation.consumer.conclude(record, concludes.outcome);
  }
}
