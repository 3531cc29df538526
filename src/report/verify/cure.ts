// Guesses the usual mistake behind a finding, from its diagnosis, its schedule and what the servers have seen.

import { isAmountName, isBoxName, isIdName, isOutboxName, isStatusName, withWord } from '../../verify/judge/names.js';
import type { Change, CleanRun, Finding, Happening, Played, Schedule } from '../../verify/result.js';
import type { cures } from '../../wording/en/verify-cures.js';
import { aroundFault, changeOf, commitsOffsetInHold } from './phrases.js';
import type { Subject } from './view.js';

export type Cure = keyof typeof cures;

export const lessonByCure: Readonly<Record<Cure, string>> = {
  'no-inbox': 'processed-events',
  'kafka-transaction': 'exactly-once-and-a-database',
  'read-uncommitted': 'consume-transform-produce',
  'marker-last': 'reserved-twice',
  'select-then-insert': 'select-then-insert-race',
  'repeated-request': 'commit-without-answer',
  'new-id': 'fresh-id-per-publish',
  'idempotency-key': 'transactional-outbox',
  'starts-at-latest': 'crash-before-first-commit',
  'auto-commit': 'offset-before-commit',
  'offset-first': 'offset-before-commit',
  'marker-first': 'split-transaction-bug',
  'gives-up': 'storage-unavailable',
  skipped: 'unknown-holds-checkpoint',
  'false-success': 'commit-never-arrived',
  'in-memory': 'no-shared-transaction',
  'marks-first': 'relay-marks-first',
  'no-ack': 'published-on-paper',
  'claim-stays': 'claim-before-work',
  'dual-write': 'dual-write-four-outcomes',
  'fails-on-repeat': 'duplicate-900',
  'never-recovers': 'storage-unavailable',
  leftover: 'claim-before-work',
  parked: 'storage-unavailable',
  'took-for-refusal': 'storage-unavailable',
  'not-repeatable': 'commit-without-answer',
};

const isMarkerName = withWord('inbox|processed|handled|consumed|seen|dedup(e|lication)?|idempoten(cy|ce|t)');

interface Case {
  readonly finding: Finding;
  readonly schedule: Schedule;
  /** Whether a request has met the fault, and not the consumer of the event that it has caused. */
  readonly isRequest: boolean;
  /** The changes of the faulted input in the run without faults. */
  readonly usual: readonly Change[];
  /** Those that had lasted when the fault came. */
  readonly lasted: readonly Change[];
  readonly after: readonly Happening[];
}

export function cureOf(
  { schedule, happenings }: Played,
  finding: Finding,
  clean: CleanRun,
  { service }: Subject,
): Cure {
  const { input, before, after } = aroundFault(schedule, happenings, finding.input);
  const usual = clean.sites.flatMap((site) => (site.input === input ? site.change : []));
  const isDownstream = differsDownstream(finding, usual, clean);
  const found: Case = {
    finding,
    schedule,
    isRequest: service.input[input]?.kind === 'http' && !isDownstream,
    usual,
    lasted: before.flatMap((each) => changeOf(each) ?? []),
    after,
  };
  const { diagnosis } = finding;
  switch (diagnosis.name) {
    case 'doubled':
      return ofDoubled(found);
    case 'lost':
      return ofLost(found);
    case 'half-done':
      if (diagnosis.event === 'lost') return ofLostEvent(found);
      if (finding.hasReadAborted) return 'read-uncommitted';
      return isDownstream ? ofLost({ ...found, lasted: [] }) : 'dual-write';
    case 'parked':
      return 'parked';
    case 'stuck':
      if (diagnosis.how === 'no-start') return 'leftover';
      return found.lasted.some(isCommit) || schedule.kind === 'two-copies' ? 'fails-on-repeat' : 'never-recovers';
    case 'different':
      return ['error', 'outage', 'lost-request'].includes(schedule.kind) ? 'took-for-refusal' : 'not-repeatable';
  }
}

/** Whether the difference may be harmless: no amount or status differs, and no row, event or call of the work itself. */
export function isDoubtful({ diagnosis, differences }: Finding, { sites }: CleanRun): boolean {
  if (differences.length === 0 || diagnosis.name === 'stuck' || diagnosis.name === 'parked') return false;
  const written = sites.flatMap(({ change }) => (isCommit(change) ? change.writes.map(({ table }) => table) : []));
  const isAmount = (text: string | null) => /^-?[\d.]+$/.test(text ?? '');
  const isCounter = (place: string, field: string) => isBoxName(place) && !field.includes('.') && !isAmountName(field);
  const mayBeHarmless = differences.every((each) =>
    each.kind === 'changed'
      ? each.fields.every(
          ({ field, found, expected }) =>
            !isIdName(field) &&
            !isStatusName(field) &&
            (isCounter(each.place.name, field) || !(isAmount(found) || isAmount(expected))),
        )
      : each.kind === 'extra' && each.place.kind === 'table' && !written.includes(each.place.name),
  );
  return diagnosis.name === 'different' || mayBeHarmless;
}

const isCommit = (change: Change) => change.kind === 'commit';

/** The service reads its own event, and the tables of the input's first commit are as they should be. */
function differsDownstream({ differences }: Finding, usual: readonly Change[], { groups }: CleanRun): boolean {
  const isRead = (change: Change) =>
    change.kind === 'produce' && groups.some(({ topics }) => topics.includes(change.topic));
  const first = usual.find(isCommit)?.writes.map(({ table }) => table) ?? [];
  return usual.some(isRead) && differences.every(({ place }) => place.kind === 'table' && !first.includes(place.name));
}

function ofDoubled({ finding: { differences }, schedule, isRequest, usual }: Case): Cure {
  const differsIn = (kind: string) => differences.some(({ place }) => place.kind === kind);
  if (schedule.kind !== 'twice' && !differsIn('table')) return differsIn('stub') ? 'idempotency-key' : 'new-id';
  if (schedule.kind === 'two-copies') return 'select-then-insert';
  if (isRequest) return 'repeated-request';
  if (usual.some(({ kind }) => kind === 'commit-transaction')) return 'kafka-transaction';
  const commits = usual.filter(isCommit);
  const marksAlone = commits.slice(1).some(({ writes }) => writes.every(({ table }) => isMarkerName(table)));
  return marksAlone && schedule.kind !== 'twice' ? 'marker-last' : 'no-inbox';
}

function ofLost({ finding, schedule, isRequest, lasted, after }: Case): Cure {
  if (finding.startsAtLatest) return 'starts-at-latest';
  if (schedule.kind === 'hold' && commitsOffsetInHold(after)) return 'auto-commit';
  if (lasted.some(({ kind }) => kind === 'offset-commit') && !isRequest) return 'offset-first';
  const hasRetried = after.some((each) => each.kind === 'fault' && each.fault === 'error');
  if (hasRetried && !isRequest) return 'gives-up';
  if (lasted.some(isCommit)) return 'marker-first';
  if (isRequest) return 'false-success';
  if (schedule.kind === 'outage') return 'gives-up';
  return ['error', 'lost-request', 'lost-reply'].includes(schedule.kind) ? 'skipped' : 'in-memory';
}

function ofLostEvent({ finding, usual }: Case): Cure {
  const writes = usual.flatMap((change, at) =>
    isCommit(change) ? change.writes.map((each) => ({ ...each, at })) : [],
  );
  // Under another name, an outbox is a table whose new row a later transaction marks or deletes.
  const marks = writes.filter(
    ({ table, kind, at }) =>
      kind !== 'insert' &&
      (isOutboxName(table) ||
        writes.some((other) => other.table === table && other.kind === 'insert' && other.at < at)),
  );
  const outboxes = [...marks, ...writes.filter(({ table }) => isOutboxName(table))].map(({ table }) => table);
  if (outboxes.length === 0) return 'dual-write';
  if (finding.differences.some(({ place }) => place.kind === 'table' && outboxes.includes(place.name)))
    return 'claim-stays';
  const sentAt = usual.findLastIndex(({ kind }) => kind === 'produce' || kind === 'call');
  return marks.length > 0 && marks.every(({ at }) => at < sentAt) ? 'marks-first' : 'no-ack';
}
