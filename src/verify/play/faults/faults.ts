import { isRequest } from '../../inputs.js';
import type { Fault, Poison, ServerRestart } from '../../schedule.js';
import type { SendInput } from '../../service-file/service.js';
import { timing } from '../../timing.js';
import { ChangeInjection } from './at-change.js';
import { RefusalInjection, StatementInjection } from './at-statement.js';
import { Injection, type Stage } from './injection.js';

/** A malformed record. The value is not JSON, and its first byte rules out Protobuf and the Schema Registry format. */
export const garbage = { key: 'inbox-sim', value: '?not a message' };

/** The faults of one run. Each is armed when the previous one fires. */
export class Faults {
  readonly #armed: Injection[] = [];

  constructor(
    readonly faults: readonly Fault[],
    readonly stage: Stage,
  ) {}

  get isArmed(): boolean {
    return this.#armed.length > 0;
  }

  get fired(): number {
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
    if (injection instanceof RestartInjection || injection instanceof GarbageInjection) await injection.happen();
  }

  #armNext(): Injection | null {
    const fault = this.faults[this.#armed.length];
    if (!fault) return null;
    const onFired = () => {
      this.stage.onFired();
      this.#armNext();
    };
    const injection = injectionOf(fault, { ...this.stage, onFired });
    this.#armed.push(injection);
    return injection;
  }
}

function injectionOf(fault: Fault, stage: Stage): Injection {
  switch (fault.kind) {
    case 'statement':
      return new StatementInjection(stage, fault);
    case 'refusal':
      return new RefusalInjection(stage, fault);
    case 'server-restart':
      return new RestartInjection(stage, fault);
    case 'garbage':
      return new GarbageInjection(stage, fault);
    default:
      return new ChangeInjection(stage, fault);
  }
}

class RestartInjection extends Injection {
  constructor(
    stage: Stage,
    readonly fault: ServerRestart,
  ) {
    super(stage);
  }

  /**
   * Takes the server down. A record is sent while PostgreSQL is down. In other cases the input would simply fail, so
   * this waits until the server is back.
   */
  async happen(): Promise<void> {
    const { harness } = this.stage;
    const { server, input, isSilent } = this.fault;
    if (isSilent) {
      for (const stream of harness.servers.proxy?.streams() ?? []) stream.goSilent();
      harness.journal.add({ kind: 'server', server, what: 'silent' });
      return void this.fires();
    }
    const comeBack = (server === 'kafka' ? harness.servers.port : harness.servers.proxy)?.goAway();
    harness.journal.add({ kind: 'server', server, what: 'away' });
    this.fires();
    const absence = harness.pause(timing.away).then(() => {
      comeBack?.();
      harness.journal.add({ kind: 'server', server, what: 'back' });
    });
    this.goOn(absence);
    if (server === 'kafka' || isRequest(harness.service.input[input])) await absence;
  }
}

class GarbageInjection extends Injection {
  constructor(
    stage: Stage,
    readonly fault: Poison,
  ) {
    super(stage);
  }

  /**
   * Produces the malformed record with a distinct key and no headers. Otherwise an inbox could treat the real input as
   * its duplicate.
   */
  async happen(): Promise<void> {
    const { harness } = this.stage;
    const next = harness.service.input[this.fault.input] as SendInput;
    harness.journal.add({ kind: 'garbage', topic: next.topic });
    await harness.client.produce({ ...next, ...garbage, partition: harness.client.partitionOf(next), headers: [] });
    this.fires();
  }
}
