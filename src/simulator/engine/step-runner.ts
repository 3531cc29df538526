import { yieldIfDue } from '../../common/base/event-loop.ts';
import { KafkaRejection } from '../../servers/kafka/errors.ts';
import { EngineBroken, LimitExceeded, UnsupportedError } from '../../servers/postgres/database.ts';
import { type ErrorSite, findSite, withSite } from '../../servers/postgres/error-site.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import type { Step } from '../scenario/scenario.ts';
import { toStepSubject } from '../scenario/steps/registry.ts';
import { requestText } from '../scenario/steps/world/run.ts';
import type { StepBegan, StepSubject, TraceEvent } from '../trace/event.ts';
import { errorNotes } from './expectations/error-notes.ts';
import type { ExpectationChecker } from './expectations/expectation-checker.ts';
import { findCodeLine, findInvalidSql, findSqlErrorHint } from './expectations/invalid-sql.ts';
import { checkStep, findStepOperations } from './expectations/step-expectations.ts';
import { checkWaits } from './expectations/wait-expectations.ts';
import { ProgramStopped } from './external-handler/program-stopped.ts';
import { createEventFinder, type OpenStep, OpenSteps } from './open-steps.ts';
import { FaultPlan } from './operations/fault-plan.ts';
import { Actor } from './participants/actor.ts';
import { NoValue } from './participants/memory.ts';
import { recover } from './recovery.ts';
import { isActorStep } from './steps/actor-steps.ts';
import { StepExecutor } from './steps/step-executor.ts';
import type { WarningCollector } from './warnings/warning-collector.ts';
import { estimateRebalances } from './world/group-waits.ts';
import type { World } from './world/world.ts';

/** The PostgreSQL engine does not support something that a step needs. */
export class StepRefused extends Error {
  readonly step: number;
  /** The line in the scenario; null after the last step. */
  readonly line: number | null;
  readonly unsupported: UnsupportedError;
  override readonly name = 'StepRefused';

  constructor(step: number, line: number | null, unsupported: UnsupportedError) {
    super(unsupported.message);
    this.step = step;
    this.line = line;
    this.unsupported = unsupported;
  }
}

type StoppingError = LimitExceeded | EngineBroken | ServerUnavailable | ProgramStopped;

/** A step that has not been checked yet. While it waits for a reply, its faults may still fire. */
/** Runs a scenario's steps in order and checks their expectations. */
export class StepRunner {
  readonly world: World;
  readonly checker: ExpectationChecker;
  readonly warningCollector: WarningCollector | undefined;
  /** Set by `stop`, if the error has a site. */
  stopSite: ErrorSite | undefined;
  readonly #executor: StepExecutor;
  readonly #openSteps: OpenSteps;
  #stepNumber = 0;
  /** The running step; null between steps. */
  #currentStep: StepBegan | null = null;
  /** The index of the running step's first event. */
  #firstEventIndex = 0;
  /** Each invalid statement is reported once, however often a process retries it. */
  readonly #reportedSql = new Set<string>();

  constructor(world: World, checker: ExpectationChecker, warningCollector?: WarningCollector) {
    this.world = world;
    this.checker = checker;
    this.warningCollector = warningCollector;
    this.#executor = new StepExecutor(world, checker);
    this.#openSteps = new OpenSteps(world.waitingCalls);
  }

  async run(step: Step): Promise<void> {
    const { world } = this;
    const { recorder } = world;
    await yieldIfDue();
    this.#begin({
      line: step.line,
      actor: 'actor' in step ? step.actor : null,
      action: step.action,
      subject: this.#subjectOf(step),
      ask: step.ask,
      ...(step.quiz ? { quiz: step.quiz } : {}),
      say: step.say,
    });
    const firstEvent = recorder.events.length;
    const plan = new FaultPlan(step.faults);
    recorder.sessions?.history.operationsByStep.push(plan.operationIds);
    await this.#runGuarded(step.line, async () => {
      await world.inFlight.deliverAtStep(step.label);
      if (step.label !== null && 'actor' in step) await world.resumeIfUnblocked(step.actor);
      this.warningCollector?.beforeStep(step, this.#stepNumber);
      await this.#executor.execute(step, plan);
      if (step.action === 'broker' || step.action === 'thaw') await world.waitingCalls.proceed();
      await world.lockWaits.resumeSenders();
    });
    this.warningCollector?.afterStep();
    checkWaits(this.checker, step, recorder.events.slice(firstEvent));
    this.#openSteps.add({ number: this.#stepNumber, step, plan, firstEvent });
    await this.#checkFinishedSteps(this.#openSteps.takeFinished((open) => this.#isWaiting(open)));
    await this.#end();
  }

  /**
   * Delivers everything still in flight. With `drain`, every process then finishes its work, restarts once and runs
   * until idle, without further faults. The branch's recovery follows.
   */
  async finish(drain: boolean): Promise<void> {
    const { world } = this;
    if (!drain && world.inFlight.size === 0 && world.waitingCalls.size === 0) {
      // Also check the steps that will never get a reply because their sender is frozen or blocked.
      await this.#checkFinishedSteps(this.#openSteps.takeAll());
      world.modules?.checkFinished();
      return;
    }
    const stopped = [...world.processes.values()].filter(({ isShutDown }) => isShutDown).map(({ name }) => name);
    const subject = drain ? { count: world.processes.size, stopped } : {};
    this.#begin({ line: null, actor: null, action: drain ? 'drain' : 'arrivals', subject, ask: null, say: null });
    await this.#runGuarded(null, async () => {
      await world.finishRequests();
      await this.#checkFinishedSteps(this.#openSteps.takeAll());
      if (drain) await this.#executor.drain();
      await world.lockWaits.resumeSenders();
      if (drain && world.options.branch.recoveryMilliseconds !== undefined) {
        await world.queryInvariants('recovery');
        await recover(world);
      }
    });
    await this.#end();
  }

  /** Records why and where PostgreSQL or an external handler became unusable, and ends the current step. */
  stop(error: StoppingError): void {
    const { recorder } = this.world;
    this.stopSite = findSite(error);
    if (error instanceof ProgramStopped) recorder.emit(error.event);
    if (error instanceof EngineBroken && error.statement !== null)
      recorder.hints.push({ kind: 'engine-crash', line: this.#currentStep?.line ?? 1, statement: error.statement });
    recorder.emit({
      kind: 'run-stopped',
      step: this.#stepNumber,
      line: this.#currentStep?.line ?? null,
      why: stopReason(error),
      limit: error instanceof LimitExceeded ? error.value : null,
    });
    // Uncommitted rows can no longer be queried.
    if (this.#currentStep) recorder.emit({ kind: 'step-ended', step: this.#stepNumber, uncommitted: [] });
    this.#currentStep = null;
  }

  #subjectOf(step: Step): StepSubject {
    const subject = toStepSubject(step);
    if (step.action === 'run') return this.#withRunningRequest(subject, step);
    if (!isActorStep(step)) return subject;
    const actor = this.world.participant(step.actor);
    if (!(actor instanceof Actor)) return subject;
    if ((step.each !== null || step.unless) && actor.countRequests(step) === 0) {
      const isEmpty = step.each !== null && actor.countRequests({ ...step, unless: undefined }) === 0;
      return { ...subject, skippedBy: isEmpty ? 'each' : 'unless' };
    }
    const text = subject.text ?? subject.event ?? '';
    if (step.action === 'sql' || !text.includes('${')) return subject;
    return { ...subject, values: actor.evaluateReferences(text, step.each) };
  }

  /** A request waits behind the earlier ones, so a step may run another request than its own. */
  #withRunningRequest(subject: StepSubject, { actor, request, until, order }: Step & { action: 'run' }): StepSubject {
    const process = this.world.processes.get(actor);
    const [running] = process?.unfinishedRequests ?? [];
    const onlyContinues = request === null && process?.isInUnit;
    if (!running || onlyContinues || until === 'idle' || order) return subject;
    return { ...subject, text: requestText(running) };
  }

  /** Whether the step's process or session still waits for a reply. */
  #isWaiting(step: Step): boolean {
    if (step.action === 'run') return this.world.participant(step.actor).waiting;
    if (!isActorStep(step)) return false;
    const participant = this.world.participant(step.actor);
    return participant instanceof Actor && participant.awaitsReplyTo(step);
  }

  /** Records the unfired faults of finished steps and checks their expectations. */
  async #checkFinishedSteps(finished: readonly OpenStep[]): Promise<void> {
    const { recorder } = this.world;
    const findEvents = createEventFinder(finished, recorder.events);
    for (const open of finished) {
      const { number, step, plan } = open;
      const isExternalHandler = 'actor' in step && this.world.processes.get(step.actor)?.spec.externalHandler;
      const handlerFlag = isExternalHandler && ({ byExternalHandler: true } as const);
      for (const { line, operation, codeLine, fault, occurrence } of plan.unfiredFaults()) {
        recorder.emit({
          kind: 'fault-unfired',
          step: number,
          line,
          operation,
          ...(codeLine && { codeLine }),
          fault: fault.kind,
          occurrence,
          ...handlerFlag,
        });
      }
      const events = findEvents(open);
      // Query the invariants only now, so that they see the changes of a delayed request.
      const canCheckAll = !step.expect?.state.violates || (await this.world.queryInvariants('step'));
      const operations = findStepOperations(step, events, plan.operationIds);
      // An external handler deals with errors itself, including when a `thaw` or `kill-session` step resumes it.
      if (!isExternalHandler) checkStep(this.checker, canCheckAll ? step : withoutViolates(step), events, operations);
      recorder.notes.push(...errorNotes(step, number, operations, recorder));
    }
  }

  /** Adds the step's position to an UnsupportedError. Records a missing value or a KafkaRejection as a skip. */
  async #runGuarded(line: number | null, act: () => Promise<void>): Promise<void> {
    const { driverSessions } = this.world;
    try {
      await this.#interruptWaits();
      await this.world.modules?.settle();
      await act();
      await this.world.modules?.settle();
      await this.world.checkCommits();
      this.world.checkMemory();
      driverSessions.throwIfUnsupported();
    } catch (error) {
      if (error instanceof UnsupportedError)
        throw withSite(new StepRefused(this.#stepNumber, line, driverSessions.withTracedNames(error)), findSite(error));
      const { recorder } = this.world;
      if (error instanceof NoValue) recorder.emit(error.skipEvent);
      else if (error instanceof KafkaRejection) {
        const why = error.code === 'retries' ? 'no-retry-left' : 'refused';
        recorder.emit({ kind: 'step-skipped', why, subject: error.code });
      } else throw error;
    }
  }

  /** If an external handler has canceled a blocked statement or disconnected, that takes effect when a step begins. */
  async #interruptWaits(): Promise<void> {
    for (const { host, state } of this.world.processes.values()) {
      if (!host || state !== 'waiting') continue;
      await host.connections.interruptWaits();
      await this.world.lockWaits.resumeSenders();
    }
  }

  #begin(step: Omit<StepBegan, 'kind' | 'step'>): void {
    this.#currentStep = { kind: 'step-began', step: ++this.#stepNumber, ...step };
    this.#firstEventIndex = this.world.recorder.events.length;
    this.world.recorder.emit(this.#currentStep);
  }

  /** Fails the run for invalid SQL in the running step, unless an expectation has already failed with that error. */
  #checkSql(): void {
    const { recorder, options } = this.world;
    const events = recorder.events.slice(this.#firstEventIndex);
    for (const { operation, code, message, missingValue } of findInvalidSql(events, this.world, options.branch.steps)) {
      const key = `${operation.actor} ${code} ${operation.sql?.text}`;
      const isReported = (event: TraceEvent) =>
        event.kind === 'expectation' && !event.met && event.found.includes(code);
      if (this.#reportedSql.has(key) || events.some(isReported)) continue;
      this.#reportedSql.add(key);
      const codeLine = findCodeLine(operation, options.scenario);
      // The final drain has no line of its own.
      const lastStepLine = options.branch.steps.at(-1)?.line ?? 1;
      const stepLine = this.#currentStep?.line ?? lastStepLine;
      const line = codeLine ?? stepLine;
      const expectation = { line, subject: 'error', expected: ['-'], found: [code], met: false };
      recorder.emit({ kind: 'expectation', ...expectation, isInvalidSql: true });
      const hint = findSqlErrorHint(operation, options.scenario);
      if (hint) recorder.hints.push({ kind: hint, line, code });
      const note = { step: this.#stepNumber, line, message, statement: null, position: null, missingValue };
      const earlierIndex = recorder.notes.findIndex((other) => other.step === note.step && other.message === message);
      if (earlierIndex < 0) recorder.notes.push(note);
      else if (codeLine !== null) recorder.notes[earlierIndex] = note;
    }
  }

  async #end(): Promise<void> {
    this.#checkSql();
    const { world } = this;
    const event = { kind: 'step-ended', step: this.#stepNumber, uncommitted: await world.uncommitted() } as const;
    const showsGroups = this.#currentStep?.action === 'check' || this.#currentStep?.action === 'say';
    world.recorder.emit(showsGroups ? { ...event, rebalances: estimateRebalances(world) } : event);
    this.#currentStep = null;
  }
}

function stopReason(error: StoppingError) {
  if (error instanceof ProgramStopped) return 'program';
  if (error instanceof LimitExceeded) return error.limit;
  return error instanceof ServerUnavailable ? 'server-gone' : 'broken';
}

/** `violates` cannot be checked if the invariant queries did not run. */
function withoutViolates(step: Step): Step {
  const { expect } = step;
  return expect ? { ...step, expect: { ...expect, state: { ...expect.state, violates: null } } } : step;
}
