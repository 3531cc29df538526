import type { WireFault } from '../../../servers/wire/armed-faults.js';
import { troubles } from '../../../servers/wire/postgres-proxy/real-errors.js';
import { commitOf, keyOf } from '../../change.js';
import { stubErrorStatus } from '../../harness/stub-server.js';
import { changesOf } from '../../harness/watched-cluster.js';
import { isBackground } from '../../plan/sites.js';
import type { ChangeFault, LastingChange } from '../../schedule.js';
import { outageAttempts, timing } from '../../timing.js';
import { Injection, type Stage } from './injection.js';
import { whileHeld } from './while-held.js';

/**
 * A non-retriable error, so that it reaches the application. The client library would handle a retriable one itself.
 */
const kafkaError = 'UNKNOWN_SERVER_ERROR';

/** What each fault does to the request or reply of the targeted side effect. */
const onWire = {
  kill: 'late-reply',
  'kill-process': 'late-reply',
  'lost-request': 'lost-request',
  'lost-reply': 'lost-reply',
  error: 'error',
  outage: 'error',
  ...({ hold: 'delay', takeover: 'delay', delay: 'delay', sigterm: 'delay', join: 'delay', leave: 'delay' } as const),
} as const satisfies Record<ChangeFault['kind'], WireFault<string>['kind']>;

export class ChangeInjection extends Injection {
  #seen = 0;
  #attempts = 0;
  /** When the fault last fired, in the journal's observed time. */
  #firedAt = 0;
  #isArmed = true;
  /** The side effect that the rule last matched. */
  #picked: LastingChange;

  constructor(
    stage: Stage,
    readonly fault: ChangeFault,
  ) {
    super(stage);
    const { servers, journal } = stage.harness;
    const { change } = fault.site;
    const isOutage = fault.kind === 'outage';
    const times = isOutage ? Number.POSITIVE_INFINITY : 1;
    this.#picked = change;
    const reported = <const Rule extends object>(rule: Rule): Rule => {
      servers.onFired.set(rule, (sqlState) => this.#fired(sqlState));
      return rule;
    };
    switch (change.kind) {
      case 'commit':
        servers.proxy?.faults.arm(
          reported({
            ...{ operation: 'commit', times, fault: this.#wireFault(isOutage ? troubles.lasting : troubles.passing) },
            picks: ({ rows }) => this.#picks(commitOf(rows)),
          }),
        );
        break;
      case 'confirm':
        servers.proxy?.confirmFaults.arm(
          reported({
            ...{ times, fault: this.#wireFault('') },
            picks: ({ source }) => this.#picks({ kind: 'confirm', source }),
          }),
        );
        break;
      case 'call':
        servers.callFaults.arm(
          reported({
            ...{ times, fault: this.#wireFault(String(stubErrorStatus)) },
            picks: ({ stub, method }) => this.#picks({ kind: 'call', stub, method }),
          }),
        );
        break;
      default:
        servers.port.faults.arm(
          reported({
            operation: change.kind === 'offset-commit' ? 'commit-offset' : change.kind,
            ...{ times, fault: this.#wireFault(kafkaError) },
            picks: (request) => changesOf(request, journal.kafka).some((each) => this.#picks(each)),
          }),
        );
    }
  }

  #wireFault<Code extends string>(code: Code): WireFault<Code> {
    const kind = onWire[this.fault.kind];
    if (kind === 'error') return { kind, code };
    return kind === 'delay' || kind === 'late-reply' ? { kind, milliseconds: null } : { kind };
  }

  #isTheChange(change: LastingChange): boolean {
    return keyOf(change) === keyOf(this.fault.site.change);
  }

  /**
   * Whether the fault applies to this side effect. Once a database outage has begun, every commit fails, except
   * background commits.
   */
  #picks(change: LastingChange): boolean {
    const { kind, site, earlier = 0 } = this.fault;
    if (!this.#isArmed) return false;
    const goesOn = kind === 'outage' && this.#seen >= site.occurrence;
    const isHit = goesOn
      ? this.#isTheChange(change) || (change.kind === 'commit' && !isBackground(change, this.stage.reference))
      : this.#isTheChange(change) && ++this.#seen === earlier + site.occurrence;
    if (isHit) this.#picked = change;
    if (isHit && kind === 'kill-process')
      this.#freezeVictim().catch((error: unknown) => this.stage.harness.fail(error));
    return isHit;
  }

  /**
   * Freezes the process to be killed before the write goes through. The kill follows the server's reply, and a NOTIFY
   * or a fetch could wake the process before that. If no reply arrives, the write is blocked by that process, so it is
   * resumed.
   */
  async #freezeVictim(): Promise<void> {
    const { harness, stall } = this.stage;
    harness.first.copy.freeze(this.fault.process);
    await harness.waitWhile(() => !this.hasFired, Math.max(stall, timing.stall));
    if (!this.hasFired) harness.first.copy.thaw();
  }

  /** The proxy chooses the `sqlState` of an error, because it depends on the form of the commit. */
  #fired(sqlState?: string): void {
    const { harness } = this.stage;
    const { kind, process } = this.fault;
    const [change, fault] = [this.#picked, onWire[kind]];
    harness.journal.active();
    const code = sqlState ?? (change.kind === 'call' ? String(stubErrorStatus) : kafkaError);
    if (fault === 'error') harness.journal.add({ kind: 'fault', change, fault, code });
    else if (fault !== 'late-reply')
      harness.journal.add({ kind: 'fault', change, fault: fault === 'delay' ? 'held' : fault });
    if (this.#isTheChange(change)) [this.#attempts, this.#firedAt] = [this.#attempts + 1, harness.journal.watched];
    if (this.#attempts >= outageAttempts) this.#isArmed = false;
    if (!this.fires()) return;
    if (kind === 'kill') this.goOn(harness.restart('killed'));
    else if (kind === 'kill-process' && process !== undefined) this.goOn(this.#killAlone(process));
    else if (kind === 'outage') this.goOn(this.#outlastAttempts());
    else if (fault === 'delay') this.goOn(whileHeld(this.fault, this.stage));
  }

  /**
   * The other processes make the service look ready, so this waits for the baseline's startup time after the restart.
   */
  async #killAlone(process: string): Promise<void> {
    const { harness, reference } = this.stage;
    await harness.restartProcess(process);
    await harness.waitWhile(() => true, reference.plays[0].startMilliseconds);
  }

  /**
   * Ends the outage when its attempts are used up or a timeout expires. A service with growing backoff, or one that
   * gives up, might never use all attempts.
   */
  async #outlastAttempts(): Promise<void> {
    const { harness, stall } = this.stage;
    const { journal } = harness;
    const begun = journal.watched;
    const mayPause = () => Math.max(stall, timing.tail) + 2 * (this.#firedAt - begun);
    const isTrying = () => this.#isArmed && journal.watched - this.#firedAt < mayPause();
    // If a slow consumer lost its session, Kafka would reject the offset commit that shows that it dropped the record.
    harness.servers.cluster.setSessionExpiry?.(false);
    await harness.waitWhile(isTrying, Math.max(harness.service.patience, timing.outage));
    harness.servers.cluster.setSessionExpiry?.(true);
    this.#isArmed = false;
  }
}
