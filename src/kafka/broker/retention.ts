import { earliest, type Instant } from '../../base/time.js';
import type { BrokerState } from './broker-state.js';
import type { Group } from './group.js';
import { type CommittedOffset, unusedSince } from './offset-store.js';

/** The periodic checks that delete old segments (rule R1) and unused offsets (rule C14). */
export class Retention {
  #checkedUntil: Instant;

  constructor(
    readonly state: BrokerState,
    readonly startedAt: Instant,
  ) {
    this.#checkedUntil = startedAt;
  }

  /** The next check that would delete something; null if none would. */
  nextInstant(): Instant | null {
    return earliest([this.#nextSegmentCheck(), this.#nextOffsetCheck()]);
  }

  tick(now: Instant): void {
    if ((this.#nextSegmentCheck() ?? Number.POSITIVE_INFINITY) <= now) this.#deleteOldSegments(now);
    if ((this.#nextOffsetCheck() ?? Number.POSITIVE_INFINITY) <= now) this.#expireOffsets(now);
    this.#checkedUntil = Math.max(this.#checkedUntil, now);
  }

  #nextSegmentCheck(): Instant | null {
    const due = earliest(this.state.topics.logs().map((log) => log.nextDeletion()));
    return this.#nextCheck(this.state.config['log.retention.check.interval.ms'], due);
  }

  /** The check also deletes a group without members and offsets. */
  #nextOffsetCheck(): Instant | null {
    const { coordinator, offsets, config } = this.state;
    const instants = coordinator.groups().flatMap((group) => {
      if (this.#isUnused(group)) return Number.NEGATIVE_INFINITY;
      return offsets.of(group.id).map((committed) => this.#expiryOf(group, committed));
    });
    return this.#nextCheck(config['offsets.retention.check.interval.ms'], earliest(instants));
  }

  /** The first check at or after `due`. Checks run at multiples of their interval from the broker's start. */
  #nextCheck(interval: number, due: Instant | null): Instant | null {
    if (due === null) return null;
    const checksDone = Math.floor((this.#checkedUntil - this.startedAt) / interval);
    return this.startedAt + Math.max(checksDone + 1, Math.ceil((due - this.startedAt) / interval)) * interval;
  }

  #deleteOldSegments(now: Instant): void {
    for (const log of this.state.topics.logs()) {
      const { topic, partition } = log;
      for (const move of log.deleteOldSegments(now))
        this.state.emit({ kind: 'log-start-moved', topic, partition, ...move }, now);
    }
  }

  #expireOffsets(now: Instant): void {
    const { coordinator, offsets, emit } = this.state;
    for (const group of coordinator.groups()) {
      for (const committed of offsets.of(group.id)) {
        const due = this.#expiryOf(group, committed);
        if (due === null || due > now) continue;
        offsets.delete(group.id, committed);
        const { topic, partition, offset } = committed;
        emit({ kind: 'offset-expired', group: group.id, topic, partition, offset }, now);
      }
      if (this.#isUnused(group)) coordinator.deleteGroup(group, now);
    }
  }

  #expiryOf(group: Group, committed: CommittedOffset): Instant | null {
    const since = unusedSince(group, committed);
    return since === null ? null : since + this.state.config['offsets.retention.minutes'] * 60_000;
  }

  #isUnused(group: Group): boolean {
    return group.state === 'Empty' && this.state.offsets.of(group.id).length === 0;
  }
}
