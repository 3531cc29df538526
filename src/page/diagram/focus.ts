import type { Change, Moment } from '../../picture/picture.js';

function serverOf(change: Change): string | undefined {
  if ('database' in change) return `db:${change.database}`;
  if (change.kind === 'effect') return ':outside';
  // A crash erases positions, but its rolled back transaction matters more.
  if (change.kind === 'position' && change.offset === null) return undefined;
  return 'topic' in change || change.kind === 'broker' ? ':kafka' : undefined;
}

/** The id of the server that was asked or changed last. A narrow place shows its card first. */
export function serverInFocus(moments: readonly Moment[], at: number): string | undefined {
  const focusOf = ({ message, changes }: Moment) => message?.to ?? changes.map(serverOf).find(Boolean);
  const moment = moments.slice(0, at).findLast(focusOf);
  return moment && focusOf(moment);
}
