import { isRequest } from '../../model/inputs.js';
import type { Fault, PoisonFault, ServerRestart } from '../../model/schedule.js';
import { timing } from '../../model/timing.js';
import type { SendInput } from '../../service-file/service.js';
import { SideEffectInjection } from './at-side-effect.js';
import { RejectedWriteInjection, StatementInjection } from './at-statement.js';
import { Injection, type InjectionContext } from './injection.js';

/** A malformed record. The value is not JSON, and its first byte rules out Protobuf and the Schema Registry format. */
export const malformedRecord = { key: 'inbox-sim', value: '?not a message' };

/** The faults of one run. Each is armed when the previous one fires. */
export class FaultSequence {
  readonly #armed: Injection[] = [];

  constructor(
    readonly faults: readonly Fault[],
    readonly context: InjectionContext,
  ) {}

  get isArmed(): boolean {
    return this.#armed.length > 0;
  }

  get firedCount(): number {
    return this.#armed.filter(({ hasFired }) => hasFired).length;
  }

  get lastHitAt(): number {
    return this.#armed[0]?.lastHitAt ?? 0;
  }

  get isBusy(): boolean {
    return this.#armed.some(({ isBusy }) => isBusy);
  }

  /** Arms the first fault, and resolves when its input can be sent. */
  async arm(): Promise<void> {
    const injection = this.#armNext();
    if (injection instanceof RestartInjection || injection instanceof MalformedRecordInjection)
      await injection.inject();
  }

  #armNext(): Injection | null {
    const fault = this.faults[this.#armed.length];
    if (!fault) return null;
    const onFired = () => {
      this.context.onFired();
      this.#armNext();
    };
    const injection = createInjection(fault, { ...this.context, onFired });
    this.#armed.push(injection);
    return injection;
  }
}

function createInjection(fault: Fault, context: InjectionContext): Injection {
  switch (fault.kind) {
    case 'statement':
      return new StatementInjection(context, fault);
    case 'refusal':
      return new RejectedWriteInjection(context, fault);
    case 'server-restart':
      return new RestartInjection(context, fault);
    case 'garbage':
      return new MalformedRecordInjection(context, fault);
    default:
      return new SideEffectInjection(context, fault);
  }
}

class RestartInjection extends Injection {
  constructor(
    context: InjectionContext,
    readonly fault: ServerRestart,
  ) {
    super(context);
  }

  /**
   * Takes the server down. A record is sent while PostgreSQL is down. In other cases the input would simply fail, so
   * this waits until the server is back.
   */
  async inject(): Promise<void> {
    const { harness } = this.context;
    const { server, input, isSilent } = this.fault;
    if (isSilent) {
      for (const stream of harness.servers.proxy?.streams() ?? []) stream.goSilent();
      harness.journal.add({ kind: 'server', server, what: 'silent' });
      return void this.recordHit();
    }
    const resume = (server === 'kafka' ? harness.servers.port : harness.servers.proxy)?.startOutage();
    harness.journal.add({ kind: 'server', server, what: 'away' });
    this.recordHit();
    const downtime = harness.pause(timing.serverDowntime).then(() => {
      resume?.();
      harness.journal.add({ kind: 'server', server, what: 'back' });
    });
    this.runInBackground(downtime);
    if (server === 'kafka' || isRequest(harness.service.input[input])) await downtime;
  }
}

class MalformedRecordInjection extends Injection {
  constructor(
    context: InjectionContext,
    readonly fault: PoisonFault,
  ) {
    super(context);
  }

  /**
   * Produces the malformed record with a distinct key and no headers. Otherwise an inbox could treat the real input as
   * its duplicate.
   */
  async inject(): Promise<void> {
    const { harness } = this.context;
    const next = harness.service.input[this.fault.input] as SendInput;
    harness.journal.add({ kind: 'garbage', topic: next.topic });
    await harness.client.produce({
      ...next,
      ...malformedRecord,
      partition: harness.client.partitionOf(next),
      headers: [],
    });
    this.recordHit();
  }
}
