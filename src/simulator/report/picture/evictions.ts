import type { PictureChange } from '../../picture/picture.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { WorldState } from '../../trace/world-state.ts';

/** Tracks live consumers that were removed from their group although the application never asked to leave. */
export class EvictionTracker {
  readonly #evicted = new Set<string>();
  /** The consumers whose client sends LeaveGroup because they polled too late. */
  readonly #latePollers = new Set<string>();
  /** Group members left behind by crashed processes. Their session timeouts do not affect the restarted process. */
  readonly #formerMembers = new Set<string>();

  track(event: TraceEvent, world: WorldState): PictureChange[] {
    switch (event.kind) {
      case 'membership-lost':
        if (event.cause === 'max.poll.interval.ms') this.#latePollers.add(event.process);
        return [];
      case 'member-removed': {
        const { process, memberId, why } = event;
        if (process === null || this.#formerMembers.has(memberId)) return [];
        this.#formerMembers.add(memberId);
        const polledLate = this.#latePollers.delete(process);
        return this.#setEvicted(process, polledLate || why !== 'left');
      }
      case 'group-changed':
        return event.members.flatMap(({ process, memberId }) =>
          process === null || this.#formerMembers.has(memberId) ? [] : this.#setEvicted(process, false),
        );
      case 'process':
        if (event.state === 'started') return [];
        for (const { process, memberId } of [...world.memberships.values()].flatMap(({ members }) => members))
          if (process === event.name) this.#formerMembers.add(memberId);
        this.#latePollers.delete(event.name);
        return this.#setEvicted(event.name, false);
      default:
        return [];
    }
  }

  #setEvicted(consumer: string, isEvicted: boolean): PictureChange[] {
    if (this.#evicted.has(consumer) === isEvicted) return [];
    if (isEvicted) this.#evicted.add(consumer);
    else this.#evicted.delete(consumer);
    return [{ kind: 'eviction', consumer, isEvicted }];
  }
}
