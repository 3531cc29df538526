// Finds the two bugs that leave the tables correct: a lock wait that never ends, and a relay that never stops sending.

import { quoteBlank } from '../../common/text/visible.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { hasTrait, type Instruction } from '../../simulator/programs/inline/code.ts';
import type { FeedbackWording } from '../messages/cause.en.ts';
import type { CodeProcess, ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { isApplied } from './units.ts';
import { findFailure, flatten, isQuery, sqlWords } from './writes.ts';

export interface EndlessWork {
  /** The process whose code is responsible. */
  readonly process: CodeProcess;
  describe(texts: FeedbackWording['what']): string;
  /** Returns sentences without a capital letter or a period. */
  explain(explainer: LossExplainer): string[];
}

const callsFunction = (instruction: Instruction, name: RegExp) => sqlWords(instruction).some((word) => name.test(word));
const locksSession = (instruction: Instruction) => callsFunction(instruction, /^pg_(?:try_)?advisory_lock/);
const unlocksSession = (instruction: Instruction) => callsFunction(instruction, /^pg_advisory_unlock/);

export function findEndlessWait(iterations: readonly Iteration[]): EndlessWork | null {
  const waiter = iterations.findLast(({ lines }) => lines.at(-1)?.operation.client === 'waiting');
  const [holder] = waiter?.lines.at(-1)?.operation.blockedBy ?? [];
  const holderIterations = iterations.filter(({ actor }) => actor === holder);
  const leakingIteration = holderIterations.find(keepsLock) ?? holderIterations.at(-1);
  if (!waiter || !leakingIteration) return null;
  return {
    process: leakingIteration.process,
    describe: (texts) => texts.endlessWait(waiter.actor, leakingIteration.actor),
    explain: (explainer) => explainLeak(explainer, leakingIteration),
  };
}

function keepsLock({ lines }: Iteration): boolean {
  const countApplied = (matches: typeof locksSession) =>
    lines.filter((line) => isApplied(line) && matches(line.instruction)).length;
  return countApplied(locksSession) > countApplied(unlocksSession);
}

function explainLeak(explainer: LossExplainer, iteration: Iteration): string[] {
  const { texts } = explainer;
  const lock = iteration.lines.find(({ instruction }) => locksSession(instruction));
  if (!lock) return [];
  return [
    texts.lock.taken(explainer.mention(lock)),
    explainMissedUnlock(explainer, iteration),
    texts.lock.outlivesTransaction,
  ];
}

function explainMissedUnlock(explainer: LossExplainer, iteration: Iteration): string {
  const { texts } = explainer;
  const failedLine = iteration.lines.find(
    (line) => line.operation.error && !hasTrait(line.instruction, 'ignores-failure'),
  );
  const instruction = flatten(iteration.process.code.main).findLast(unlocksSession);
  if (!failedLine || !instruction || instruction.line < failedLine.instruction.line) return texts.lock.neverReleased;
  const clause = explainer.describeFailure(failedLine);
  return instruction === failedLine.instruction ? clause : texts.soNeverRan(clause, explainer.mention({ instruction }));
}

/** A correct poller ends the drain with a poll that finds nothing to send. */
export function findEndlessSend({ trace }: Run, iterations: readonly Iteration[]): EndlessWork | null {
  const drainIndex = trace.findIndex(({ kind }) => kind === 'drain-began');
  if (drainIndex < 0) return null;
  const polls = iterations.filter(({ process, startedAt }) => process.role === 'poller' && startedAt > drainIndex);
  const listSends = (iteration: Iteration | undefined) =>
    iteration?.lines.filter((line) => line.instruction.kind === 'send' && isApplied(line)) ?? [];
  const eventOf = ({ operation, endedAt }: ExecutedLine) =>
    operation.values?.[0] ??
    trace.slice(0, endedAt).findLast((event) => event.kind === 'record-appended')?.record.value;
  for (const actorName of new Set(polls.map(({ actor }) => actor))) {
    const [lastPoll, previousPoll] = polls.filter(({ actor }) => actor === actorName).reverse();
    const sendsEventOf = (line: ExecutedLine, iteration: Iteration | undefined) =>
      listSends(iteration).map(eventOf).includes(eventOf(line));
    const lastBusyPoll = polls.findLast(
      (iteration) => iteration.actor === actorName && listSends(iteration).length > 0,
    );
    // A lease that is never released repeats the send only when time passes.
    const repeatsOverTime = (line: ExecutedLine) =>
      new Set(
        iterations
          .filter((iteration) => sendsEventOf(line, iteration) && !findFailure(iteration))
          .map(({ clock }) => clock),
      ).size > 2;
    const send =
      listSends(lastPoll).find((line) => sendsEventOf(line, previousPoll)) ??
      listSends(lastBusyPoll).find(repeatsOverTime);
    if (!lastBusyPoll || !send) continue;
    const event = quoteBlank(eventOf(send) ?? '');
    return {
      process: lastBusyPoll.process,
      describe: (texts) => texts.endlessSend(actorName, event),
      explain: (explainer) => explainResend(explainer, lastBusyPoll, send, event),
    };
  }
  return null;
}

function explainResend(explainer: LossExplainer, iteration: Iteration, send: ExecutedLine, event: string): string[] {
  const query = iteration.lines.findLast((line) => isQuery(line) && line.sentAt < send.sentAt);
  const failure = findFailure(iteration);
  return [
    ...(failure ? [explainer.describeFailure(failure)] : []),
    ...(query ? [explainer.texts.selectedAgain(explainer.mention(query), event)] : []),
    explainer.texts.sentOnEveryPoll(explainer.mention(send)),
  ];
}
