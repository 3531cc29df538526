// Finds the two bugs of a poller that waits for notifications: it never sleeps, or it sleeps while a row is pending.

import { declaredName } from '../../common/model/instance-name.ts';
import type { FixChallenge } from '../../simulator/scenario/challenge.ts';
import type { EndlessWork } from './endless-work.ts';
import { isAffectedRow } from './harm.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { isApplied, rowCount } from './units.ts';
import { findFailure, flatten, isQuery, listWrites, sqlWords } from './writes.ts';

const isWait = ({ instruction }: ExecutedLine) => instruction.kind === 'wait';

function sleepsWithoutTimeout({ operation: { result } }: ExecutedLine): boolean {
  return result?.kind === 'wait' && result.milliseconds === null && result.endedBy === null;
}

/** Finds a poller that must sleep, but is not asleep at the end of the run, or only until a timeout. */
export function findEndlessPolling(iterations: readonly Iteration[], { sleeps }: FixChallenge): EndlessWork | null {
  const lastIterations = new Map(iterations.map((iteration) => [iteration.actor, iteration]));
  for (const iteration of lastIterations.values()) {
    const lastLine = iteration.lines.at(-1);
    if (!sleeps.includes(declaredName(iteration.process)) || !lastLine || sleepsWithoutTimeout(lastLine)) continue;
    return {
      process: iteration.process,
      describe: (texts) => texts.endlessPolling(iteration.actor),
      explain: (explainer) => explainPolling(explainer, iteration),
    };
  }
  return null;
}

function explainPolling(explainer: LossExplainer, iteration: Iteration): string[] {
  const texts = explainer.texts.sleep;
  const wait = iteration.lines.findLast(isWait);
  if (wait?.operation.result?.kind === 'wait' && wait.operation.result.endedBy === null)
    return [texts.hasTimeout(explainer.mention(wait))];
  if (wait) return [texts.endsAtOnce(explainer.mention(wait))];
  const failure = findFailure(iteration);
  if (failure) return [explainer.describeFailure(failure)];
  const instruction = flatten(iteration.process.code.main).find(({ kind }) => kind === 'wait');
  return [instruction ? texts.notReached(explainer.mention({ instruction })) : texts.noWait];
}

/** Explains why a poller sleeps although the affected row is pending. Returns null if the sleep is not the cause. */
export function explainSleep(explainer: LossExplainer): string[] | null {
  const { texts, event, harm, run, process, iterations } = explainer;
  const lines = iterations.flatMap((iteration) => iteration.lines);
  const sleep = lines.at(-1);
  const outbox = run.world.tablesOf('source', process.database).find(({ database, table }) => {
    const pendingRows = [...table.rows()].filter((row) => table.isPending(row));
    return pendingRows.some(({ values }) => isAffectedRow(harm, run, `${database}.${table.info.name}`, values));
  })?.table.info.name;
  if (!sleep || !sleepsWithoutTimeout(sleep) || !outbox) return null;
  const insert = listWrites(explainer.allIterations).find(
    (write) => write.change.table === outbox && explainer.isAffected(write),
  );
  const storedAt = insert?.commit.endedAt ?? 0;
  const query = lines.findLast((line) => isQuery(line) && sqlWords(line.instruction).includes(outbox));
  const describeSleep = () => texts.sleep.neverWoken(sleep.operation.actor, explainer.mention(sleep));
  const failure = lines.findLast((line) => line.operation.client !== 'ok' && line.sentAt > (query?.sentAt ?? 0));
  const failures = failure ? [explainer.describeFailure(failure)] : [];
  if (query && query.sentAt > storedAt) {
    if (failure) return [...failures, describeSleep()];
    const count = rowCount(query);
    // A query that returns nothing, or this very row, would not do better if it ran again.
    if (!count || explainer.carriesEvent(query)) return null;
    return [texts.sleep.leftOut(explainer.mention(query), count, event), describeSleep()];
  }
  const isRead = lines.some((line) => explainer.carriesEvent(line));
  if (isRead) return null;
  return [
    ...(query ? [texts.storedAfterQuery(event, explainer.mention(query))] : []),
    ...failures,
    explainMissedNotification(explainer, lines, storedAt),
    describeSleep(),
  ];
}

function explainMissedNotification(explainer: LossExplainer, lines: readonly ExecutedLine[], storedAt: number): string {
  const { event, run, iterations } = explainer;
  const texts = explainer.texts.sleep;
  const isNotified = run.trace
    .slice(storedAt)
    .some((later) => later.kind === 'notified' && iterations.some(({ actor }) => actor === later.actor));
  if (isNotified) return texts.notifiedInVain(event);
  const listen = lines.findLast((line) => isApplied(line) && sqlWords(line.instruction)[0] === 'listen');
  if (!listen) return texts.notListening(event);
  if (listen.sentAt > storedAt) return texts.lateListen(explainer.mention(listen), event);
  const iterationLines = iterations.find((iteration) => iteration.lines.includes(listen))?.lines ?? [];
  const boundaries = iterationLines.filter(({ instruction }) =>
    ['begin', 'commit', 'rollback'].includes(instruction.kind),
  );
  const lastBoundary = boundaries.findLast(({ sentAt }) => sentAt < storedAt);
  const isUncommitted = lastBoundary?.instruction.kind === 'begin' && lastBoundary.sentAt < listen.sentAt;
  return isUncommitted ? texts.uncommittedListen(explainer.mention(listen), event) : texts.notListening(event);
}
