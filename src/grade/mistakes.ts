// Recognises the common mistakes of a history consumer in a trace. A mistake explains a violation and never decides
// a verdict: the invariants do that.

import type { Run } from '../engine/run.js';
import { closesSession, rowCountOf } from '../model/sql.js';
import type { OperationDone } from '../trace/event.js';
import { type Delivery, deliveriesOf } from './deliveries.js';

export type MistakeKind =
  | 'offset-as-key'
  | 'ticket-as-key'
  | 'other-key'
  | 'no-inbox'
  | 'two-transactions'
  | 'select-then-insert'
  | 'no-rows-is-error'
  | 'duplicate-is-error'
  | 'saves-duplicate'
  | 'swallowed-error'
  | 'applied-after-failed-commit'
  | 'transaction-left-open'
  | 'exits-on-error'
  | 'no-reconnect'
  | 'nothing-stored';

export interface Mistake {
  readonly kind: MistakeKind;
  readonly process: string;
  /** The step that shows it first. */
  readonly step: number;
}

const uniqueViolation = '23505';
const foreignKeyViolation = '23503';

/** Causes come before their consequences, because only the first match names a delivery's mistake. */
const detectors = [
  wrongKey,
  wrongTransactions,
  mishandledDuplicate,
  ignoredFailure,
  openTransaction,
  noRecovery,
  nothingStored,
];

/** Each kind of mistake once, in the order of the deliveries. */
export function mistakesOf({ trace }: Pick<Run, 'trace'>): Mistake[] {
  const mistakes = new Map<MistakeKind, Mistake>();
  const latest = new Map<string, Delivery>();
  for (const delivery of deliveriesOf(trace)) {
    if (delivery.record.event === null) continue;
    const kind = detectors
      .map((detect) => detect(delivery, latest.get(delivery.process)))
      .find((each) => each !== null);
    latest.set(delivery.process, delivery);
    if (kind && !mistakes.has(kind)) mistakes.set(kind, { kind, process: delivery.process, step: delivery.step });
  }
  if (mistakes.size > 1) mistakes.delete('nothing-stored');
  return [...mistakes.values()];
}

function wrongKey({ record, key, statements, commits }: Delivery): MistakeKind | null {
  const stored = commits.flat().flatMap(({ role, event }) => (role === 'marker' ? [event ?? ''] : []));
  const sent = statements.flatMap((each) => (each.name === 'tryInbox' ? valuesOf(each) : []));
  const event = record.event ?? '';
  // A statement may extract the id from a longer value, such as the whole JSON.
  const isRight = stored.length > 0 ? stored.includes(event) : sent.some((value) => value.includes(event));
  const used = stored.length > 0 ? stored : sent;
  if (isRight || used.length === 0) return null;
  if (key && used.includes(key)) return 'ticket-as-key';
  const endsWithOffset = new RegExp(`(^|[^a-z0-9])${record.offset}$`, 'i');
  return used.some((value) => endsWithOffset.test(value)) ? 'offset-as-key' : 'other-key';
}

/** Some drivers put the parameters into the text. */
function valuesOf({ sql }: OperationDone): string[] {
  const literals = [...(sql?.text ?? '').matchAll(/'([^']*)'/g)].map(([, value]) => value);
  return [...(sql?.values ?? []), ...literals].filter((value) => value != null);
}

function wrongTransactions({ statements, commits, outcome }: Delivery): MistakeKind | null {
  const commitsOnly = (role: string) => commits.some((rows) => rows.every((row) => row.role === role));
  const save = statements.find(({ name }) => name === 'saveHistory');
  if (commitsOnly('marker') && (save || outcome === null || outcome === 'unknown')) return 'two-transactions';
  if (statements.some(({ name }) => name === 'tryInbox')) return null;
  return commitsOnly('effect') || save?.error?.code === foreignKeyViolation ? 'no-inbox' : null;
}

function mishandledDuplicate({ statements, commits, outcome, storedRows }: Delivery): MistakeKind | null {
  const marker = statements.findLast(({ name }) => name === 'tryInbox');
  if (!marker) return null;
  const failure = statements.findLast((each) => hasFailed(each) && each.name !== 'rollback');
  const hitsKey = outcome === 'unknown' && failure?.error?.code === uniqueViolation && failure.fault === null;
  const addsSecondRow = storedRows > 1 && commits.length > 0;
  const text = marker.sql?.text ?? '';
  const looksFirst =
    /\bnot\s+exists\b/i.test(text) ||
    statements.some(({ id, name, sql }) => id < marker.id && name === 'sql' && /\bfrom\b/i.test(sql?.text ?? ''));
  if (looksFirst && (hitsKey || addsSecondRow)) return 'select-then-insert';
  if (hitsKey) return failure === marker ? 'duplicate-is-error' : 'saves-duplicate';
  const isEmpty = marker.result?.kind === 'sql' && rowCountOf(marker.result.tag) === 0;
  return isEmpty && outcome === 'unknown' && !statements.some(hasFailed) ? 'no-rows-is-error' : null;
}

function ignoredFailure({ statements, outcome, storedRows }: Delivery): MistakeKind | null {
  if (outcome === null || outcome === 'unknown') return null;
  const failures = statements.filter((each) => hasFailed(each) && each.name !== 'rollback');
  const last = statements.findLast(({ name }) => name !== 'rollback');
  if (outcome === 'applied' && last?.name === 'commit' && hasFailed(last)) {
    if (failures.every(({ name }) => name === 'commit')) return 'applied-after-failed-commit';
  }
  return storedRows === 0 && failures.length > 0 ? 'swallowed-error' : null;
}

function openTransaction({ statements, outcome }: Delivery): MistakeKind | null {
  const begin = statements.findLastIndex((each) => each.name === 'begin' && !hasFailed(each));
  const ends = ({ name, client, error }: OperationDone) =>
    name === 'commit' || name === 'rollback' || client === 'no-reply' || closesSession(error?.code ?? '');
  return outcome !== null && begin >= 0 && !statements.slice(begin).some(ends) ? 'transaction-left-open' : null;
}

function noRecovery({ record, statements, outcome, hasExited }: Delivery, previous?: Delivery): MistakeKind | null {
  if (hasExited && statements.some((each) => hasFailed(each) && each.fault !== null)) return 'exits-on-error';
  // Another event may be invalid, and then the program is right to send nothing.
  const followsLoss =
    previous?.record.event === record.event && previous.statements.some(({ client }) => client === 'no-reply');
  return followsLoss && outcome === 'unknown' && statements.length === 0 ? 'no-reconnect' : null;
}

function nothingStored({ outcome, storedRows }: Delivery): MistakeKind | null {
  return outcome === 'applied' && storedRows === 0 ? 'nothing-stored' : null;
}

function hasFailed({ client }: OperationDone): boolean {
  return client !== 'ok';
}
