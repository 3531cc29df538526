import type { SlotEvent } from '../../servers/wire/postgres-proxy/proxy-event.js';
import type { SlotState } from '../../servers/wire/postgres-proxy/replication/slot.js';
import type { Lag } from './kafka-view.js';

interface Seen {
  state: SlotState;
  /** Since the service last started. */
  isRead: boolean;
  hasConfirmed: boolean;
}

/** What the events of the proxy tell about the replication slots that the service reads. */
export class SlotView {
  readonly #slots = new Map<string, Seen>();

  apply({ what, slot }: SlotEvent): void {
    const seen = this.#slots.get(slot.id) ?? { state: slot, isRead: false, hasConfirmed: false };
    seen.state = slot;
    seen.isRead ||= what === 'read';
    seen.hasConfirmed ||= what === 'confirmed';
    if (what === 'gone') this.#slots.delete(slot.id);
    else this.#slots.set(slot.id, seen);
  }

  serviceStarts(): void {
    for (const seen of this.#slots.values()) seen.isRead = false;
  }

  /** The source of each slot that the service has read since it last started. A helper streams on through a restart. */
  sources(): string[] {
    return [...this.#slots.values()]
      .flatMap(({ state, isRead }) => (isRead || state.isStreamed ? state.source : []))
      .sort();
  }

  /** The first of these sources that is not read yet. Slots in two databases may have the same. */
  unread(sources: readonly string[]): string | undefined {
    const read = this.sources();
    const count = (list: readonly string[], source: string) => list.filter((each) => each === source).length;
    return sources.find((source) => count(read, source) < count(sources, source));
  }

  /** The tables that the publications name. */
  tables(): string[] {
    return [...this.#slots.values()].flatMap(({ state }) => state.tables);
  }

  lags(): Lag[] {
    return [...this.#slots.values()].flatMap(({ state, hasConfirmed }, partition) => {
      const reader = { group: '', topic: state.source, partition, isOfSlot: true } as const;
      const lag = { ...reader, records: state.unconfirmed, isFetched: state.unsent === 0, hasCommitted: hasConfirmed };
      return lag.records > 0 ? lag : [];
    });
  }
}
