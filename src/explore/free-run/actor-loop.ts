import { assertDefined } from '../../common/base/assert.ts';
import { type FaultKind, isCrash, isDelay } from '../../common/model/fault.ts';
import { IMPLICIT_COMMIT } from '../../common/model/names.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { RetryPolicy } from '../../simulator/engine/operations/server-call.ts';
import type { Actor } from '../../simulator/engine/participants/actor.ts';
import { NoValue } from '../../simulator/engine/participants/memory.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import type { StepExecutor } from '../../simulator/engine/steps/step-executor.ts';
import type { ScheduledFault } from '../../simulator/scenario/generate/schedule.ts';
import type { OperationDone, TraceEvent } from '../../simulator/trace/event.ts';
import { fetchedRecords } from '../../simulator/trace/fetched-records.ts';
import type { WorldState } from '../../simulator/trace/world-state.ts';
import type { ActorPlan, ActorUnit } from './actor-plan.ts';
import { isRacingWrite, type SqlStep, trackUncommitted, transactionStep } from './explicit-transaction.ts';
import { hasSuccessor, isRetryableConflict, isStaleEpoch, isTimeout } from './failures.ts';
import { createFault, listRetriedFaults, type Move } from './move.ts';
import { consumerPositions, hasPaused, type Position } from './positions.ts';
import type { RepliesSeen } from './replies-seen.ts';
import type { LocalState } from './run-state.ts';
import type { ScriptedStep } from './script.ts';
import { commitsOffset, faultableOperation, namesReadBy, stepVerb } from './step-facts.ts';
import { StepFault } from './step-fault.ts';

/** The state of one pass through a unit of work. */
interface Round {
  /** The remaining steps. */
  queue: readonly ScriptedStep[];
  /** What the poll found; null until it returns. */
  pollResult: 'work' | 'nothing' | null;
  /** Whether the unit's last offset commit reached the broker. */
  isCommitted: boolean;
  /** The `as` names of steps that failed or were skipped. The memory may still hold an earlier round's value. */
  emptyNames: readonly string[];
}

interface SentStep {
  readonly scripted: ScriptedStep;
  readonly fault: StepFault | null;
  /** The consumer's positions before the step, as JSON. */
  readonly positions: string;
  readonly operations: OperationDone[];
}

/** The trace gives every operation of an actor this unit number. */
const actorUnitNumber = 0;

/** Executes an actor's plan in a free run. Add any new field to `fingerprint`. */
export class ActorLoop {
  readonly actor: Actor;
  readonly plan: ActorPlan;
  readonly executor: StepExecutor;
  readonly replies: RepliesSeen;
  /** Set when a relay finds no rows. It does not poll again until another participant wakes it. */
  isIdle = false;
  /** An autocommit write that was sent inside a transaction. Its COMMIT is the actor's next move. */
  uncommittedWrite: SqlStep | null = null;
  #unitIndex = 0;
  #round: Round;
  #mustRestart = false;
  /** The relay's last batch. A relay that gets the same rows again makes no progress, so it goes idle. */
  #lastBatch = '';
  /** The step that has not finished yet. */
  #sentStep: SentStep | null = null;

  constructor(actor: Actor, plan: ActorPlan, executor: StepExecutor, replies: RepliesSeen) {
    this.actor = actor;
    this.plan = plan;
    this.executor = executor;
    this.replies = replies;
    this.#round = newRound(this.#unit);
  }

  get nextStep(): ScriptedStep | undefined {
    return this.#round.queue[0];
  }

  /** False for a relay without rows, so that idle relays do not wake each other forever. */
  get mayHoldLocks(): boolean {
    return this.#unit?.role !== 'relay' || this.#round.pollResult === 'work';
  }

  get fingerprint(): unknown {
    const { queue, ...round } = this.#round;
    const sent = this.#sentStep && [this.#sentStep.scripted.index, this.#sentStep.fault?.unfiredFaults()];
    const isFinished = this.#mustRestart || (this.plan.role !== null && !this.#unit);
    const replies = isFinished ? null : this.replies.fingerprint(this.actor.name, actorUnitNumber);
    const position = [this.#unitIndex, queue.length, queue[0]?.index];
    const clients = [this.actor.openSessions, transactionFingerprint(this.actor), this.uncommittedWrite];
    return [position, round, sent, replies, clients, this.#mustRestart, this.isIdle, this.#lastBatch];
  }

  get nextMove(): Pick<LocalState, 'next' | 'sends' | 'retriedFaults' | 'fetchPositions' | 'fetchesAnyPartition'> {
    const scripted = this.nextStep;
    if (this.uncommittedWrite)
      return { next: this.actor.waiting ? null : IMPLICIT_COMMIT, fetchPositions: null, fetchesAnyPartition: true };
    if (this.#mustRestart || !scripted || !this.#canTake(scripted)) {
      return { next: this.#mustRestart ? 'restart' : null, fetchPositions: null, fetchesAnyPartition: true };
    }
    const { step, index } = scripted;
    const operation = this.plan.role && faultableOperation(step);
    const retriedFaults = listRetriedFaults(this.#retryPolicy);
    return {
      next: 'step',
      ...(operation && isActorStep(step)
        ? { sends: { step: index, operation, count: this.actor.countRequests(step) } }
        : {}),
      ...(retriedFaults && { retriedFaults }),
      fetchPositions: this.#awaitedPositions(scripted),
      fetchesAnyPartition: step.action === 'fetch' && step.partition === null,
    };
  }

  /** That of the next step's requests. */
  get #retryPolicy(): RetryPolicy | undefined {
    const step = this.nextStep?.step;
    if (step?.action === 'produce') return this.actor.producer?.retryPolicy;
    return step?.action === 'commit-offset' && !step.async ? this.actor.consumer?.commitRetryPolicy : undefined;
  }

  /** Whether the producer hides this fault of the next step from the actor, which then finishes the step as usual. */
  hidesFault({ site, fault, form }: Move): boolean {
    if (site?.operation !== 'produce') return false;
    if (this.actor.producer?.isOneWay) return !isCrash(fault);
    return !form && (listRetriedFaults(this.#retryPolicy)?.some((kind) => kind === fault) ?? false);
  }

  /** Takes the next step. Returns the faults that fire in it; see {@link StepFault.fired}. */
  async step(move: Move, kind: FaultKind | null): Promise<ScheduledFault[]> {
    const { site, occurrence = 1, firstPartition, form } = move;
    const isFaultHidden = this.hidesFault(move);
    const { actor, executor } = this;
    const scripted = assertDefined(this.nextStep, `step of ${actor.name}`);
    const step = { ...scripted.step, firstPartition: firstPartition ?? null };
    const target = { form, retryPolicy: this.#retryPolicy, isActor: true };
    const fault =
      kind && site
        ? new StepFault({ operation: site.operation, occurrence, fault: createFault(kind, site.operation, target) })
        : null;
    this.#round.queue = this.#round.queue.slice(1);
    this.#round.emptyNames = this.#round.emptyNames.filter((name) => name !== step.as);
    if (step.action === 'restart') this.#lastBatch = '';
    if (this.plan.role) {
      this.#sentStep = { scripted, fault, positions: JSON.stringify(this.#positions), operations: [] };
    }
    if (!fault && isRacingWrite(step, actor, executor.world)) await this.#writeWithoutCommit(step);
    else if (!fault || !isActorStep(step)) await executor.execute(step, new FaultPlan([]));
    else if (isDelay(kind) || isFaultHidden) await executor.execute(step, fault);
    else {
      executor.setFirstPartition(actor.name, null);
      await actor.runStep({ ...step, concludes: null }, fault, () => {
        fault.isNoticed = true;
      });
    }
    return fault?.fired ?? [];
  }

  async #writeWithoutCommit(step: SqlStep): Promise<void> {
    this.uncommittedWrite = step;
    await this.executor.execute(transactionStep(step, 'begin'), new FaultPlan([]));
    try {
      await this.executor.execute({ ...step, concludes: null }, new FaultPlan([]));
    } catch (error) {
      if (!(error instanceof NoValue)) throw error;
      // A recovery continues after a step that is not ready, so that step must leave no transaction open.
      await this.executor.execute(transactionStep({ ...step, concludes: null }, 'commit'), new FaultPlan([]));
      this.uncommittedWrite = null;
      throw error;
    }
  }

  async commit(): Promise<void> {
    await this.executor.execute(
      transactionStep(assertDefined(this.uncommittedWrite, 'write'), 'commit'),
      new FaultPlan([]),
    );
  }

  async restart(): Promise<void> {
    this.#mustRestart = false;
    await this.actor.restart();
  }

  async shutDown(): Promise<void> {
    this.#recover();
    await this.restart();
  }

  /** Chooses the next step once the current one has finished. Call after every move: any move can end a lock wait. */
  advance(events: readonly TraceEvent[]): void {
    this.uncommittedWrite &&= trackUncommitted(this.uncommittedWrite, events);
    const sent = this.#sentStep;
    if (!sent) return;
    const { scripted, fault } = sent;
    const operation = faultableOperation(scripted.step);
    for (const event of events) {
      if (event.kind === 'operation' && event.actor === this.actor.name && event.name === operation)
        sent.operations.push(event);
    }
    const hasFailed = fault && (fault.isNoticed || this.actor.state === 'dead' || operation === 'fetch');
    const awaitsReply = this.actor.waiting || this.#hasRequestInFlight;
    if (!hasFailed && awaitsReply) return;
    this.#sentStep = null;
    const isOffsetCommit = ({ step }: ScriptedStep) => commitsOffset(step, this.#unit?.steps ?? []);
    if (isOffsetCommit(scripted) && !this.#round.queue.some(isOffsetCommit))
      this.#round.isCommitted = sent.operations.at(-1)?.server === 'done';
    const lostConflict = sent.operations.some(isRetryableConflict);
    const isFenced = !scripted.expectsError && sent.operations.some(isStaleEpoch);
    const timedOut = !scripted.expectsError && sent.operations.some(isTimeout);
    const mustRecover = hasFailed || timedOut || isFenced || (lostConflict && this.plan.repeatsLastUnit);
    if (isFenced && hasSuccessor(this.actor.name, this.#worldState)) this.#stop();
    else if (mustRecover) this.#recover();
    else {
      const { as } = scripted.step;
      const gotNoResult = operation && sent.operations.every(({ client }) => client !== 'ok');
      if (as !== null && gotNoResult) {
        this.#round.emptyNames = [...this.#round.emptyNames, as];
      }
      if (scripted === this.#unit?.poll) this.#afterPoll(sent);
      this.#skipEmptySteps();
      if (!this.nextStep) this.#finishRound();
    }
  }

  get #unit(): ActorUnit | undefined {
    return this.plan.units[this.#unitIndex];
  }

  get #isLastUnit(): boolean {
    return this.#unitIndex === this.plan.units.length - 1;
  }

  get #worldState(): WorldState {
    return this.executor.world.recorder.monitor.world;
  }

  get #positions(): readonly Position[] {
    return consumerPositions(this.#worldState, this.actor.name);
  }

  get #hasRequestInFlight(): boolean {
    return this.executor.world.inFlight.senders.includes(this.actor.name);
  }

  /** A consumer starts a unit only when there is a record for it, so it does not wait inside a transaction. */
  #awaitedPositions(scripted: ScriptedStep): readonly Position[] | null {
    if (scripted.onlyPolls) return null;
    const unit = this.#unit;
    const startsOrPolls = scripted === unit?.steps[0] || scripted === unit?.poll;
    const poll = startsOrPolls ? unit.poll?.step : null;
    const fetch = poll?.action === 'fetch' ? poll : scripted.step;
    if (fetch.action !== 'fetch') return null;
    const isFetched = ({ topic, partition }: Position) => {
      const matchesTopic = fetch.topic === null || fetch.topic === topic;
      const matchesPartition = fetch.partition === null || fetch.partition === partition;
      return matchesTopic && matchesPartition;
    };
    const positions = fetch === poll ? this.#positions.filter(isFetched) : this.#positions;
    // Only the actor's own next step can end a pause.
    return positions.length === 0 && hasPaused(this.#worldState, this.actor.name) ? null : positions;
  }

  #canTake(scripted: ScriptedStep): boolean {
    const { actor } = this;
    const { step } = scripted;
    if (this.#hasRequestInFlight || this.#sentStep?.fault) return false;
    if (this.isIdle && scripted === this.#unit?.steps[0]) return false;
    if (!this.plan.carriesState && this.#round.emptyNames.some((name) => namesReadBy(step).includes(name)))
      return false;
    if (step.action === 'restart' || step.action === 'crash') return true;
    if (step.action === 'thaw') return actor.state === 'frozen';
    if (step.action === 'freeze' || step.action === 'kill-session') return actor.state !== 'dead';
    // A service waits for each reply. Only a script that interleaves several sessions continues without waiting.
    const isSequential = actor.databases.size === 1 || (this.plan.role !== null && this.plan.role !== 'writer');
    const state = isActorStep(step) && !isSequential ? actor.stateFor(step) : actor.state;
    return state === 'ready';
  }

  #afterPoll({ scripted, operations, positions }: SentStep): void {
    const lastOperation = operations.at(-1);
    const round = this.#round;
    if (scripted.step.action === 'fetch') {
      if (lastOperation && fetchedRecords(lastOperation).length > 0) round.pollResult = 'work';
      // The fetch only looked up the position, so the consumer still waits for its record.
      else if (positions !== JSON.stringify(this.#positions)) round.queue = [scripted, ...round.queue];
    } else if (lastOperation?.result?.kind === 'sql') {
      const { rows } = lastOperation.result;
      const batch = JSON.stringify(rows);
      round.pollResult = rows.length === 0 || batch === this.#lastBatch ? 'nothing' : 'work';
      this.#lastBatch = rows.length > 0 && this.#isLastUnit ? batch : '';
      if (round.pollResult === 'work') return;
      // After a wait the result may be out of date.
      this.isIdle = this.#isLastUnit && !lastOperation.arrived;
      round.queue = selectTransactionEnds(round.queue);
    }
  }

  #skipEmptySteps(): void {
    const round = this.#round;
    for (const { step } of round.queue) {
      const dependsOnList = step.each !== null || step.unless !== undefined;
      if (!dependsOnList || !isActorStep(step)) return;
      const lacksInput = round.emptyNames.some((name) => name === step.each || name === step.unless);
      if (!lacksInput && this.actor.countRequests(step) > 0) return;
      if (step.as !== null) round.emptyNames = [...round.emptyNames, step.as];
      round.queue = round.queue.slice(1);
    }
  }

  #finishRound(): void {
    const { pollResult } = this.#round;
    const mayPollAgain = pollResult === 'nothing' || (pollResult === 'work' && this.plan.repeatsLastUnit);
    const repeatsUnit = this.#isLastUnit && mayPollAgain;
    if (!repeatsUnit) this.#unitIndex++;
    this.#round = newRound(this.#unit);
    if (!this.plan.carriesState) this.replies.forget(this.actor.name);
  }

  #recover(): void {
    const { plan } = this;
    const isWorkGone = this.#unit?.role === 'writer' || this.#round.isCommitted;
    const repeatsUnit = this.#isLastUnit && plan.repeatsLastUnit;
    if (isWorkGone && !repeatsUnit) this.#unitIndex++;
    this.#round = newRound(this.#unit);
    if (this.#unit?.poll) this.#round.queue = [...plan.startup, ...this.#round.queue];
    else if (!this.#unit && plan.init) this.#round.queue = [plan.init];
    this.#mustRestart = this.nextStep?.step.action !== 'restart';
    this.isIdle = false;
    this.#lastBatch = '';
  }

  /** Stops the actor. Its next restart only closes its connections. */
  #stop(): void {
    this.#unitIndex = this.plan.units.length;
    this.#round = newRound(undefined);
    this.#mustRestart = true;
  }
}

/** Returns the producer's transaction state. Like the broker's fingerprint, it omits the producer id. */
function transactionFingerprint({ producer }: Actor): string | null {
  if (!producer?.transactionState) return null;
  return JSON.stringify(producer.client.transactions.fingerprint, (key, value) => (key === 'producerId' ? 0 : value));
}

/** Returns the steps that end the open SQL and Kafka transactions. They are all that remains after an empty poll. */
function selectTransactionEnds(queue: readonly ScriptedStep[]): ScriptedStep[] {
  const nextSqlBoundary = queue.find(({ step }) => ['begin', 'commit', 'rollback'].includes(stepVerb(step) ?? ''));
  const nextKafkaBoundary = queue.find(({ step }) => step.action.endsWith('-transaction'));
  const isBegin = ({ step }: ScriptedStep) => stepVerb(step) === 'begin' || step.action === 'begin-transaction';
  return queue.filter(
    (scripted) => (scripted === nextSqlBoundary || scripted === nextKafkaBoundary) && !isBegin(scripted),
  );
}

function newRound(unit: ActorUnit | undefined): Round {
  return { queue: unit?.steps ?? [], pollResult: null, isCommitted: false, emptyNames: [] };
}
