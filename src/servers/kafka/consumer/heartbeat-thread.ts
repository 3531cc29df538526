import type { Instant } from '../../../common/base/time.ts';
import type { GroupRequests } from './group-requests.ts';

type HeartbeatSender = Pick<GroupRequests, 'heartbeat' | 'implyHeartbeats'>;

/** A member's background thread: when its heartbeats are due, and whether it runs at all. */
export class HeartbeatThread {
  private readonly requests: HeartbeatSender;
  /** `heartbeat.interval.ms`, or the interval that the broker has set. */
  interval: number;
  /** Heartbeats are due at multiples of the interval from this time. */
  #scheduleStart: Instant = 0;
  #ranUntil: Instant = 0;
  #isFrozen = false;
  #frozenSince: Instant = 0;
  /** A heartbeat fell due while the client was frozen and has not been sent yet. */
  #isOverdue = false;

  constructor(requests: HeartbeatSender, interval: number) {
    this.requests = requests;
    this.interval = interval;
  }

  get ranUntil(): Instant {
    return this.#ranUntil;
  }

  get isFrozen(): boolean {
    return this.#isFrozen;
  }

  runUntil(now: Instant): void {
    this.#ranUntil = now;
  }

  restart(now: Instant): void {
    this.#scheduleStart = now;
    this.#ranUntil = now;
    this.#isOverdue = false;
  }

  /** Sends a heartbeat, and returns the broker's error code. */
  send(now: Instant): ReturnType<GroupRequests['heartbeat']> {
    this.#isOverdue = false;
    this.#ranUntil = now;
    return this.requests.heartbeat(now);
  }

  /** Lets the broker assume regular heartbeats from `since` on, so that they need no ticks. */
  resume(now: Instant, since = this.#scheduleStart): void {
    this.requests.implyHeartbeats({ since, interval: this.interval }, now);
  }

  pause(now: Instant): void {
    this.requests.implyHeartbeats(null, now);
  }

  freeze(now: Instant): void {
    this.#isFrozen = true;
    this.#frozenSince = now;
    this.pause(now);
  }

  /** If a heartbeat was missed, it is due now and the timer restarts. The caller decides whether to {@link resume}. */
  thaw(now: Instant): void {
    if (now >= this.#heartbeatAfter(this.#frozenSince)) {
      this.#scheduleStart = now;
      this.#isOverdue = true;
    }
    this.#isFrozen = false;
    this.#ranUntil = now;
  }

  nextDue(now: Instant): Instant {
    const from = Math.max(this.#ranUntil, now);
    return this.#isOverdue ? from : this.#heartbeatAfter(from);
  }

  #heartbeatAfter(instant: Instant): Instant {
    const elapsedIntervals = Math.floor((instant - this.#scheduleStart) / this.interval);
    return this.#scheduleStart + (elapsedIntervals + 1) * this.interval;
  }
}
