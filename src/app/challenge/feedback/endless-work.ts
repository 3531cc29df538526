// Finds the two bugs that leave the tables correct: a lock wait that never ends, and a relay that never stops sending.

import { quoteBlank } from '../../../common/text/visible.js';
import type { FeedbackWording } from '../../../output/wording/en/challenge-feedback.js';
import type { Run } from '../../../simulator/engine/run.js';
import { hasTrait, type Instruction } from '../../../simulator/programs/inline/code.js';
import type { Narrator } from './narrator.js';
import { type CodeProcess, type ExecutedLine, isApplied, type Pass } from './passes.js';
import { findFailure, flatten, isQuery, sqlWords } from './writes.js';

export interface EndlessWork {
  /** The process whose code is responsible. */
  readonly process: CodeProcess;
  describe(texts: FeedbackWording['what']): string;
  /** Returns sentences without a capital letter or a period. */
  explain(narrator: Narrator): string[];
}

const callsFunction = (instruction: Instruction, name: RegExp) => sqlWords(instruction).some((word) => name.test(word));
const locksSession = (instruction: Instruction) => callsFunction(instruction, /^pg_(?:try_)?advisory_lock/);
const unlocksSession = (instruction: Instruction) => callsFunction(instruction, /^pg_advisory_unlock/);

export function findEndlessWait(passes: readonly Pass[]): EndlessWork | null {
  const waiter = passes.findLast(({ lines }) => lines.at(-1)?.operation.client === 'waiting');
  const [holder] = waiter?.lines.at(-1)?.operation.blockedBy ?? [];
  const holderPasses = passes.filter(({ actor }) => actor === holder);
  const leakingPass = holderPasses.find(keepsLock) ?? holderPasses.at(-1);
  if (!waiter || !leakingPass) return null;
  return {
    process: leakingPass.process,
    describe: (texts) => texts.endlessWait(waiter.actor, leakingPass.actor),
    explain: (narrator) => explainLeak(narrator, leakingPass),
  };
}

function keepsLock({ lines }: Pass): boolean {
  const countApplied = (matches: typeof locksSession) =>
    lines.filter((line) => isApplied(line) && matches(line.instruction)).length;
  return countApplied(locksSession) > countApplied(unlocksSession);
}

function explainLeak(narrator: Narrator, pass: Pass): string[] {
  const { texts } = narrator;
  const lock = pass.lines.find(({ instruction }) => locksSession(instruction));
  if (!lock) return [];
  return [
    texts.lock.taken(narrator.mention(lock)),
    explainMissedUnlock(narrator, pass),
    texts.lock.outlivesTransaction,
  ];
}

function explainMissedUnlock(narrator: Narrator, pass: Pass): string {
  const { texts } = narrator;
  const failedLine = pass.lines.find((line) => line.operation.error && !hasTrait(line.instruction, 'ignores-failure'));
  const instruction = flatten(pass.process.code.main).findLast(unlocksSession);
  if (!failedLine || !instruction || instruction.line < failedLine.instruction.line) return texts.lock.neverReleased;
  const clause = narrator.describeFailure(failedLine);
  return instruction === failedLine.instruction ? clause : texts.soNeverRan(clause, narrator.mention({ instruction }));
}

/** A correct poller ends the drain with a poll that finds nothing to send. */
export function findEndlessSend({ trace }: Run, passes: readonly Pass[]): EndlessWork | null {
  const drainIndex = trace.findIndex(({ kind }) => kind === 'drain-began');
  if (drainIndex < 0) return null;
  const polls = passes.filter(({ process, startedAt }) => process.role === 'poller' && startedAt > drainIndex);
  const listSends = (pass: Pass | undefined) =>
    pass?.lines.filter((line) => line.instruction.kind === 'send' && isApplied(line)) ?? [];
  const eventOf = ({ operation, endedAt }: ExecutedLine) =>
    operation.values?.[0] ??
    trace.slice(0, endedAt).findLast((event) => event.kind === 'record-appended')?.record.value;
  for (const actorName of new Set(polls.map(({ actor }) => actor))) {
    const [lastPoll, previousPoll] = polls.filter(({ actor }) => actor === actorName).reverse();
    const sendsEventOf = (line: ExecutedLine, pass: Pass | undefined) =>
      listSends(pass).map(eventOf).includes(eventOf(line));
    const lastBusyPoll = polls.findLast((pass) => pass.actor === actorName && listSends(pass).length > 0);
    // A lease that is never released repeats the send only when time passes.
    const repeatsOverTime = (line: ExecutedLine) =>
      new Set(passes.filter((pass) => sendsEventOf(line, pass) && !findFailure(pass)).map(({ clock }) => clock)).size >
      2;
    const send =
      listSends(lastPoll).find((line) => sendsEventOf(line, previousPoll)) ??
      listSends(lastBusyPoll).find(repeatsOverTime);
    if (!lastBusyPoll || !send) continue;
    const event = quoteBlank(eventOf(send) ?? '');
    return {
      process: lastBusyPoll.process,
      describe: (texts) => texts.endlessSend(actorName, event),
      explain: (narrator) => explainResend(narrator, lastBusyPoll, send, event),
    };
  }
  return null;
}

function explainResend(narrator: Narrator, pass: Pass, send: ExecutedLine, event: string): string[] {
  const query = pass.lines.findLast((line) => isQuery(line) && line.sentAt < send.sentAt);
  const failure = findFailure(pass);
  return [
    ...(failure ? [narrator.describeFailure(failure)] : []),
    ...(query ? [narrator.texts.selectedAgain(narrator.mention(query), event)] : []),
    narrator.texts.sentOnEveryPoll(narrator.mention(send)),
  ];
}
