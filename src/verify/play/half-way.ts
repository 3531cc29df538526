// A command may send several requests. If it fails between them, the service is right to have done only the first.

import { changeOf, keyOf } from '../change.js';
import type { Harness } from '../harness/harness.js';
import type { Question } from '../judge/difference.js';
import { isBackground } from '../plan/sites.js';
import type { Reference } from '../reference.js';
import type { Finding } from '../result.js';
import type { LastingChange } from '../schedule.js';

/**
 * Null unless one of the `failed` inputs is a command that has stopped between its changes, and that may explain the
 * finding. Otherwise the questions about it, which are none if the file allows that.
 */
export function halfWayQuestions(
  harness: Harness,
  reference: Reference,
  failed: readonly number[],
  finding: Finding,
): Question[] | null {
  const { diagnosis, differences } = finding;
  const outboxes = reference.judge.roles.tablesOf('outbox');
  const lacksRow = differences.some(({ place, kind }) => kind === 'missing' && place.kind === 'table');
  const isUnsent = outboxes.length > 0 && diagnosis.name === 'half-done' && !lacksRow;
  if (isUnsent || !['lost', 'half-done', 'different'].includes(diagnosis.name)) return null;
  for (const index of failed) {
    const input = harness.service.input[index];
    if (input?.kind !== 'run' || input.atomic === true || !hasStoppedHalfWay(harness, reference, index)) continue;
    return input.atomic === null ? [{ entry: `input ${index + 1}`, isByName: false, command: index, differences }] : [];
  }
  return null;
}

/** In a backlog, the changes of the other inputs hide what the command has done. Then it is enough that it makes several. */
function hasStoppedHalfWay({ journal }: Harness, reference: Reference, index: number): boolean {
  const usual = reference.plays[0].checkpoints[index + 1]?.changes.map(({ change }) => change) ?? [];
  const own = usual.filter((change) => mayBeOwn(change, usual, reference)).map(keyOf);
  const since = journal.happenings.slice(
    journal.happenings.findIndex((each) => each.kind === 'input' && each.index === index),
  );
  if (own.length < 2 || since.some((each) => each.kind === 'input' && each.index !== index)) return own.length >= 2;
  const made = since.flatMap((each) => changeOf(each) ?? []).map(keyOf);
  const count = (keys: readonly string[], key: string) => keys.filter((each) => each === key).length;
  return own.some((key) => made.includes(key)) && own.some((key) => count(made, key) < count(own, key));
}

/** Whether a request of the command may make the change. A relay and a consumer with an inbox go on without it. */
function mayBeOwn(change: LastingChange, all: readonly LastingChange[], reference: Reference): boolean {
  const { roles } = reference.judge;
  const [inboxes, outboxes] = [roles.tablesOf('inbox'), roles.tablesOf('outbox')];
  const hasRelay = all.some(
    (each) => each.kind === 'commit' && each.writes.some(({ table }) => outboxes.includes(table)),
  );
  if (change.kind === 'produce') return !hasRelay;
  if (change.kind === 'call') return !['GET', 'HEAD', 'OPTIONS'].includes(change.method);
  if (change.kind !== 'commit' || isBackground(change, reference)) return false;
  const isMark = change.writes.every(({ table, kind }) => kind !== 'insert' && outboxes.includes(table));
  return !isMark && !change.writes.some(({ table }) => inboxes.includes(table));
}
