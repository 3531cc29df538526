// Facts about work that was done twice.

import { callEntry } from '../../compare/entries.ts';
import { mayBeIdempotencyKey } from '../../compare/roles/libraries.ts';
import { firstFaultPoint, type SideEffect } from '../../model/schedule.ts';
import { isCommit, isInput, isSameSideEffect, sideEffectsIn, writesAnyTable } from '../../model/side-effect.ts';
import type { Call } from '../../model/state.ts';
import type { TimelineEvent } from '../../model/timeline.ts';
import { isRowWithoutInputData } from '../../origin/difference-inputs.ts';
import { type CauseContext, type Fact, hasEffect } from '../cause-context.ts';

const isDuplicated = ({ finding }: CauseContext): boolean =>
  finding?.diagnosis.name === 'duplicated' && !finding.replay;

/** Returns a differing table that more commits wrote than in the baseline. */
function findRewrittenTable(context: CauseContext): string | undefined {
  const { origin, summary, timeline } = context;
  const inputs = timeline.flatMap((event) => (event.kind === 'input' ? event.index : []));
  const expected = summary.faultPoints.flatMap(({ input, change }) => (inputs.includes(input) ? change : []));
  const countWrites = (effects: readonly SideEffect[], table: string) =>
    effects.filter((effect) => writesAnyTable(effect, [table])).length;
  const tables = origin?.differences.flatMap(({ sink }) => (sink.kind === 'table' ? sink.name : [])) ?? [];
  const rank = (table: string) => {
    if (summary.bookkeeping?.includes(table)) return 2;
    const differences = origin?.differences.filter(({ sink }) => sink.name === table) ?? [];
    return Number(differences.every((difference) => isRowWithoutInputData(difference, context.service)));
  };
  return tables
    .filter((table) => origin?.sinks.includes(table))
    .sort((one, other) => rank(one) - rank(other))
    .find((table) => countWrites(sideEffectsIn(timeline), table) > countWrites(expected, table));
}

/** A business table may deduplicate like an inbox, but its owner would not call it one. */
function findInbox({ summary }: CauseContext, effects: readonly SideEffect[]): string | undefined {
  const inserts = effects
    .flatMap((effect) => (isCommit(effect) ? effect.writes : []))
    .filter(({ kind }) => kind === 'insert');
  const isInbox = (table: string) => summary.inboxes.includes(table) && (summary.bookkeeping?.includes(table) ?? true);
  return inserts.find(({ table }) => isInbox(table))?.table;
}

const ownEffects = ({ earlierEffects, effect, laterEffects }: CauseContext): SideEffect[] =>
  effect ? [...earlierEffects, effect, ...laterEffects] : [];

/** Returns the call's idempotency keys, and its other content. */
function splitCall(call: Call): { keys: string; keyValues: string; content: string } {
  const { leaves } = callEntry(call, mayBeIdempotencyKey);
  const select = (isKey: boolean) =>
    leaves.flatMap(({ name, path, text }) => (mayBeIdempotencyKey(name) === isKey ? `${path}=${text}` : [])).join('\n');
  const keyValues = leaves.flatMap(({ name, text }) => (mayBeIdempotencyKey(name) ? (text ?? []) : []));
  return { keys: select(true), keyValues: [...new Set(keyValues)].join(', '), content: select(false) };
}

/** Returns each extra POST or PATCH, with the other calls to its stub. A PUT or a DELETE needs no key. */
function listExtraCalls(context: CauseContext) {
  const { effect, origin, timeline } = context;
  if (effect?.kind !== 'call' || ['PUT', 'DELETE'].includes(effect.method) || context.finding?.replay) return [];
  const calls = timeline.flatMap((event) =>
    event.kind === 'call' && event.call.stub === effect.stub ? event.call : [],
  );
  return (origin?.differences ?? []).flatMap((difference) => {
    if (difference.kind !== 'extra' || difference.sink.kind !== 'stub') return [];
    const isThisCall = (call: Call) =>
      JSON.stringify(callEntry(call, mayBeIdempotencyKey).item) === JSON.stringify(difference.item);
    const call = calls.findLast(isThisCall);
    const others = calls.filter((other) => other !== call && other.method === call?.method);
    return call && others.length > 0 ? { effect, isCopy: difference.isCopy, ...splitCall(call), others } : [];
  });
}

function listRecords(timeline: readonly TimelineEvent[], topic: string): string[] {
  return timeline.flatMap((event) => {
    if (event.kind !== 'broker' || event.event.kind !== 'batch-appended') return [];
    if (event.event.topic !== topic || isInput(event.event)) return [];
    return event.event.batch.records.map(({ key, value, headers }) => JSON.stringify([key, value, headers]));
  });
}

/** Whether the service finished its work without needing a restart or a dead-letter replay. */
function isFinalResult({ finding, result }: CauseContext): boolean {
  const isStalled = result.outcome.kind === 'needs-restart' || finding?.diagnosis.name === 'stuck';
  return !isStalled && !finding?.replay;
}

/** Whether changed values explain the differences, rather than missing or duplicated work. */
function differsOnlyInValues({ finding, origin, effect, isMissing }: CauseContext): boolean {
  const hasOnlyNewValues = (origin?.differences ?? []).every(
    (difference) => difference.kind === 'changed' || (difference.kind === 'extra' && !difference.isCopy),
  );
  const isDiagnosedAsDifferent = finding?.diagnosis.name === 'different';
  const isAppliedOutsideCommit = effect?.kind !== 'commit' && !isMissing;
  return hasOnlyNewValues && (isDiagnosedAsDifferent || isAppliedOutsideCommit);
}

export const duplicateFacts = {
  sentTwice: ({ after, origin }) =>
    origin?.operation.isDownstream === false && after.some((event) => event.kind === 'input' && event.isRepeat),

  /** A fetch reports only its last offset, so a record came again if a fetch ended no further than an earlier one. */
  redelivered(context) {
    const offsets = context.fetchDistances(context.timeline);
    return offsets.some((offset, index) => index > 0 && offset <= (offsets[index - 1] ?? 0));
  },

  /** The service's own event is in the topic twice, which at-least-once delivery allows. */
  republished({ origin, record }) {
    const topic = origin?.operation.isDownstream ? record?.topic : undefined;
    return (
      topic !== undefined && origin !== null && origin.surplusOf({ kind: 'produce', topic }) > 0 && { name: topic }
    );
  },

  replyLost(context) {
    const [fault] = context.after;
    const isLost = fault?.kind === 'fault' && fault.fault === 'lost-reply';
    return (
      isLost && ownEffects(context).some((effect) => isSameSideEffect(effect, fault.change)) && { effect: fault.change }
    );
  },

  /** The first instance was paused before it had finished the write. */
  twoInstances(context) {
    const { faultKind, result, effect, earlierEffects, before } = context;
    const held = firstFaultPoint(result.schedule)?.change ?? null;
    const isUnfinished =
      [effect, ...earlierEffects].some((own) => isSameSideEffect(own, held)) && !hasEffect(before, effect);
    return faultKind === 'takeover' && isUnfinished;
  },

  repeatedWrite(context) {
    const name = isDuplicated(context) && context.effect && isCommit(context.effect) && findRewrittenTable(context);
    return name ? { name } : false;
  },

  inboxRowCommitted(context) {
    const applied = ownEffects(context).filter((effect) => hasEffect(context.before, effect));
    const name = context.isSerial && findInbox(context, applied);
    return name ? { name } : false;
  },

  inboxWrittenLater(context) {
    const { effect, earlierEffects, laterEffects } = context;
    const name = effect && !findInbox(context, [...earlierEffects, effect]) && findInbox(context, laterEffects);
    return name ? { name } : false;
  },

  writesInbox: (context) => findInbox(context, ownEffects(context)) !== undefined,

  /** The second run made a commit that the baseline never makes, because it left out an INSERT. */
  skippedInsert({ effect, origin, summary, after }) {
    if (effect?.kind !== 'commit' || !origin || origin.surplusOf(effect) > 0) return false;
    const isInBaseline = (commit: SideEffect) =>
      summary.faultPoints.some(({ change }) => isSameSideEffect(change, commit));
    const retry = sideEffectsIn(after).find((commit) => writesAnyTable(commit, origin.sinks) && !isInBaseline(commit));
    const skipped =
      retry && effect.writes.find(({ table, kind }) => kind === 'insert' && !writesAnyTable(retry, [table]));
    return skipped && { name: skipped.table };
  },

  /** The commit finishes a row that an earlier commit stored for later processing. */
  finishesStoredRow({ effect, summary }) {
    const queues = [...summary.inboxes, ...summary.outboxes];
    const writes = effect?.kind === 'commit' ? effect.writes : [];
    const isInserted = (name: string) => writes.some(({ table, kind }) => table === name && kind === 'insert');
    const write = writes.find(({ table }) => queues.includes(table) && !isInserted(table));
    return write && { name: write.table };
  },

  inKafkaTransaction: ({ laterEffects }) => laterEffects.some(({ kind }) => kind === 'commit-transaction'),
  readAborted: ({ finding }) => finding?.hasReadAborted && finding.diagnosis.name === 'half-done',

  repeatedCallWithoutKey(context) {
    const repeated = listExtraCalls(context).find(({ isCopy, keys }) => isCopy && keys === '');
    return isDuplicated(context) && repeated && { effect: repeated.effect };
  },

  repeatedCallWithNewKey(context) {
    const [repeated] = listExtraCalls(context).flatMap(({ effect, isCopy, keys, keyValues, content, others }) => {
      const otherCalls = others.map(splitCall);
      const sameCall = otherCalls.findLast((other) => other.content === content);
      const hasNewKey = keys !== '' && otherCalls.every((other) => other.keys !== keys);
      // If a generated value differs too, the other attempt is known only if there is no third call.
      const otherAttempt = sameCall ?? (otherCalls.length === 1 ? otherCalls[0] : undefined);
      const values = otherAttempt?.keyValues ? [otherAttempt.keyValues, keyValues] : [];
      return hasNewKey && (isCopy || sameCall) ? { effect, values } : [];
    });
    return isDuplicated(context) && repeated;
  },

  /** Copies that the checker does not merge are equal only after it has normalized their ids and timestamps. */
  republishedWithNewId(context) {
    const { effect, origin, timeline } = context;
    if (effect?.kind !== 'produce' || !isDuplicated(context)) return false;
    const records = listRecords(timeline, effect.topic);
    const hasCopy = origin?.differences.some(
      (difference) => difference.kind === 'extra' && difference.isCopy && difference.sink.name === effect.topic,
    );
    return hasCopy && records.length > 1 && new Set(records).size === records.length && { name: effect.topic };
  },

  /** The side effect was applied after the fault, but not with the baseline's values. */
  otherValues(context) {
    const { origin, effect, after, isSerial } = context;
    const isAppliedAfterFault = isSerial && hasEffect(after, effect);
    if (!isAppliedAfterFault || !isFinalResult(context)) return false;
    const name = origin?.sinks[0];
    return differsOnlyInValues(context) && name !== undefined && { name };
  },

  laterStepFailed({ after: [fault], laterEffects }) {
    const hasFailed = fault?.kind === 'fault' && (fault.fault === 'error' || fault.fault === 'lost-request');
    return hasFailed && laterEffects.some((later) => isSameSideEffect(later, fault.change)) && { effect: fault.change };
  },

  otherKey({ origin, effect, finding }) {
    const isKey = (field: string) => mayBeIdempotencyKey(field.slice(field.lastIndexOf('.') + 1));
    const changesOfCalls = (origin?.differences ?? []).flatMap((difference) =>
      difference.kind === 'changed' && difference.sink.kind === 'stub' ? [difference.fields] : [],
    );
    const [key] =
      changesOfCalls.find((fields) =>
        fields.every(({ field, found, expected }) => isKey(field) && found !== null && expected !== null),
      ) ?? [];
    const isDifferentCall = finding?.diagnosis.name === 'different' && effect?.kind === 'call';
    return isDifferentCall && key && { effect, values: [key.found ?? '', key.expected ?? ''] };
  },
} satisfies Record<string, Fact>;
