// Explains why an external service applied a call twice, or ignored one.

import { quoteBlank } from '../../../common/text/visible.js';
import { explainRedelivery, isSameRecord } from './duplicate-cause.js';
import type { Narrator } from './narrator.js';
import { type ExecutedLine, isApplied, type Pass } from './passes.js';
import { findStaleRead } from './related-writes.js';
import { describeStaleRead } from './row-cause.js';
import { findFailure, suppliesValue } from './writes.js';

interface Call {
  readonly pass: Pass;
  readonly line: ExecutedLine;
  readonly key: string | undefined;
}

/** Lists the calls that the service applied, in that order. */
function listAppliedCalls({ harm }: Narrator, passes: readonly Pass[], { withRepeats = false } = {}): Call[] {
  const calls = passes.flatMap((pass) =>
    pass.lines.flatMap((line) => {
      const { instruction, operation } = line;
      const result = operation.result?.kind === 'effect' ? operation.result : undefined;
      const isWanted = instruction.kind === 'effect' && instruction.name === harm.effect;
      return isWanted && isApplied(line) && (withRepeats || !result?.isRepeat) ? { pass, line, key: result?.key } : [];
    }),
  );
  return calls.sort((one, other) => one.line.endedAt - other.line.endedAt);
}

export function explainRepeatedCall(narrator: Narrator): string[] {
  const isForEvent = ({ pass, line }: Call) => pass.record || narrator.carriesEvent(line);
  const [first, second] = listAppliedCalls(narrator, narrator.attempts).filter(isForEvent);
  if (!first) return [];
  if (second) return [...explainSecondAttempt(narrator, first, second), ...explainKeys(narrator, first, second)];
  // With `count-repeats`, the second call is wrong although its key worked.
  const [, repeat] = listAppliedCalls(narrator, narrator.attempts, { withRepeats: true }).filter(isForEvent);
  return repeat ? explainSecondAttempt(narrator, first, repeat) : [];
}

function explainSecondAttempt(narrator: Narrator, first: Call, second: Call): string[] {
  const { texts, event } = narrator;
  if (first.pass === second.pass)
    return [texts.call.twice(narrator.mention(first.line), narrator.mention(second.line), event)];
  // A poller has no record that could be redelivered, but it can lose its row to another instance.
  for (const { pass } of first.pass.record || findFailure(first.pass) ? [] : [first, second]) {
    const lastLine = pass.lines.at(-1);
    const staleRead = lastLine && findStaleRead(narrator, pass, lastLine);
    if (staleRead) return describeStaleRead(narrator, pass, staleRead);
  }
  // A failure does not cause a duplicate in a new record, but it explains why the code did not recognize that one.
  const isNewRecord = first.pass.record && !isSameRecord(first.pass, second.pass);
  const failure = isNewRecord ? findFailure(first.pass) : undefined;
  return [
    ...(failure ? [narrator.describeFailure(failure)] : []),
    explainRedelivery(narrator, first.pass, second.pass),
  ];
}

function explainKeys(narrator: Narrator, first: Call, second: Call): string[] {
  const { call } = narrator.texts;
  if (first.key === undefined || second.key === undefined) {
    const { line } = second.key === undefined ? second : first;
    const keyName = line.instruction.kind === 'effect' ? line.instruction.key : null;
    return [keyName ? call.nullKey(narrator.mention(line), keyName) : call.noKey(narrator.mention(line))];
  }
  const source = second.pass.lines.findLast(
    (line) => line.sentAt < second.line.sentAt && suppliesValue(line, second.line.instruction),
  );
  return [
    call.otherKey(narrator.mention(second.line), quoteBlank(first.key), quoteBlank(second.key)),
    ...(source ? [call.keySource(narrator.mention(source))] : []),
  ];
}

/** Returns a clause if the service ignored the call, because a call for another event had used its key. */
export function explainIgnoredCall(narrator: Narrator, line: ExecutedLine): string[] {
  const { result } = line.operation;
  if (result?.kind !== 'effect' || !result.isRepeat) return [];
  const earlierCall = listAppliedCalls(narrator, narrator.passes).find(({ key }) => key === result.key);
  const otherEvent = earlierCall?.line.operation.values?.[0];
  return otherEvent
    ? [narrator.texts.call.sharedKey(narrator.mention(line), quoteBlank(result.key ?? ''), otherEvent)]
    : [];
}
