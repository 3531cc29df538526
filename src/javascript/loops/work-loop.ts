import type { FaultKind } from '../../common/model/fault.ts';
import { FailedAttempts } from '../../explore/free-run/failed-attempts.ts';
import { serializationFailure } from '../../explore/free-run/failures.ts';
import { listRetriedFaults } from '../../explore/free-run/move.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { WorkResult } from '../../simulator/programs/program.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import { isBaseline } from '../instance/disturbances.ts';
import { digest } from '../instance/input-history.ts';
import type { PendingCall, ProgramInstance } from '../instance/instance.ts';
import { problems } from '../problems/problems.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';
import { BusyLoopDetector } from './busy-loop.ts';
import type { InstanceContext } from './context.ts';
import { type HeldRecord, HeldRecords } from './records.ts';

/** What has happened since the current unit of work began. */
interface UnitFacts {
  hadFault: boolean;
  hadError: boolean;
  hadConflict: boolean;
  mayHaveWritten: boolean;
  /** A digest of a poller's operations and their results. */
  work: string;
}

const newFacts = (): UnitFacts => ({
  hadFault: false,
  hadError: false,
  hadConflict: false,
  mayHaveWritten: false,
  work: '',
});

/** Runs a stopping program until `isDone` returns true, or it can go no further. */
export type RunUntil = (isDone: () => boolean) => Promise<void>;

/** Starts a program, and keeps track of its units of work. */
export abstract class WorkLoop {
  readonly instance: ProgramInstance;
  /** Null until a function starts, and for an entry. */
  context: InstanceContext | null = null;
  /** Whether the program is starting, or is in a unit of work. */
  isBusy = true;
  hasStarted = false;
  hasPolled = false;
  /** Whether any operation has failed since the start. */
  hasSeenError = false;
  /** How the latest unit of work ended. */
  result: WorkResult = 'idle';
  /** The number of consecutive polls that found work, or of an entry's attempts at the same records. */
  busyPolls = 0;
  readonly failures = new FailedAttempts();
  readonly busyLoop: BusyLoopDetector;
  protected readonly records: HeldRecords;
  protected facts = newFacts();

  constructor(instance: ProgramInstance) {
    this.instance = instance;
    this.records = new HeldRecords(instance);
    this.busyLoop = new BusyLoopDetector(instance.process.world, instance.module.busySites);
    instance.noteRestart = () => {
      this.hasSeenError = true;
      this.facts.hadFault = true;
      this.facts.hadError = true;
    };
  }

  /** Whether the program is a poller that has no function to call. */
  abstract get hasOwnLoop(): boolean;

  abstract get canStartUnit(): boolean;

  /** The ways to begin the next unit of work. */
  abstract get unitChoices(): ModuleChoice[];

  abstract get hasShutdownHook(): boolean;

  /** The earliest timer that a shutdown waits for. */
  abstract get nextShutdownTimer(): VirtualTimer | undefined;

  abstract shutDown(runUntil: RunUntil): Promise<void>;

  /** Begins a unit of work. For a handler, it returns the fetch; see `ModuleChoice.isPartial`. */
  abstract beginNext(request: Request | null, isPartial: boolean): PendingCall | null;

  get isInHandler(): boolean {
    return this.isBusy;
  }

  /** Plain data that changes when a unit of work ends. */
  get progress(): unknown {
    return this.isBusy;
  }

  get role(): string {
    return this.instance.process.spec.program;
  }

  get uncommittedRecord(): HeldRecord | undefined {
    return this.records.oldest;
  }

  get hadFault(): boolean {
    return this.facts.hadFault;
  }

  get fingerprint(): unknown {
    return [
      this.isBusy,
      this.hasSeenError,
      this.busyPolls,
      this.failures.fingerprint,
      this.isBusy && this.facts,
      this.busyLoop.fingerprint,
    ];
  }

  /** Whether the call is another idle poll of a loop that never sleeps. */
  holdsBack({ signal, codeLine }: PendingCall): boolean {
    const isHeld = this.busyLoop.holdsBack(signal.call, codeLine);
    this.instance.module.polls ||= isHeld;
    return isHeld;
  }

  /** See `ModuleChoice.retriedFaults`. */
  findRetriedFaults({ signal }: PendingCall): readonly FaultKind[] | null {
    return listRetriedFaults(signal.call.retryPolicy);
  }

  /** Call it with the final event of each operation. */
  observe(event: OperationDone, mayHaveWritten: boolean): void {
    const { name, sql, fault, error, result } = event;
    const facts = this.facts;
    // A program does not notice a lost fetch.
    if (name !== 'fetch') this.hasSeenError ||= error !== null;
    facts.hadFault ||= fault !== null;
    facts.hadError ||= error !== null;
    facts.hadConflict ||= error?.code === serializationFailure;
    if (this.role !== 'poller') return;
    facts.mayHaveWritten ||= mayHaveWritten;
    this.busyLoop.observe(event);
    if (this.isBusy && !this.hasOwnLoop) facts.work = digest([facts.work, name, sql?.text, sql?.values, result]);
  }

  /** @throws ModuleFailed */
  settle(): Promise<void> {
    return this.instance.settle();
  }

  protected start(act: () => unknown, onValue: (value: unknown) => void): void {
    const { instance } = this;
    const { name, spec, database } = instance.process;
    this.call(['start', spec.program, spec.topic, database.name], act, onValue, (error) => {
      // A service that cannot start exits, and is restarted.
      if (this.hasSeenError || (instance.isEntry && !isBaseline(instance))) instance.exit();
      else instance.fail(problems.threw(name, error));
    });
  }

  protected countFailure(record: string): void {
    const { hadFault, hadConflict } = this.facts;
    if (hadFault) this.failures.add(record, 'fault');
    else this.failures.add(record, hadConflict ? 'conflict' : 'error');
  }

  protected beginUnit(): void {
    this.isBusy = true;
    this.facts = newFacts();
    this.busyLoop.wake();
    this.instance.process.countUnit();
  }

  protected endUnit(result: WorkResult): void {
    this.isBusy = false;
    this.result = result;
    this.instance.process.consumer?.finishUnit();
  }

  /** Calls the program in the sandbox. The callbacks run outside it. */
  protected call(
    input: unknown,
    act: () => unknown,
    onValue: (value: unknown) => void,
    onError: (error: unknown) => void,
  ): void {
    const { instance } = this;
    const finish = (summary: string, continuation: () => void) => {
      instance.history.addOutput(summary, summary);
      instance.defer(continuation);
    };
    instance.post(input, () => {
      new Promise((resolve) => resolve(act())).then(
        (value) => finish('return', () => onValue(value)),
        (error: unknown) => finish('throw', () => onError(error)),
      );
    });
  }
}
