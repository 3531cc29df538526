// Recognizes an event in a record, a row or a request, so that it has the same color everywhere.

import type { Row } from '../../common/model/sql.ts';
import type { Moment, Picture, PictureChange } from '../../simulator/picture/picture.ts';

const colorCount = 6;

export class EventIndex {
  private readonly colors = new Map<string, number>();
  private readonly byValue = new Map<string, string | null>();

  constructor({ cast, initial, moments }: Picture) {
    const databases = cast.filter((member) => member.kind === 'database');
    for (const change of [...initial, ...moments.flatMap(({ changes }) => changes)]) {
      if ('event' in change) this.add(change.event);
      if (change.kind === 'record' && change.value) {
        // A value that two events share identifies neither.
        const isShared = this.byValue.has(change.value) && this.byValue.get(change.value) !== change.event;
        this.byValue.set(change.value, isShared ? null : change.event);
      }
      const tables = 'database' in change ? databases.find(({ name }) => name === change.database)?.tables : [];
      for (const { table, after } of writtenRows(change))
        this.add(after?.[tables?.find(({ name }) => name === table)?.columns.indexOf('event_id') ?? -1]);
    }
  }

  /** Prefers the color of the id's number, so that `order-2` looks the same in every lesson. */
  private add(event: string | null | undefined): void {
    if (!event || this.colors.has(event)) return;
    const preferred = Number(/-([1-6])$/.exec(event)?.[1] ?? 1) - 1;
    const taken = [...this.colors.values()].slice(1 - colorCount);
    let color = preferred;
    while (taken.includes(color)) color = (color + 1) % colorCount;
    this.colors.set(event, color);
  }

  colorOf(event: string | null | undefined): number | undefined {
    return this.colors.get(event ?? '');
  }

  inRow(values: Row): string | undefined {
    return values.find((value) => value !== null && this.colors.has(value)) ?? undefined;
  }

  /** The event that an operation carries; undefined if it has none, or several. */
  inMoment({ message, changes, text }: Moment): string | undefined {
    if (!message) return undefined;
    // A bare number in a text is more likely an offset or an amount than an id.
    const mentionedIn = (sentence: string) => sentence.split(/[^\p{L}\p{N}_-]+/u).filter((word) => /\D/.test(word));
    const sources = [
      changes.map((change) => ('event' in change ? change.event : null)),
      [this.byValue.get(message.record?.value ?? '')],
      mentionedIn(message.request),
      changes.flatMap(writtenRows).map(({ after }) => this.inRow(after ?? [])),
      mentionedIn(`${message.clientKnows.en} ${text.en}`),
    ];
    const [event, other] =
      sources.map((ids) => [...new Set(ids)].filter((id) => this.colors.has(id ?? ''))).find((ids) => ids.length > 0) ??
      [];
    return event && !other ? event : undefined;
  }
}

function writtenRows(change: PictureChange) {
  if (change.kind === 'row') return [change];
  return change.kind === 'transaction' ? (change.rows?.slice(-1) ?? []) : [];
}
