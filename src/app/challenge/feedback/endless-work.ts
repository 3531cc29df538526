// Finds the two bugs that leave the tables correct: a lock wait that never ends, and a relay that never stops sending.

import type { FeedbackWording } from '../../../output/wording/en/challenge-feedback.js';
import type { Run } from '../../../simulator/engine/run.js';
import type { Instruction } from '../../../simulator/programs/written/code.js';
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
  const leak = holderPasses.find(keepsLock) ?? holderPasses.at(-1);
  if (!waiter || !leak) return null;
  return {
    process: leak.process,
    describe: (texts) => texts.endlessWait(waiter.actor, leak.actor),
    explain: (narrator) => explainLeak(narrator, leak),
  };
}

function keepsLock({ lines }: Pass): boolean {
  const count = (test: typeof locksSession) => lines.filter((line) => isApplied(line) && test(line.instruction)).length;
  return count(locksSession) > count(unlocksSession);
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
  const error = pass.lines.find((line) => line.operation.error && line.instruction.kind !== 'commit-offset');
  const instruction = flatten(pass.process.code.main).findLast(unlocksSession);
  if (!error || !instruction || instruction.line < error.instruction.line) return texts.lock.neverReleased;
  const clause = narrator.describeFailure(error);
  return instruction === error.instruction ? clause : texts.soNeverRan(clause, narrator.mention({ instruction }));
}

/** A correct poller ends the drain with a poll that finds nothing to send. */
export function findEndlessSend({ trace }: Run, passes: readonly Pass[]): EndlessWork | null {
  const drainAt = trace.findIndex(({ kind }) => kind === 'drain-began');
  if (drainAt < 0) return null;
  const polls = passes.filter(({ process, startedAt }) => process.role === 'poller' && startedAt > drainAt);
  const listSends = (pass: Pass | undefined) =>
    pass?.lines.filter((line) => line.instruction.kind === 'send' && isApplied(line)) ?? [];
  const eventOf = ({ operation, endedAt }: ExecutedLine) =>
    operation.values?.[0] ??
    trace.slice(0, endedAt).findLast((event) => event.kind === 'record-appended')?.record.value;
  for (const name of new Set(polls.map(({ actor }) => actor))) {
    const [last, previous] = polls.filter(({ actor }) => actor === name).reverse();
    const send = listSends(last).find((line) => listSends(previous).map(eventOf).includes(eventOf(line)));
    if (!last || !send) continue;
    const event = eventOf(send) ?? '';
    return {
      process: last.process,
      describe: (texts) => texts.endlessSend(name, event),
      explain: (narrator) => explainResend(narrator, last, send, event),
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
