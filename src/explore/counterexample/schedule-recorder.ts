import { assert, assertDefined } from '../../common/base/assert.ts';
import { formatDuration } from '../../common/base/time.ts';
import { type DelayKind, type FaultKind, isDelay, REBALANCE, SHUTDOWN } from '../../common/model/fault.ts';
import { IMPLICIT_COMMIT, type Operation } from '../../common/model/names.ts';
import { countAtSite, type OperationSite } from '../../common/model/operation-site.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { isProgress } from '../../simulator/engine/recovery.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import { allOperations } from '../../simulator/programs/operations.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { ScheduledFault, ScheduledStep } from '../../simulator/scenario/generate/schedule.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import type { FreeRun } from '../free-run/free-run.ts';
import type { ModuleLoop, OrderedStep } from '../free-run/module-loop.ts';
import { createFault, extendsSlowStatement, type Move } from '../free-run/move.ts';
import { type RunSetup, startRun } from '../free-run/setup.ts';
import type { WorkLog } from '../free-run/work-log.ts';
import { type FinalCheckResult, finishAndCheck } from '../search/end-check.ts';

/** Consecutive operations of one process within one unit of work. A turn becomes one `run` step. */
interface Turn {
  readonly process: string;
  readonly unit: number;
  /** Whether the turn resumes a unit of work that an earlier turn paused. */
  readonly resumesUnit: boolean;
  readonly request: Request | null;
  readonly operations: OperationSite[];
  readonly faults: ScheduledFault[];
  autocommitWrites: number;
  /** The operation that the process is paused before. Null if its unit of work ended, undefined while it waits. */
  next: OperationSite | null | undefined;
  /** Whether the process had to wait for a reply. That ends the turn, because the process resumes by itself. */
  hasWaited: boolean;
  readonly firstPartition?: number;
  /** Set if a delayed operation arrives right before this turn. */
  readonly label?: string;
}

interface DelayedOperation {
  /** The faults of the operation's step, and this operation's index among them. */
  readonly faults: ScheduledFault[];
  readonly index: number;
  readonly kind: DelayKind;
}

/** Runs the moves from the start, and returns them as steps. */
export async function recordSteps(
  setup: RunSetup,
  moves: readonly Move[],
  server: DatabaseServer,
): Promise<ScheduledStep[]> {
  const recorder = new ScheduleRecorder(await startRun(setup, server));
  try {
    for (const move of moves) await recorder.take(move);
    return recorder.steps();
  } finally {
    await recorder.run.world.close();
  }
}

/** Records the moves of a free run as equivalent scenario steps. */
export class ScheduleRecorder {
  readonly run: FreeRun;
  readonly #steps: (ScheduledStep | Turn)[] = [];
  /** Delayed operations, by sender. */
  readonly #inFlight = new Map<string, DelayedOperation[]>();
  /** Arrivals since the last step. Their delays will end at a label on the next step. */
  #arrivals: DelayedOperation[] = [];
  /** For each actor, the index in the original branch of its latest autocommit write. */
  readonly #writeSteps = new Map<string, number>();
  readonly #startedUnits = new Set<string>();

  constructor(run: FreeRun) {
    this.run = run;
  }

  /** Runs a move and records it. */
  async take(move: Move): Promise<void> {
    const { run } = this;
    const { actor, action, fault, codeLine, milliseconds } = move;
    const operation = [...allOperations, IMPLICIT_COMMIT].find((name) => name === action);
    const moduleLoop = run.moduleLoops.get(actor);
    if (extendsSlowStatement(move)) return this.#takeExtension(move);
    if (action === 'tick') return this.#takeTick(move);
    if (fault === REBALANCE) return this.#takeRebalance(move);
    if (moduleLoop && fault !== SHUTDOWN && (operation || action === 'start'))
      return this.#takeChoice(move, moduleLoop);
    const uncommittedWrite = run.uncommittedStep(actor);
    if (fault === SHUTDOWN) this.#add({ restart: actor, isShutdown: true });
    else if (milliseconds) this.#add({ yaml: `advance: ${formatDuration(milliseconds)}`, isLateAdvance: true });
    else if (action === 'step' || action === 'advance')
      this.#add({ step: assertDefined(run.nextStep(actor), 'next step') });
    else if (action === 'restart') this.#add({ restart: actor });
    else if (move.absent) this.#add(describeAbsence(move.absent));
    else if (action === 'stand-by') this.#add({ crash: actor, isStandby: true });
    else if (action === 'redeliver') {
      const { partition, offset } = assertDefined(run.statusOf(actor).failedRecord, 'failed record');
      this.#add({ yaml: `${actor}: { seek: { partition: ${partition}, offset: ${offset} } }` });
    } else if (action === 'arrival') {
      const delayed = this.#inFlight.get(actor)?.shift();
      if (delayed) this.#arrivals.push(delayed);
    } else if (uncommittedWrite) this.#addCommit(actor, uncommittedWrite);
    else if (operation) this.#addOperation(actor, { operation, codeLine }, fault, move.form);
    const { firstPartition } = move;
    if (firstPartition !== undefined) Object.assign(assertDefined(this.#steps.at(-1), 'step'), { firstPartition });
    const isFaultHidden = run.hidesFault(move);
    const { stepFaults: faults } = await run.take(move);
    if (action === 'step' && run.uncommittedStep(actor)) this.#addBegin(actor);
    if (move.site && fault !== SHUTDOWN) {
      const interruption = isDelay(move.fault) || isFaultHidden ? {} : { interrupted: true };
      Object.assign(assertDefined(this.#steps.at(-1), 'step'), { faults }, interruption);
      if (isDelay(move.fault)) this.#inFlight.set(actor, [{ faults, index: 0, kind: move.fault }]);
    }
    this.#updateTurns();
  }

  async #takeRebalance(move: Move): Promise<void> {
    const group = JSON.stringify(this.run.world.participant(move.actor).group?.name);
    if (move.form)
      this.#add({ yaml: `rebalance: { group: ${group}, interrupt: [${move.actor}] }`, rejoins: move.actor });
    else
      this.#add({
        yaml: `rebalance: { group: ${group}, without: [${move.actor}], interrupt: [${move.actor}] }`,
        evicted: move.actor,
      });
    await this.run.take(move);
    this.#updateTurns();
  }

  async #takeTick(move: Move): Promise<void> {
    const { world, clock } = this.run;
    const startedAt = world.now();
    const straggler = move.straggler ?? clock.pause?.straggler;
    if (move.straggler) this.#add({ yaml: `freeze: ${straggler}` });
    await this.run.take(move).finally(() => {
      const milliseconds = world.now() - startedAt;
      const step = { yaml: `advance: ${formatDuration(milliseconds)}`, isLateAdvance: true } as const;
      if (milliseconds > 0) this.#add({ ...step, ...(move.isEarly && { isEarly: true }) });
      if (straggler && clock.pause?.isOver) this.#add({ yaml: `thaw: ${straggler}` });
    });
    this.#updateTurns();
  }

  async #takeExtension(move: Move): Promise<void> {
    await this.run.take(move).finally(() => {
      for (const milliseconds of this.run.clock.extension)
        this.#add({ yaml: `advance: ${formatDuration(milliseconds)}`, isLateAdvance: true, isExtension: true });
    });
    this.#updateTurns();
  }

  async #takeChoice(move: Move, loop: ModuleLoop): Promise<void> {
    const last = this.#steps.at(-1);
    const isOwnStep = last && 'order' in last && last.run === move.actor && this.#arrivals.length === 0;
    // A move in which the module fails is recorded too.
    await this.run.take(move).finally(() => {
      const step = loop.record(move, isOwnStep ? (last as OrderedStep) : null);
      if (step !== last) this.#add(step);
      if (isDelay(move.fault)) this.#addDelay(move.actor, step.faults, move.fault);
    });
    this.#updateTurns();
  }

  /** The delayed operation is the last one in `faults`. */
  #addDelay(sender: string, faults: ScheduledFault[], kind: DelayKind): void {
    this.#inFlight.set(sender, [...(this.#inFlight.get(sender) ?? []), { faults, index: faults.length - 1, kind }]);
  }

  #updateTurns(): void {
    for (const step of this.#steps) {
      if (!('operations' in step) || step.next !== undefined) continue;
      step.next = this.#nextOperation(step);
      step.hasWaited ||= step.next === undefined;
    }
  }

  /** Finishes the run. The steps include the rounds of the recovery in which an actor made progress. */
  async finish(work?: WorkLog): Promise<FinalCheckResult & { readonly steps: ScheduledStep[] }> {
    const steps = this.steps();
    const { events } = this.run.world.recorder;
    let unrecordedMilliseconds = 0;
    let hasProgressed = false;
    const endRound = () => {
      const round = this.#steps.splice(0).filter((step): step is ScheduledStep => !('operations' in step));
      if (!hasProgressed) return;
      steps.push({ yaml: `advance: ${formatDuration(unrecordedMilliseconds)}` }, ...round);
      unrecordedMilliseconds = 0;
      hasProgressed = false;
    };
    this.#arrivals = [];
    const result = await finishAndCheck(this.run, work, {
      onAdvance: (milliseconds) => {
        endRound();
        unrecordedMilliseconds += milliseconds;
      },
      take: async (move) => {
        const firstEventIndex = events.length;
        await this.take(move);
        hasProgressed ||= events.slice(firstEventIndex).some(isProgress);
      },
    });
    endRound();
    return { ...result, steps };
  }

  steps(): ScheduledStep[] {
    return [...this.#steps.map((step) => ('operations' in step ? toStep(step) : step)), ...this.#unstartedRequests()];
  }

  /** One step per request that a process has received but not started. Without it, a replay would lack the request. */
  #unstartedRequests(): ScheduledStep[] {
    return this.run.processes.flatMap((process) => {
      const { unit, request, next } = this.run.statusOf(process);
      if (!request || !next || this.#startedUnits.has(JSON.stringify([process, unit]))) return [];
      return [{ run: process, until: { ...this.#toPause(process, next), occurrence: 1 }, request }];
    });
  }

  #add(step: ScheduledStep | Turn): void {
    if (this.#arrivals.length > 0) {
      const label = `arrives-${this.#steps.length + 1}`;
      for (const { faults, index, kind } of this.#arrivals) {
        faults[index] = { ...assertDefined(faults[index], 'fault'), fault: { kind, until: { at: 'step', label } } };
      }
      this.#arrivals = [];
      Object.assign(step, { label });
    }
    this.#steps.push(step);
  }

  /** Puts the step that was just added into an explicit transaction. */
  #addBegin(actor: string): void {
    const write = this.#steps.pop();
    assert(write && 'step' in write, `${actor} has no step to commit`);
    this.#steps.push({ ...write, part: 'begin' }, { step: write.step, part: 'statement' });
    this.#writeSteps.set(actor, write.step);
  }

  /** Commits an actor's write. If nothing else ran since the write, restores the step as the author wrote it. */
  #addCommit(actor: string, { concludes }: Step): void {
    const step = assertDefined(this.#writeSteps.get(actor), 'write');
    const begin = this.#steps.at(-2);
    const followsOwnBegin = begin && 'part' in begin && begin.part === 'begin' && begin.step === step;
    if (followsOwnBegin && this.#arrivals.length === 0) {
      const { part: _, ...original } = begin;
      this.#steps.splice(-2, 2, original);
    } else this.#add({ step, part: 'commit', ...(!concludes && { interrupted: true }) });
  }

  #addOperation(process: string, site: OperationSite, kind: FaultKind | null, form: Move['form']): void {
    const { operation } = site;
    const { unit, request } = this.run.statusOf(process);
    const last = this.#steps.at(-1);
    const unitKey = JSON.stringify([process, unit]);
    const resumesUnit = this.#startedUnits.has(unitKey);
    this.#startedUnits.add(unitKey);
    const isSameUnit = last && 'operations' in last && last.process === process && last.unit === unit;
    // An arrival needs a new step to carry its label, and a wait ends the turn.
    const continuesTurn = isSameUnit && this.#arrivals.length === 0 && !last.hasWaited;
    const turn = continuesTurn ? last : newTurn({ process, unit, resumesUnit, request: resumesUnit ? null : request });
    if (turn !== last) this.#add(turn);
    turn.operations.push(site);
    turn.next = undefined;
    const sender = assertDefined(this.run.world.processes.get(process), 'process');
    if (sender.isAutocommitWrite(sender.nextCall)) turn.autocommitWrites++;
    if (kind === null) return;
    const occurrence = countAtSite({ operation }, turn.operations);
    const fault = {
      operation,
      occurrence,
      fault: createFault(kind, operation, { form, retryPolicy: sender.nextCall?.retryPolicy }),
    };
    turn.faults.push(fault);
    if (isDelay(kind)) this.#addDelay(process, turn.faults, kind);
  }

  #nextOperation({ process, unit }: Turn): OperationSite | null | undefined {
    const status = this.run.statusOf(process);
    if (status.isWaiting) return undefined;
    return status.unit === unit && status.next ? this.#toPause(process, status.next) : null;
  }

  /** Names a statement of inline code by its line, because all of them are called `sql`. */
  #toPause(name: string, operation: Operation): OperationSite {
    const { spec, codeLine, host } = assertDefined(this.run.world.processes.get(name), 'process');
    const instruction = listProcessInstructions(spec).find(({ line }) => line === codeLine);
    const isStatement = operation === 'sql' && instruction?.kind === 'sql' && !host;
    return isStatement ? { operation, codeLine: instruction.line } : { operation };
  }
}

function describeAbsence(absent: readonly string[]): ScheduledStep {
  const names = absent.join(', ');
  return { yaml: `say: { en: "This run is without ${names}.", ru: "Этот прогон идёт без ${names}." }`, absent };
}

function newTurn(start: Pick<Turn, 'process' | 'unit' | 'resumesUnit' | 'request'>): Turn {
  return { ...start, operations: [], faults: [], autocommitWrites: 0, next: null, hasWaited: false };
}

function toStep({
  process,
  resumesUnit,
  request,
  operations,
  faults,
  autocommitWrites,
  next,
  firstPartition,
  label,
}: Turn): ScheduledStep {
  // When a step resumes a paused unit of work, `until` does not count the step's first operation.
  const countedOperations = resumesUnit ? operations.slice(1) : operations;
  const earlierOccurrences = next ? countAtSite(next, countedOperations) : 0;
  const occurrence = next?.operation === IMPLICIT_COMMIT ? autocommitWrites : earlierOccurrences + 1;
  return {
    run: process,
    ...(next ? { until: { ...next, occurrence } } : {}),
    ...(request ? { request } : {}),
    ...(faults.length > 0 ? { faults } : {}),
    ...(firstPartition === undefined ? {} : { firstPartition }),
    ...(label === undefined ? {} : { label }),
  };
}
