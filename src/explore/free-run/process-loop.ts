import { assertDefined } from '../../common/base/assert.ts';
import type { FaultKind } from '../../common/model/fault.ts';
import { isApplied } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import { FaultPlan } from '../../simulator/engine/operations/fault-plan.ts';
import type { Process, UnitRunResult } from '../../simulator/engine/participants/process.ts';
import { listProcessInstructions } from '../../simulator/programs/inline/programs.ts';
import type { Request } from '../../simulator/programs/ports.ts';
import type { RecordRef, TraceEvent } from '../../simulator/trace/event.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { FailedAttempts } from './failed-attempts.ts';
import { serializationFailure } from './failures.ts';
import { createFault, type Move } from './move.ts';
import type { RepliesSeen } from './replies-seen.ts';
import { readsChanges } from './run-state.ts';

/** Runs a process's units of work in a free run. Add any new field to `fingerprint`. */
export class ProcessLoop {
  readonly process: Process;
  readonly replies: RepliesSeen;
  readonly sharesDatabase: boolean;
  /** The process found no work and sleeps until another participant wakes it. */
  isIdle = false;
  /** Whether its code has a `wait`. Otherwise, a notification does not affect it. */
  readonly awaitsNotifications: boolean;
  currentRequest: Request | null = null;
  /** Client requests not yet handed to the process. */
  #requests: readonly Request[];
  /** The process takes no more work until it restarts. */
  #isStopped = false;
  /** Whether a fault has hit the current unit of work. */
  #hadFault = false;
  /** The program's memory at the start of the current unit of work, as JSON. */
  #memoryAtUnitStart = '';
  /** The records that were not applied, although no fault hit them, since the last one that was. */
  readonly #failedAttempts = new FailedAttempts();
  /**
   * The records whose latest outcome since the process started is `unknown`; null if no further redelivery is allowed.
   */
  #failedRecords: readonly RecordRef[] | null;

  constructor(
    process: Process,
    requests: readonly Request[],
    getsRedelivery: boolean,
    replies: RepliesSeen,
    sharesDatabase: boolean,
  ) {
    this.process = process;
    this.replies = replies;
    this.sharesDatabase = sharesDatabase;
    this.#requests = requests;
    this.awaitsNotifications = listProcessInstructions(process.spec).some(({ kind }) => kind === 'wait');
    this.#failedRecords = getsRedelivery ? [] : null;
  }

  /** Everything in a process that can affect its later moves. The search ignores any other difference. */
  get fingerprint(): unknown {
    const { process } = this;
    const { connection, stream, request, ids, memory, producer } = process.volatileState ?? {};
    const streamPosition = readsChanges(process) && stream?.slot && stream.position;
    const client = connection && [connection.lostInTransaction, connection.killFailure, connection.clientInTransaction];
    const status = [
      process.state,
      this.isIdle,
      this.#isStopped,
      this.#hadFault,
      this.#failedAttempts.fingerprint,
      this.#failedRecords,
    ];
    return [
      status,
      [this.#requests, this.currentRequest, request, ids],
      // The current memory may contain a timestamp, which cannot be derived from the replies.
      [this.#memoryAtUnitStart, JSON.stringify(memory)],
      this.replies.fingerprint(process.name, process.unit),
      client,
      streamPosition,
      producer?.keylessPositions,
      this.awaitsNotifications && process.notificationWait?.fingerprint,
    ];
  }

  /** The record that would be redelivered. */
  get failedRecord(): RecordRef | undefined {
    return this.process.state === 'ready' && !this.#isStopped ? this.#failedRecords?.[0] : undefined;
  }

  /** Moves the consumer back to its failed record. The program keeps its memory, as after a rebalance. */
  redeliver(): void {
    const { partition, offset } = assertDefined(this.failedRecord, 'failed record');
    this.#failedRecords = null;
    this.isIdle = false;
    this.process.seek(partition, offset);
  }

  restart(): void {
    this.process.start();
    this.isIdle = false;
    this.#isStopped = false;
    this.#hadFault = false;
    this.#memoryAtUnitStart = '';
    this.#failedAttempts.clear();
    if (this.#failedRecords) this.#failedRecords = [];
  }

  async shutDown(): Promise<void> {
    await this.process.end('stopped');
    this.restart();
  }

  /** Lets a process that gave up try again, because time has passed. */
  retry(): void {
    this.#isStopped = false;
    this.#failedAttempts.clear();
    this.process.keepPolling();
  }

  /** Sends the next operation, with the fault if one is given. */
  async sendNextOperation(kind: FaultKind | null, move?: Move): Promise<void> {
    const { process } = this;
    const { name, retryPolicy } = assertDefined(process.nextCall, `operation of ${process.name}`);
    const fault = kind && createFault(kind, name, { form: move?.form, retryPolicy });
    const faults = fault ? [{ line: 0, operation: name, fault, occurrence: 1 }] : [];
    const firstEventIndex = process.world.recorder.events.length;
    this.#hadFault ||= kind !== null;
    const pause = this.sharesDatabase ? 'next-or-implicit-commit' : 'next';
    this.#afterRun(await process.runUnit(new FaultPlan(faults), pause));
    // An empty fetch that only reset the position still waits for its record.
    if (process.world.recorder.events.slice(firstEventIndex).some(({ kind }) => kind === 'position-moved'))
      this.isIdle = false;
  }

  async runToNextOperation(): Promise<void> {
    const { process } = this;
    while (process.state === 'ready' && !process.nextCall && !process.isAsleep && !this.isIdle && !this.#isStopped) {
      const [request = null, ...requests] = this.#requests;
      process.submitRequest(request);
      this.currentRequest = request;
      this.#requests = requests;
      this.#memoryAtUnitStart = JSON.stringify(process.volatileState?.memory);
      this.#afterRun(await process.runUnit(new FaultPlan([]), 'next'));
    }
  }

  observe(event: TraceEvent): void {
    if (!this.#failedRecords || event.kind !== 'concluded' || event.process !== this.process.name) return;
    const others = this.#failedRecords.filter((record) => recordName(record) !== recordName(event.record));
    this.#failedRecords = event.outcome === 'unknown' ? [...others, event.record] : others;
  }

  #afterRun(result: UnitRunResult): void {
    if (result === 'waiting') this.process.whenResumed(async (laterResult) => this.#afterRun(laterResult));
    if (result === 'paused' || result === 'waiting') return;
    const hadFault = this.#hadFault;
    this.#hadFault = false;
    // After a failed poll, a restart makes sense only once something has changed.
    this.isIdle = (result === 'idle' || this.process.hasExited) && !hadFault;
    const failedRecord = result === 'handled' && !hadFault ? this.#unknownRecord : '';
    if (failedRecord === '') this.#failedAttempts.clear();
    else this.#failedAttempts.add(failedRecord, this.#hadSerializationFailure ? 'conflict' : 'error');
    this.#isStopped = result === 'stopped' || this.#failedAttempts.isExhausted;
  }

  /** Whether an operation of the last unit of work failed with a serialization failure. */
  get #hadSerializationFailure(): boolean {
    const { name, world } = this.process;
    const operations = eventsOf(world.recorder.events, 'operation').filter(({ actor }) => actor === name);
    return operations.some(
      ({ unit, error }) => unit === operations.at(-1)?.unit && error?.code === serializationFailure,
    );
  }

  /** The name of the last handled record if it was not applied, otherwise an empty string. */
  get #unknownRecord(): string {
    const lastOutcome = this.process.world.recorder.lastConcluded.get(this.process.name);
    return lastOutcome && !isApplied(lastOutcome.outcome) ? recordName(lastOutcome.record) : '';
  }
}
