import { limits } from '../../common/base/limits.ts';
import { type FaultKind, outlastsRetries } from '../../common/model/fault.ts';
import { recordName } from '../../common/model/record.ts';
import type { ModuleChoice, RebalanceEffect } from '../../simulator/engine/participants/module-runtime.ts';
import type { OperationDone } from '../../simulator/trace/event.ts';
import type { EntryStart } from '../entry/loaded-entry.ts';
import type { PendingCall, ProgramInstance } from '../instance/instance.ts';
import { clearRequestTimeouts } from '../kafka/client-timers.ts';
import { ServiceBroker } from '../kafka/service-broker.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';
import { type RunUntil, WorkLoop } from './work-loop.ts';

/** Follows a service, which runs its own loop. A unit of work lasts from a fetch until its consumer polls again. */
export class EntryLoop extends WorkLoop {
  readonly broker = new ServiceBroker(this.instance, this.records);
  /** How far the service's clock is ahead while its pools close their idle connections. */
  idleMilliseconds = 0;
  /** The first turn after its consumer began to poll. */
  firstPollTurn: number | null = null;
  /** Whether the client has got records since it last polled. */
  #hasBatch = false;
  /** The latest operation of this unit of work that failed. */
  #failedOperation: number | null = null;

  constructor(instance: ProgramInstance, entry: EntryStart) {
    super(instance);
    instance.openKafka = (peer) => this.broker.connect(peer);
    instance.noteSeek = (seek) => this.broker.polls.noteSeek(seek);
    instance.findClockLead = () => this.idleMilliseconds + this.broker.members.findClockLead();
    this.start(
      () => entry.evaluate(),
      () => {
        if (!this.hasOwnLoop) return;
        this.isBusy = false;
        this.hasStarted = true;
      },
    );
  }

  get hasOwnLoop(): boolean {
    return this.role === 'poller';
  }

  get canStartUnit(): boolean {
    const { polls } = this.broker;
    return polls.positions.length > 0 && !polls.isFetching && this.busyPolls <= limits.modules.busyPolls;
  }

  get unitChoices(): ModuleChoice[] {
    // kafkajs repeats a lost fetch for ever, without a backoff.
    return [
      { action: 'fetch', retriedFaults: ['error'] },
      { action: 'fetch', isPartial: true },
    ];
  }

  get hasShutdownHook(): boolean {
    return this.instance.processEvents.listenerCount('SIGTERM') > 0;
  }

  get nextShutdownTimer(): VirtualTimer | undefined {
    return this.instance.timers.pending.find(({ origin }) => origin !== null);
  }

  override get isInHandler(): boolean {
    return this.#hasBatch && !this.instance.isStopping;
  }

  /** Whether a rebalance would interrupt anything. */
  get hasWorkInFlight(): boolean {
    const { tested } = this.broker.members;
    const isMember = tested !== null && !tested.isEvicted && !tested.mustRejoin;
    const isCommitting = this.instance.calls.some(({ signal }) => signal.call.name === 'commit-offset');
    return isMember && (isCommitting || this.uncommittedRecord !== undefined);
  }

  /** Whether its consumer has stopped, has paused, or keeps retrying a record. */
  get isStalled(): boolean {
    const { positions } = this.broker.polls;
    const assigned = this.instance.process.consumer?.client.assigned() ?? [];
    return positions.length < assigned.length || positions.some((position) => this.records.hasFailedAt(position));
  }

  override get progress(): unknown {
    return [this.isBusy, this.broker.polls.positions];
  }

  override get fingerprint(): unknown {
    return [super.fingerprint, [...this.broker.producers.appended]];
  }

  override findRetriedFaults({ signal, codeLine = 0 }: PendingCall): readonly FaultKind[] | null {
    const { name } = signal.call;
    // An auto-commit has no line in the service, and kafkajs does not retry it.
    const isOwnCommit = name === 'commit-offset' && Boolean(this.instance.module.sites[codeLine - 1]?.location);
    return name === 'produce' || isOwnCommit ? ['lost-request', 'lost-reply', 'error'] : null;
  }

  override observe(event: OperationDone, mayHaveWritten: boolean): void {
    super.observe(event, mayHaveWritten);
    this.broker.lastingFaults.isCurrent = outlastsRetries(event.fault);
    if (!event.error) return;
    this.hasSeenError = true;
    this.#failedOperation = event.id;
  }

  override async settle(): Promise<void> {
    const { instance } = this;
    const { polls, members } = this.broker;
    if (members.hasOutdatedAssignment) this.#interruptMember({ isEvicted: true, failsHeartbeat: false });
    await instance.settle();
    if (instance.calls.length === 0 || instance.exitedAt) members.checkSubscriptions();
    await this.broker.lastingFaults.runRetries();
    await polls.refresh();
    clearRequestTimeouts(instance.timers);
    if (instance.exitedAt) this.#concludeOldest();
    else if (!instance.isStopping) this.#followConsumer();
  }

  /** A service gets SIGTERM at once, even during a unit of work. */
  shutDown(runUntil: RunUntil): Promise<void> {
    this.instance.post('SIGTERM', () => this.instance.processEvents.emit('SIGTERM', 'SIGTERM'));
    return runUntil(() => false);
  }

  beginNext(_request: unknown, isPartial: boolean): PendingCall {
    this.beginUnit();
    this.#failedOperation = null;
    return this.broker.polls.createFetch(isPartial, (records) => {
      this.#hasBatch = Boolean(records?.length);
      if (records?.length) this.records.holdBatch(records);
      if (records && records.length > 2) this.instance.module.behaviors.add('large-batch');
    });
  }

  /** Makes its consumer rejoin the group. */
  rebalance(effect: RebalanceEffect): void {
    const { name, group, world } = this.instance.process;
    if (!group) return;
    const cause = effect.isEvicted ? 'UNKNOWN_MEMBER_ID' : 'REBALANCE_IN_PROGRESS';
    world.recorder.emit({ kind: 'membership-lost', process: name, group: group.name, topic: group.topic, cause });
    this.#interruptMember(effect);
  }

  #interruptMember({ isEvicted, failsHeartbeat }: RebalanceEffect): void {
    this.hasSeenError = true;
    this.facts.hadFault = true;
    const { tested } = this.broker.members;
    if (tested) {
      tested.isEvicted ||= isEvicted;
      tested.mustRejoin ||= failsHeartbeat;
    }
    // It changes the replies that need no operation, so it belongs in the history.
    this.instance.post(['rebalance', isEvicted, failsHeartbeat], () => {});
  }

  #followConsumer(): void {
    const { consumer } = this.instance.process;
    if (!consumer) return;
    const { polls, members } = this.broker;
    const repeated: string[] = [];
    polls.moveConsumer(consumer, (position) => {
      repeated.push(recordName(position));
      this.records.failFrom(position, this.#failedOperation);
    });
    if (repeated.length > 0) {
      this.busyPolls = this.failures.has(repeated.join()) ? this.busyPolls + 1 : 0;
      this.countFailure(repeated.join());
    }
    const { tested } = members;
    if (!tested) this.#concludeOldest();
    const isResting = polls.positions.length > 0 || tested?.partitions?.length === 0;
    if (!isResting) this.isBusy = true;
    else if (this.isBusy) {
      this.hasStarted = true;
      this.firstPollTurn ??= this.instance.turns + 1;
      this.endUnit(this.#hasBatch ? 'handled' : 'idle');
      this.#hasBatch = false;
    }
  }

  /** Call it when the consumer has stopped. The report then names the error that stopped it. */
  #concludeOldest(): void {
    const record = this.uncommittedRecord;
    if (this.#hasBatch && record && !this.instance.isStopping) this.records.failFrom(record, this.#failedOperation);
    this.#hasBatch = false;
  }
}
