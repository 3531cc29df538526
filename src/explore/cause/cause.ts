// Chooses the explanation for a harm. Each sentence states only what the trace shows.

import { invariantTraits } from '../../simulator/invariants/registry.ts';
import { explainRepeatedCall } from './call-cause.ts';
import { explainOutdatedCopy } from './copy-cause.ts';
import { explainDuplicate, explainRedelivery } from './duplicate-cause.ts';
import type { Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { describeSend, explainMissing, explainPending } from './missing-cause.ts';
import { explainOtherHarm } from './other-cause.ts';
import { listOutboxTables } from './outbox.ts';
import { describeEventWrite, describeResult, describeWrite, explainStaleWrite } from './row-cause.ts';
import { explainSleep } from './sleep.ts';
import { isApplied, rowCount } from './units.ts';
import { findFailure, findGuard, flatten, listWrites } from './writes.ts';

/** Returns sentences without a capital letter or a period; none if no known pattern fits. */
export function explainCause(explainer: LossExplainer): string[] {
  const { harm, process, run } = explainer;
  const sleep = explainSleep(explainer);
  if (sleep) return sleep;
  const databasePrefix = `${process.database}.`;
  /** Returns the unqualified name in a list, which is empty if the table is in another database. */
  const inOwnDatabase = (qualifiedTable = '') =>
    qualifiedTable.startsWith(databasePrefix) ? [qualifiedTable.slice(databasePrefix.length)] : [];
  const effectTables = run.world.tablesOf('effect', process.database).map(({ table }) => table.info.name);
  const tables = inOwnDatabase(harm.table);
  if (harm.evidence?.code === 'row-pending') return explainPending(explainer, tables[0] ?? '');
  const isWrongResponse = !harm.evidence && process.role === 'endpoint' && harm.table === '';
  if (isWrongResponse) return explainResponse(explainer);
  if (harm.effect && harm.kind === 'duplicated') return explainRepeatedCall(explainer);
  if (harm.effect) return explainMissing(explainer, { tables: [], maySend: false, effect: harm.effect });
  if (harm.newestEvent && harm.kind !== 'duplicated' && process.role === 'handler')
    return explainOutdatedCopy(explainer, harm.newestEvent, tables);
  switch (harm.kind) {
    case 'duplicated':
      return explainRepeatedWork(explainer, tables);
    case 'missing': {
      if (process.role === 'handler')
        return explainMissing(explainer, { tables: tables.length > 0 ? tables : effectTables, maySend: false });
      if (tables.length > 0 && !invariantTraits(harm.invariant)?.reportsLostEvents)
        return explainMissing(explainer, { tables, maySend: false });
      const outboxes =
        process.role === 'poller' ? [] : listOutboxTables(process.database, run, explainer.allIterations);
      return explainMissing(explainer, { tables: outboxes, maySend: true });
    }
    case 'unexpected': {
      const sources = process.role === 'endpoint' ? inOwnDatabase(harm.evidence?.args.source) : [];
      return sources.length > 0
        ? explainMissing(explainer, { tables: sources, maySend: false })
        : explainValues(explainer, tables);
    }
    case 'wrong':
      return explainValues(explainer, tables);
    case 'stuck':
      return explainRepeatedFail(explainer);
    default:
      return explainOtherHarm(explainer, harm.table ? tables : (harm.queriedTables ?? []).flatMap(inOwnDatabase));
  }
}

/** An unhandled error is the usual reason for a wrong response. */
function explainResponse(explainer: LossExplainer): string[] {
  const lines = explainer.iterations.flatMap((iteration) => iteration.lines);
  const failure = lines.findLast(({ operation }) => operation.error && !operation.fault);
  return failure ? [explainer.describeFailure(failure)] : [];
}

/** Returns a clause if the last attempt ended in a branch with `fail`. */
function explainRepeatedFail(explainer: LossExplainer): string[] {
  const decision = explainer.attempts.at(-1)?.decisions.at(-1);
  if (decision?.block.kind !== 'if') return [];
  const { block, tested } = decision;
  const instruction = (rowCount(tested) ? block.ifRowBody : block.ifNoRowBody).find(({ kind }) => kind === 'fail');
  return instruction
    ? [explainer.texts.failsAgain(describeResult(explainer, tested), explainer.mention({ instruction }))]
    : [];
}

function explainRepeatedWork(explainer: LossExplainer, tables: readonly string[]): string[] {
  const [first, second] = listWrites(explainer.iterations).filter(
    (write) => write.change.kind === 'insert' && tables.includes(write.change.table) && explainer.isAffected(write),
  );
  if (first && second) {
    const otherEventWrite = [second, first].find(({ iteration }) => !explainer.attempts.includes(iteration));
    if (!otherEventWrite) return explainDuplicate(explainer, first, second);
    return [describeEventWrite(explainer, otherEventWrite)];
  }
  const resend = listSends(explainer).at(1);
  return resend
    ? [...explainer.describeFaults(), explainer.texts.sentAgain(explainer.mention(resend), explainer.event)]
    : [];
}

function listSends(explainer: LossExplainer) {
  const lines = explainer.attempts.flatMap((iteration) => iteration.lines);
  return lines.filter((line) => line.instruction.kind === 'send' && isApplied(line) && explainer.carriesEvent(line));
}

/** Shows the values that the code wrote last or, if another process writes the table, the values that it passed on. */
function explainValues(explainer: LossExplainer, tables: readonly string[] = []): string[] {
  const writes = listWrites(explainer.iterations).filter((write) => write.change.after && explainer.isAffected(write));
  const tableWrites = writes.filter(({ change }) => tables.includes(change.table));
  const first = tableWrites[0];
  const last = tableWrites.at(-1);
  if (first && last) {
    const staleWrite = explainStaleWrite(explainer, last);
    if (staleWrite) return staleWrite;
    const firstEvent = first.iteration.record?.event;
    const isRedelivery =
      first.iteration !== last.iteration && firstEvent && firstEvent === last.iteration.record?.event;
    return [
      ...(isRedelivery ? [explainRedelivery(explainer, first.iteration, last.iteration)] : []),
      describeWrite(explainer, last),
    ];
  }
  const [send] = listSends(explainer);
  return send ? describeSend(explainer, send) : writes.slice(-2).map((write) => describeWrite(explainer, write));
}

/** Explains how a process got to the attempt that it now repeats forever, and marks the line that fails. */
export function explainHowItGotStuck(explainer: LossExplainer): string[] {
  const first = explainer.attempts[0];
  const last = explainer.attempts.at(-1);
  if (!first || !last) return [];
  // The consumer is stuck on what the student's producer sent.
  if (explainer.process.role !== 'handler' && !findFailure(last)) return explainValues(explainer);
  const codePathOf = (iteration: Iteration) =>
    String(iteration.lines.map(({ instruction, operation }) => [instruction.line, operation.client]));
  const triedToCommit =
    findFailure(first) || first.lines.some(({ instruction }) => instruction.kind === 'commit-offset');
  const tookAnotherPath = codePathOf(first) !== codePathOf(last);
  const sentences = first.record && triedToCommit && tookAnotherPath ? [explainRedelivery(explainer, first, last)] : [];
  const lastLine = last.lines.at(-1);
  if (lastLine?.operation.error) explainer.mention(lastLine);
  const offsetCommit = flatten(last.process.code.main).findLast(({ kind }) => kind === 'commit-offset');
  if (!offsetCommit || findFailure(last)) return sentences;
  const guard = findGuard(last, offsetCommit);
  if (!guard) return sentences;
  const guardResult = describeResult(explainer, guard);
  return [...sentences, explainer.texts.skipped(guardResult, explainer.mention({ instruction: offsetCommit }))];
}
