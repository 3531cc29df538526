import type { LogRecord } from '../../common/model/record.ts';
import type { RowChange } from '../../common/model/sql.ts';
import { internalClientId } from '../../servers/wire/kafka/internal-client.ts';
import type { SideEffect } from './schedule.ts';
import type { Call } from './state.ts';
import type { TimelineEvent } from './timeline.ts';

/** Returns a key that is equal for equivalent side effects. Keys sort by kind, then by name. */
export function sideEffectKey(effect: SideEffect): string {
  switch (effect.kind) {
    case 'commit':
      return JSON.stringify([0, effect.writes]);
    case 'call':
      return JSON.stringify([1, effect.stub, effect.method]);
    case 'produce':
      return JSON.stringify([2, effect.topic]);
    case 'offset-commit':
      return JSON.stringify([3, effect.group, effect.topic]);
    case 'send-offsets':
      return '[4]';
    case 'commit-transaction':
      return '[5]';
    case 'confirm':
      return JSON.stringify([6, effect.source]);
  }
}

export function toCommitEffect(rows: readonly RowChange[]): SideEffect & { readonly kind: 'commit' } {
  const writes = new Map(rows.map(({ table, kind }) => [`${table} ${kind}`, { table, kind }]));
  return {
    kind: 'commit',
    writes: [...writes].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, write]) => write),
  };
}

export const toCallEffect = ({ stub, method }: Call): SideEffect => ({ kind: 'call', stub, method });

/** Returns the service's side effect that a timeline event represents, or null if it is none or a background write. */
export function toSideEffect(timelineEvent: TimelineEvent): SideEffect | null {
  if (timelineEvent.kind === 'commit') return timelineEvent.backgroundCount ? null : toCommitEffect(timelineEvent.rows);
  if (timelineEvent.kind === 'call') return toCallEffect(timelineEvent.call);
  if (timelineEvent.kind === 'confirm') return { kind: 'confirm', source: timelineEvent.source };
  if (timelineEvent.kind !== 'broker') return null;
  const { event } = timelineEvent;
  if (event.kind === 'offset-committed') return { kind: 'offset-commit', group: event.group, topic: event.topic };
  if (event.kind === 'offset-sent') return { kind: 'send-offsets' };
  if (event.kind === 'transaction-ended' && event.outcome === 'commit' && !isInput(event))
    return { kind: 'commit-transaction' };
  return event.kind === 'batch-appended' && !isInput(event) ? { kind: 'produce', topic: event.topic } : null;
}

export const isInput = ({ clientId }: { readonly clientId: string }): boolean => clientId === internalClientId;

export const isSend = ({ kind }: SideEffect): boolean => kind === 'produce' || kind === 'call';

export const rowTexts = (rows: readonly RowChange[]): (string | null)[] =>
  rows.flatMap(({ before, after }) => after ?? before ?? []);

/** The parts of a call or a record that may hold an input's values. */
export type SentTexts = readonly (string | null)[];

export const callTexts = ({ path, body }: Call): SentTexts => [body, ...path.split(/[/?&=]/)];
export const recordTexts = ({ key, value }: LogRecord): SentTexts => [value, key];

/** The stub that a call goes to, or the topic that a record is produced to. */
export function externalTarget(sideEffect: SideEffect): string | null {
  if (sideEffect.kind === 'call') return sideEffect.stub;
  return sideEffect.kind === 'produce' ? sideEffect.topic : null;
}

export function isSameSideEffect(one: SideEffect | null, other: SideEffect | null): boolean {
  return one !== null && other !== null && sideEffectKey(one) === sideEffectKey(other);
}

export const isCommit = (effect: SideEffect) => effect.kind === 'commit';
export const sideEffectsIn = (timeline: readonly TimelineEvent[]): SideEffect[] =>
  timeline.flatMap((event) => toSideEffect(event) ?? []);
export const writesAnyTable = (effect: SideEffect, tables: readonly string[]) =>
  isCommit(effect) && effect.writes.some(({ table }) => tables.includes(table));
