import type { WireFault } from '../../../servers/wire/armed-faults.js';
import { errorCategories } from '../../../servers/wire/postgres-proxy/real-errors.js';
import { stubErrorStatus } from '../../harness/stub-server.js';
import { requestSideEffects } from '../../harness/watched-cluster.js';
import type { SideEffect, SideEffectFault } from '../../model/schedule.js';
import { sideEffectKey, toCommitEffect } from '../../model/side-effect.js';
import { outageAttempts, timing } from '../../model/timing.js';
import { isBackground } from '../../plan/fault-points.js';
import { Injection, type InjectionContext } from './injection.js';
import { runWhileHeld } from './while-held.js';

/**
 * A non-retriable error, so that it reaches the application. The client library would handle a retriable one itself.
 */
const kafkaError = 'UNKNOWN_SERVER_ERROR';

/** What each fault does to the request or reply of the targeted side effect. */
const wireFaultByKind = {
  kill: 'late-reply',
  'kill-process': 'late-reply',
  'lost-request': 'lost-request',
  'lost-reply': 'lost-reply',
  error: 'error',
  outage: 'error',
  ...({ hold: 'delay', takeover: 'delay', delay: 'delay', sigterm: 'delay', join: 'delay', leave: 'delay' } as const),
} as const satisfies Record<SideEffectFault['kind'], WireFault<string>['kind']>;

export class SideEffectInjection extends Injection {
  #occurrences = 0;
  #attempts = 0;
  /** When the fault last fired, in the journal's observed time. */
  #firedAt = 0;
  #isArmed = true;
  /** The side effect that the rule last matched. */
  #lastMatched: SideEffect;

  constructor(
    context: InjectionContext,
    readonly fault: SideEffectFault,
  ) {
    super(context);
    const { servers, journal } = context.harness;
    const { change } = fault.site;
    const isOutage = fault.kind === 'outage';
    const times = isOutage ? Number.POSITIVE_INFINITY : 1;
    this.#lastMatched = change;
    const withListener = <const Rule extends object>(rule: Rule): Rule => {
      servers.onFired.set(rule, (sqlState) => this.#onFired(sqlState));
      return rule;
    };
    switch (change.kind) {
      case 'commit':
        servers.proxy?.faults.arm(
          withListener({
            ...{
              operation: 'commit',
              times,
              fault: this.#wireFault(isOutage ? errorCategories.lasting : errorCategories.passing),
            },
            picks: ({ rows }) => this.#matches(toCommitEffect(rows)),
          }),
        );
        break;
      case 'confirm':
        servers.proxy?.confirmFaults.arm(
          withListener({
            ...{ times, fault: this.#wireFault('') },
            picks: ({ source }) => this.#matches({ kind: 'confirm', source }),
          }),
        );
        break;
      case 'call':
        servers.callFaults.arm(
          withListener({
            ...{ times, fault: this.#wireFault(String(stubErrorStatus)) },
            picks: ({ stub, method }) => this.#matches({ kind: 'call', stub, method }),
          }),
        );
        break;
      default:
        servers.port.faults.arm(
          withListener({
            operation: change.kind === 'offset-commit' ? 'commit-offset' : change.kind,
            ...{ times, fault: this.#wireFault(kafkaError) },
            picks: (request) => requestSideEffects(request, journal.kafka).some((each) => this.#matches(each)),
          }),
        );
    }
  }

  #wireFault<Code extends string>(code: Code): WireFault<Code> {
    const kind = wireFaultByKind[this.fault.kind];
    if (kind === 'error') return { kind, code };
    return kind === 'delay' || kind === 'late-reply' ? { kind, milliseconds: null } : { kind };
  }

  #isTarget(change: SideEffect): boolean {
    return sideEffectKey(change) === sideEffectKey(this.fault.site.change);
  }

  /**
   * Whether the fault applies to this side effect. Once a database outage has begun, every commit fails, except
   * background commits.
   */
  #matches(change: SideEffect): boolean {
    const { kind, site, earlier = 0 } = this.fault;
    if (!this.#isArmed) return false;
    const isOutageActive = kind === 'outage' && this.#occurrences >= site.occurrence;
    const isHit = isOutageActive
      ? this.#isTarget(change) || (change.kind === 'commit' && !isBackground(change, this.context.baseline))
      : this.#isTarget(change) && ++this.#occurrences === earlier + site.occurrence;
    if (isHit) this.#lastMatched = change;
    if (isHit && kind === 'kill-process')
      this.#freezeVictim().catch((error: unknown) => this.context.harness.fail(error));
    return isHit;
  }

  /**
   * Freezes the process to be killed before the write goes through. The kill follows the server's reply, and a NOTIFY
   * or a fetch could wake the process before that. If no reply arrives, the write is blocked by that process, so it is
   * resumed.
   */
  async #freezeVictim(): Promise<void> {
    const { harness, stall } = this.context;
    harness.first.instance.freeze(this.fault.process);
    await harness.waitWhile(() => !this.hasFired, Math.max(stall, timing.stall));
    if (!this.hasFired) harness.first.instance.thaw();
  }

  /** The proxy chooses the `sqlState` of an error, because it depends on the form of the commit. */
  #onFired(sqlState?: string): void {
    const { harness } = this.context;
    const { kind, process } = this.fault;
    const [change, fault] = [this.#lastMatched, wireFaultByKind[kind]];
    harness.journal.markActive();
    const code = sqlState ?? (change.kind === 'call' ? String(stubErrorStatus) : kafkaError);
    if (fault === 'error') harness.journal.add({ kind: 'fault', change, fault, code });
    else if (fault !== 'late-reply')
      harness.journal.add({ kind: 'fault', change, fault: fault === 'delay' ? 'held' : fault });
    if (this.#isTarget(change)) [this.#attempts, this.#firedAt] = [this.#attempts + 1, harness.journal.observedTime];
    if (this.#attempts >= outageAttempts) this.#isArmed = false;
    if (!this.recordHit()) return;
    if (kind === 'kill') this.runInBackground(harness.restart('killed'));
    else if (kind === 'kill-process' && process !== undefined) this.runInBackground(this.#killSingleProcess(process));
    else if (kind === 'outage') this.runInBackground(this.#runOutage());
    else if (fault === 'delay') this.runInBackground(runWhileHeld(this.fault, this.context));
  }

  /**
   * Kills and restarts one process. It then waits for the baseline's startup time, because the other processes make the
   * service look ready.
   */
  async #killSingleProcess(process: string): Promise<void> {
    const { harness, baseline } = this.context;
    await harness.restartProcess(process);
    await harness.waitWhile(() => true, baseline.runs[0].startMilliseconds);
  }

  /**
   * Ends the outage when its attempts are used up or a timeout expires. A service with growing backoff, or one that
   * gives up, might never use all attempts.
   */
  async #runOutage(): Promise<void> {
    const { harness, stall } = this.context;
    const { journal } = harness;
    const startedAt = journal.observedTime;
    const maxRetryPause = () => Math.max(stall, timing.tail) + 2 * (this.#firedAt - startedAt);
    const isTrying = () => this.#isArmed && journal.observedTime - this.#firedAt < maxRetryPause();
    // Disable session expiry. Otherwise Kafka could reject a slow consumer's offset commit, which would hide that it
    // dropped the record.
    harness.servers.cluster.setSessionExpiry?.(false);
    await harness.waitWhile(isTrying, Math.max(harness.service.recoveryTimeout, timing.outage));
    harness.servers.cluster.setSessionExpiry?.(true);
    this.#isArmed = false;
  }
}
