import type { SlotEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { SlotState } from '../../servers/wire/postgres-proxy/replication/slot.ts';
import type { Lag } from './kafka-view.ts';

interface TrackedSlot {
  state: SlotState;
  /** Whether the slot was read since the service last started. */
  isRead: boolean;
  hasConfirmed: boolean;
}

/**
 * Tracks the replication slots that the service reads, using the PostgreSQL proxy's events. Only the tables and
 * operations in a slot's publications count as unconfirmed work.
 */
export class SlotView {
  readonly #slots = new Map<string, TrackedSlot>();

  apply({ what, slot }: SlotEvent): void {
    const tracked = this.#slots.get(slot.id) ?? { state: slot, isRead: false, hasConfirmed: false };
    tracked.state = slot;
    tracked.isRead ||= what === 'read';
    tracked.hasConfirmed ||= what === 'confirmed';
    if (what === 'gone') this.#slots.delete(slot.id);
    else this.#slots.set(slot.id, tracked);
  }

  onServiceStart(): void {
    for (const tracked of this.#slots.values()) tracked.isRead = false;
  }

  /**
   * Returns the source of each slot that was read since the service last started, or is still streaming. A helper keeps
   * streaming while the service restarts.
   */
  sources(): string[] {
    return [...this.#slots.values()]
      .flatMap(({ state, isRead }) => (isRead || state.isStreamed ? state.source : []))
      .sort();
  }

  /**
   * Returns the first of these sources that is not being read yet. Slots in different databases may have the same
   * source.
   */
  findUnread(sources: readonly string[]): string | undefined {
    const sourcesBeingRead = this.sources();
    const count = (list: readonly string[], source: string) => list.filter((item) => item === source).length;
    return sources.find((source) => count(sourcesBeingRead, source) < count(sources, source));
  }

  /** Returns the tables in the slots' publications. */
  tables(): string[] {
    return [...this.#slots.values()].flatMap(({ state }) => state.tables);
  }

  lags(): Lag[] {
    return [...this.#slots.values()].flatMap(({ state, hasConfirmed }, partition) => {
      const reader = { group: '', topic: state.source, partition, isSlot: true } as const;
      const lag = { ...reader, records: state.unconfirmed, isFetched: state.unsent === 0, hasCommitted: hasConfirmed };
      return lag.records > 0 ? lag : [];
    });
  }
}
