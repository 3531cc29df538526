import { parseJson } from '../../common/model/json.ts';
import { isApplied } from '../../common/model/names.ts';
import { recordName } from '../../common/model/record.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { GroupInfo } from '../trace/event.ts';
import { fetchedRecords } from '../trace/fetched-records.ts';
import { isAborted, type PartitionState } from '../trace/partition-state.ts';
import { restartPosition } from '../trace/restart-position.ts';
import type { WorldState } from '../trace/world-state.ts';
import type { WriteTarget } from '../trace/write-targets.ts';
import { findBlockingRecord, newRecordErrors, type RecordErrors, trackRecordErrors } from './blocking-record.ts';
import type { CheckedEvent } from './checked-event.ts';
import { listSuccessors } from './data/replaced-groups.ts';
import { addEvidence, newFindings, toVerdict } from './findings.ts';
import { type BuiltInInvariant, type Evidence, type InvariantTexts, newDictionary } from './invariant.ts';
import { groupLogs } from './read-offsets.ts';
import { forgetTruncated, recordKey } from './record-key.ts';
import { openTransactions } from './transactions.ts';

/** `module` is the process that has received the record, if it runs a function, and `entry` if it runs a service. */
function describeStall({ module, entry, defect }: Partial<Record<'module' | 'entry' | 'defect', string>>): LocalText {
  if (defect !== undefined)
    return {
      en: 'it is not valid JSON, and each delivery fails',
      ru: 'в записи невалидный JSON, и обработка каждый раз падает',
    };
  if (entry !== undefined)
    return {
      en: `${entry} receives it, but never commits an offset past it`,
      ru: `${entry} получает запись, но не коммитит следующий за ней offset`,
    };
  if (module === undefined) return { en: 'it is never processed', ru: 'запись остаётся необработанной' };
  return {
    en: `${module} receives it, but never commits its offset with record.commitOffset()`,
    ru: `${module} получает запись, но не коммитит её offset через record.commitOffset()`,
  };
}

const texts = {
  explanation: {
    en: 'After the faults stop and every process restarts once, no work remains. Every reachable record is processed or dead-lettered, no "source" row is waiting to be published, and only transaction markers and aborted records may lie beyond a committed offset. No client is waiting or has an open transaction.',
    ru: 'Когда сбои закончились и каждый процесс один раз перезапустился, работы не остаётся. Все доступные записи обработаны или отправлены в DLQ, строки в таблицах "source" не ждут отправки, а за закоммиченным offset остались разве что маркеры транзакций и отменённые записи. Зависших запросов и открытых транзакций нет.',
  },
  lesson: 'history-first-refused',
  notExercised: {
    en: 'There is no record in the log, and no row in a table with the role source.',
    ru: 'В логе нет записей, а в таблицах с ролью source нет строк.',
  },
  evidence: {
    'record-unresolved': ({ record, event, group, error, ...holder }) => ({
      en: `group ${group} is stuck at ${record}${event === '-' ? '' : ` (${event})`}: ${error === '-' ? describeStall(holder).en : `each delivery fails (${error})`}.`,
      ru: `Группа ${group} застряла на ${record}${event === '-' ? '' : ` (${event})`}: ${error === '-' ? describeStall(holder).ru : `обработка каждый раз падает с ошибкой ${error}`}.`,
    }),
    'no-position': ({ group, partition }) => ({
      en: `group ${group} has no offset in ${partition} to continue from, and auto.offset.reset=none picks no offset.`,
      ru: `Группе ${group} неоткуда продолжить чтение ${partition}: подходящего offset нет, а auto.offset.reset=none запрещает его сбрасывать.`,
    }),
    'offset-behind': ({ group, partition, position, end }) => ({
      en: `every record of ${partition} is processed, but group ${group} is still at offset ${position} of ${end}.`,
      ru: `Все записи ${partition} обработаны, но группа ${group} всё ещё стоит на offset ${position} из ${end}.`,
    }),
    'row-pending': ({ event, table }) => ({
      en: `${event} is still unpublished in ${table}.`,
      ru: `Событие ${event} так и не отправлено из таблицы ${table}.`,
    }),
    unfinished: ({ actor }) => ({
      en: `${actor} still has a transaction open or is waiting for a reply.`,
      ru: `${actor} не завершил транзакцию или всё ещё ждёт ответа.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

interface FailedAttempt {
  readonly step: number;
  /** The error code, or the message if there is no code. */
  readonly code: string;
}

export interface State {
  /** True once the drain has begun, even if work remains. */
  isDrained: boolean;
  /** Records that a group has resolved, by group and record. */
  readonly resolved: Record<string, true>;
  /** The latest attempt with an `unknown` or `rejected` outcome, by group and record. */
  readonly failedAttempts: Record<string, FailedAttempt>;
  /** The error codes that each process has received since its last outcome, by operation id. */
  readonly errors: Record<string, Record<number, string>>;
  /** For each process, the key in `failedAttempts` of the last record that it rejected and must dead-letter. */
  readonly lastRejectedKeys: Record<string, string>;
  /** The module that has received a record and has not failed on it since, by group and record. */
  readonly holders: Record<string, { readonly module: string } | { readonly entry: string }>;
  readonly recordErrors: RecordErrors;
  unfinished: readonly string[];
}

/**
 * Checks the state after the drain, the final phase in which every process restarts once and runs without faults. The
 * evidence lists unfinished participants, pending source rows and the first blocker of each lagging partition.
 */
export const drained: BuiltInInvariant<State, Code> = {
  name: 'drained',
  texts,
  // Outcomes only make the evidence more precise.
  needs: [],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: true,
  traits: {
    needsEventIds: false,
    dependsOnLogOrder: false,
    isCheckedThroughout: false,
    isCheckedAfterDrain: true,
    impact: 'stuck-work',
    toleratedBy: 'skipped-records-or-expired-offsets',
    reportsLostEvents: false,
  },
  initial: () => ({
    isDrained: false,
    resolved: newDictionary(),
    failedAttempts: newDictionary(),
    errors: newDictionary(),
    lastRejectedKeys: newDictionary(),
    holders: newDictionary(),
    recordErrors: newRecordErrors(),
    unfinished: [],
  }),
  step: (state, event, world) => {
    trackRecordErrors(state.recordErrors, event, world);
    switch (event.kind) {
      case 'drain-began':
        state.isDrained = true;
        break;
      case 'operation':
        if (event.error) trackError(state, event, event.error.code);
        for (const record of event.moduleWork ? fetchedRecords(event) : [])
          state.holders[recordKey(world.groupOf(event.actor)?.name ?? '', record)] =
            event.result?.kind === 'records' ? { entry: event.actor } : { module: event.actor };
        break;
      case 'log-truncated':
        for (const byRecordKey of [state.resolved, state.holders, state.failedAttempts, state.recordErrors.errorCodes])
          forgetTruncated(byRecordKey, event);
        break;
      case 'concluded':
        delete state.holders[recordKey(world.groupOf(event.process)?.name ?? '', event.record)];
        trackOutcome(state, event, world);
        break;
      case 'run-ended':
        state.unfinished = event.unfinished;
        break;
    }
  },
  verdict: (state, world) => {
    const findings = newFindings<Code>();
    if (!state.isDrained) return toVerdict(findings);
    for (const evidence of findRemainingWork(state, world)) addEvidence(findings, evidence);
    const hasRecords = [...world.partitions.values()].flat().some(({ records }) => records.length > 0);
    findings.exercised ||= hasRecords || world.tablesOf('source').some(({ table }) => table.size > 0);
    return toVerdict(findings);
  },
  // The rest of the state affects the verdict only if a group is stopped, and a search stops none.
  fingerprint: ({ isDrained, unfinished }) => [isDrained, unfinished],
  interest: ({ kind }) => (kind === 'drain-began' || kind === 'run-ended' ? 'event' : 'nothing'),
};

function trackError(state: State, { actor, id, name }: CheckedEvent & { kind: 'operation' }, code: string): void {
  state.errors[actor] = { ...state.errors[actor], [id]: code };
  // A rejected record blocks its group because of the failed send, not because of its content.
  const key = name === 'produce' ? state.lastRejectedKeys[actor] : undefined;
  const attempt = key === undefined ? undefined : state.failedAttempts[key];
  if (key !== undefined && attempt) state.failedAttempts[key] = { ...attempt, code };
}

function trackOutcome(state: State, event: CheckedEvent & { kind: 'concluded' }, world: WorldState): void {
  const group = world.processes.get(event.process)?.group;
  if (group == null) return;
  const key = recordKey(group, event.record);
  const errors = state.errors[event.process] ?? {};
  delete state.errors[event.process];
  if (event.outcome === 'rejected') state.lastRejectedKeys[event.process] = key;
  else delete state.lastRejectedKeys[event.process];
  if (!isApplied(event.outcome)) {
    const code = typeof event.errorFrom === 'number' ? errors[event.errorFrom] : undefined;
    state.failedAttempts[key] = { step: world.step, code: code ?? event.reason ?? '-' };
    return;
  }
  state.resolved[key] = true;
  delete state.failedAttempts[key];
}

function* findRemainingWork(state: State, world: WorldState): Generator<Evidence<Code>> {
  const unfinished = new Set([...state.unfinished, ...openTransactions(world).map(({ actor }) => actor)]);
  for (const actor of unfinished) yield { code: 'unfinished', step: world.step, args: { actor } };
  for (const { database, table } of world.tablesOf('source')) {
    for (const row of table.rows()) {
      if (!table.isPending(row)) continue;
      const eventColumnIndex = table.info.columns.indexOf(table.info.binding?.eventColumn ?? '');
      const event = row.values[eventColumnIndex] ?? '';
      yield { code: 'row-pending', step: row.step, args: { event, table: `${database}.${table.info.name}` } };
    }
  }
  for (const group of world.groups.values()) {
    if (world.consumersOf(group.name).length === 0) continue;
    for (const log of groupLogs(world, group)) {
      if (log.records.length === 0) continue;
      const position = restartPosition(world, group, log.partition, log.topic);
      if (position === null) {
        yield {
          code: 'no-position',
          step: world.step,
          args: { group: group.name, partition: `${log.topic}-${log.partition}` },
        };
        continue;
      }
      // Gaps, transaction markers and aborted records may lie between the last event and the end of the log.
      const isCaughtUp = position <= log.highWatermark && log.between(position, log.highWatermark).every(isAborted);
      if (isCaughtUp || isTakenOver(state, world, group, log, position)) continue;
      yield explainLag(state, world, group, log, position);
    }
  }
}

/** Whether the group was replaced in everything that it wrote, and the new group has processed the records that it left. */
function isTakenOver(state: State, world: WorldState, info: GroupInfo, log: PartitionState, position: number): boolean {
  const targets = world.consumersOf(info.name).flatMap(({ name }) => world.writeTargets.list(name));
  const hasProcessedRest = (successor: string) =>
    log
      .between(position, log.highWatermark)
      .every((stored) => isAborted(stored) || state.resolved[recordKey(successor, stored.record)]);
  // A group that processed the records without writing anything may be another service.
  const hasNewWriter = (target: WriteTarget) =>
    listSuccessors(world, info.name, log.topic, target)
      .filter(hasProcessedRest)
      .flatMap((successor) => world.consumersOf(successor))
      .some(({ name }) => world.writeTargets.hasWritten(name, target));
  return targets.length > 0 && targets.every(hasNewWriter);
}

function explainLag(
  state: State,
  world: WorldState,
  info: GroupInfo,
  log: PartitionState,
  position: number,
): Evidence<Code> {
  const { name: group } = info;
  const { topic, partition } = log;
  const unresolved = log
    .between(position, log.highWatermark)
    .filter((stored) => !isAborted(stored))
    .filter((stored) => !state.resolved[recordKey(group, stored.record)] && !world.deadLetters.findCopy(info, stored));
  const [first] = unresolved;
  if (first) {
    const lastAttempt = state.failedAttempts[recordKey(group, first.record)];
    const evidence: Evidence<Code> = {
      code: 'record-unresolved',
      step: lastAttempt?.step ?? world.step,
      args: { group, record: recordName(first.record), event: first.event ?? '-', error: lastAttempt?.code ?? '-' },
    };
    const holder = state.holders[recordKey(group, first.record)];
    // The failure of an entry shows only when its client asks for the record again, after a backoff.
    const isRetrying = holder && 'entry' in holder && evidence.args.error !== '-';
    if (holder && !isRetrying) return { ...evidence, shownArgs: { ...evidence.args, error: '-', ...holder } };
    // Without its fields, inline code sends a statement with a syntax error.
    const { value } = first.record;
    if (lastAttempt?.code === '42601' && value !== null && parseJson(value) === undefined)
      return { ...evidence, shownArgs: { ...evidence.args, error: '-', defect: 'not-json' } };
    if (lastAttempt) return evidence;
    const errorOf = (key: string) => state.recordErrors.errorCodes[key] ?? state.failedAttempts[key]?.code;
    const shownArgs = findBlockingRecord(unresolved, group, errorOf, world);
    const isMorePrecise = shownArgs && (shownArgs.record !== evidence.args.record || shownArgs.error !== '-');
    return isMorePrecise ? { ...evidence, shownArgs } : evidence;
  }
  return {
    code: 'offset-behind',
    step: world.step,
    args: { group, partition: `${topic}-${partition}`, position: String(position), end: String(log.highWatermark) },
  };
}
