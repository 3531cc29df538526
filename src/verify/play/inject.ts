import type { LinkFault } from '../../wire/kafka/faults/fault-rule.js';
import { troubles } from '../../wire/postgres-proxy/real-errors.js';
import { stubErrorStatus } from '../bed/stub-server.js';
import type { TestBed } from '../bed/test-bed.js';
import { changesOf } from '../bed/watched-cluster.js';
import { commitOf, keyOf } from '../change.js';
import { isBackground } from '../plan.js';
import type { Reference } from '../reference.js';
import type { Change, Schedule } from '../result.js';
import { outageAttempts, timing } from '../timing.js';

type SiteSchedule = Exclude<Schedule, { kind: 'twice' }>;

/** It reaches the application. A client would retry a passing error by itself. */
const kafkaError = 'UNKNOWN_SERVER_ERROR';

/** The fault of one schedule, from the moment at which its input is about to be fed. */
export class Injection {
  hasFired = false;
  /** While this is set the fault is still at work, and nothing may be judged. */
  isBusy = false;
  #seen = 0;
  #attempts = 0;
  #firedAt = 0;
  /** The change that the rule has last picked. */
  #picked: Change;

  constructor(
    readonly bed: TestBed,
    readonly schedule: SiteSchedule,
    readonly reference: Reference,
    /** How long the service may rest before it counts as stalled. */
    readonly stall: number,
  ) {
    this.#picked = schedule.site.change;
    const { servers, journal } = bed;
    const times = schedule.kind === 'outage' ? Number.POSITIVE_INFINITY : 1;
    servers.onFault = (sqlState) => this.#fired(sqlState);
    switch (schedule.site.change.kind) {
      case 'commit': {
        const fault = this.#linkFault(schedule.kind === 'outage' ? troubles.lasting : troubles.passing);
        servers.proxy?.faults.arm({
          operation: 'commit',
          fault,
          times,
          picks: ({ rows }) => this.#picks(commitOf(rows)),
        });
        break;
      }
      case 'call':
        servers.faultForCall = ({ stub, method }) => {
          if (!this.#picks({ kind: 'call', stub, method })) return null;
          return schedule.kind === 'lost-request' ? schedule.kind : this.#isError ? 'error' : 'lost-reply';
        };
        break;
      default:
        servers.port.faults.arm({
          operation: schedule.site.change.kind === 'offset-commit' ? 'commit-offset' : schedule.site.change.kind,
          fault: this.#linkFault(kafkaError),
          times,
          picks: (request) => changesOf(request, journal.kafka).some((change) => this.#picks(change)),
        });
    }
  }

  disarm(): void {
    const { servers } = this.bed;
    servers.port.faults.disarm();
    servers.proxy?.faults.disarm();
    servers.faultForCall = () => null;
  }

  get #isError(): boolean {
    return this.schedule.kind === 'error' || this.schedule.kind === 'outage';
  }

  #linkFault<Code extends string>(code: Code): Exclude<LinkFault, { kind: 'error' }> | { kind: 'error'; code: Code } {
    const { kind } = this.schedule;
    if (kind === 'error' || kind === 'outage') return { kind: 'error', code };
    if (kind === 'lost-request' || kind === 'lost-reply') return { kind };
    return { kind: kind === 'kill' ? 'late-reply' : 'delay', milliseconds: null };
  }

  #isTheChange(change: Change): boolean {
    return keyOf(change) === keyOf(this.schedule.site.change);
  }

  /** Once an outage of the database has begun, every commit fails. */
  #picks(change: Change): boolean {
    const { kind, site } = this.schedule;
    const goesOn = kind === 'outage' && this.#seen >= site.occurrence;
    const isHit = goesOn
      ? this.#isTheChange(change) || (change.kind === 'commit' && !isBackground(change, this.reference))
      : this.#isTheChange(change) && ++this.#seen === site.occurrence;
    if (isHit) this.#picked = change;
    return isHit;
  }

  /** The proxy chooses the `sqlState` of an error, because it depends on the form of the commit. */
  #fired(sqlState?: string): void {
    const { bed, schedule } = this;
    const { kind } = schedule;
    const change = this.#picked;
    const isFirst = !this.hasFired;
    this.hasFired = true;
    bed.journal.active();
    const code = sqlState ?? (change.kind === 'call' ? String(stubErrorStatus) : kafkaError);
    if (kind === 'error' || kind === 'outage') bed.journal.add({ kind: 'fault', change, fault: 'error', code });
    else if (kind !== 'kill')
      bed.journal.add({ kind: 'fault', change, fault: kind === 'hold' || kind === 'two-copies' ? 'held' : kind });
    if (this.#isTheChange(change)) [this.#attempts, this.#firedAt] = [this.#attempts + 1, performance.now()];
    if (kind !== 'outage' || this.#attempts >= outageAttempts) this.disarm();
    if (!isFirst) return;
    if (kind === 'kill') this.#goOn(bed.restart('killed'));
    if (kind === 'hold') this.#goOn(this.#killAfterOffsetCommit());
    if (kind === 'outage') this.#goOn(this.#outlastAttempts());
    if (kind === 'two-copies') this.#goOn(this.#takeOver());
  }

  #goOn(work: Promise<void>): void {
    this.isBusy = true;
    work.then(
      () => {
        this.isBusy = false;
        this.bed.journal.active();
      },
      (error: unknown) => this.bed.fail(error),
    );
  }

  async #killAfterOffsetCommit(): Promise<void> {
    const { bed } = this;
    await bed.waitWhile(() => bed.journal.kafka.lags().length > 0, timing.hold);
    await bed.restart('killed');
  }

  /** A service that backs off ever further, or that has given up, would never make its dozen attempts. */
  async #outlastAttempts(): Promise<void> {
    const { bed } = this;
    const begun = performance.now();
    const mayPause = () => Math.max(this.stall, timing.tail) + 2 * (this.#firedAt - begun);
    const isTrying = () => this.#attempts < outageAttempts && performance.now() - this.#firedAt < mayPause();
    await bed.waitWhile(isTrying, Math.max(bed.service.patience, timing.outage));
    this.disarm();
  }

  /** The second copy handles the record, or waits for a lock of the first. Then the first commits after all. */
  async #takeOver(): Promise<void> {
    const { bed } = this;
    const { journal } = bed;
    bed.freeze();
    await bed.startSecondCopy();
    // A start may wait for a lock of the frozen copy, as a migration does.
    const mayStart = () => journal.idleFor < (journal.logins === 0 ? bed.service.startTimeout : 3 * this.stall);
    await bed.waitWhile(async () => (await bed.lack()) !== null && mayStart(), bed.service.startTimeout);
    journal.active();
    // The goal reads the tables meanwhile, which shows progress. The second copy may never rest while the first holds its lock.
    const quiet = 2 * this.reference.pace;
    await bed.waitWhile(() => journal.idleFor < quiet, quiet + this.stall + timing.tail);
    bed.thaw();
    journal.add({ kind: 'fault', change: this.#picked, fault: 'released' });
    bed.servers.proxy?.faults.release();
  }
}
