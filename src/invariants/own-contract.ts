// The part of the repository contract that holds for any driver: the outcome matches the database's replies. An own
// program is free in the order of its calls, in retries, and in how it ends the transaction of a duplicate.

import type { Outcome } from '../model/names.js';
import type { OperationDone } from '../trace/event.js';

/** What the replies in one unit of work have told the program, and the outcomes that would contradict them. */
const wrongOutcomes = {
  new: [],
  /** It has read the markers or hit their unique key, and has written nothing. */
  unwritten: ['applied'],
  duplicate: ['applied', 'unknown'],
  marked: [],
  saved: [],
  /** It has inserted the marker and the row, and committed them without any error. */
  committed: ['already-applied', 'unknown'],
  'commit-failed': ['applied'],
  /** The replies do not determine the outcome. */
  open: [],
} satisfies Record<string, Outcome[]>;

export type OwnPhase = keyof typeof wrongOutcomes;

const uniqueViolation = '23505';

export function nextOwnPhase(phase: OwnPhase, event: OperationDone, markerTables: readonly string[]): OwnPhase {
  const { name, client, result } = event;
  const tag = client === 'ok' && result?.kind === 'sql' ? result.tag : null;
  if (name === 'commit' && tag !== 'COMMIT') return 'commit-failed';
  // A later statement may find out whether the commit went through.
  if (phase === 'commit-failed') return tag === null || name === 'rollback' || name === 'begin' ? phase : 'open';
  if (phase === 'new' || phase === 'unwritten') return nextBeforeMarker(phase, event, tag, markerTables);
  if (tag === null || name === 'tryInbox') return 'open';
  if (phase === 'duplicate') return name === 'saveHistory' && tag !== 'INSERT 0 0' ? 'open' : phase;
  if (phase === 'marked' && name === 'saveHistory' && insertsRow(event, tag)) return 'saved';
  if (phase === 'saved' && name === 'commit') return 'committed';
  return phase === 'committed' && name === 'rollback' ? phase : 'open';
}

function nextBeforeMarker(
  phase: OwnPhase,
  event: OperationDone,
  tag: string | null,
  markerTables: readonly string[],
): OwnPhase {
  const { name, error, sql } = event;
  if (tag === null) return name === 'tryInbox' && error?.code === uniqueViolation ? 'unwritten' : 'open';
  if (name === 'tryInbox' && tag === 'INSERT 0 0') return 'duplicate';
  if (name === 'tryInbox') return insertsRow(event, tag) ? 'marked' : 'open';
  if (name === 'saveHistory') return tag === 'INSERT 0 0' ? phase : 'open';
  if (name === 'begin' || ['COMMIT', 'ROLLBACK', 'RELEASE'].includes(tag)) return phase;
  // Any other query may call a function that writes.
  const [, table = ''] = /^\s*select\b.*?\bfrom\s+(?:public\.)?"?(\w+)/is.exec(sql?.text ?? '') ?? [];
  return markerTables.includes(table) ? 'unwritten' : 'new';
}

/** The tag of an upsert counts an updated row too. */
function insertsRow({ sql }: OperationDone, tag: string): boolean {
  return tag === 'INSERT 0 1' && !/\bupdate\b/i.test(sql?.text ?? '');
}

export function allowsOutcome(phase: OwnPhase, outcome: Outcome): boolean {
  return wrongOutcomes[phase].every((wrong) => wrong !== outcome);
}
