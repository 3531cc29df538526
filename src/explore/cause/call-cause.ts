// Explains why an external service applied a call twice, or ignored one.

import { quoteBlank } from '../../common/text/visible.ts';
import { explainRedelivery, isSameRecord } from './duplicate-cause.ts';
import type { ExecutedLine, Iteration } from './iterations.ts';
import type { LossExplainer } from './loss-explainer.ts';
import { findStaleRead } from './related-writes.ts';
import { describeStaleRead } from './row-cause.ts';
import { isApplied } from './units.ts';
import { findFailure, suppliesValue } from './writes.ts';

interface Call {
  readonly iteration: Iteration;
  readonly line: ExecutedLine;
  readonly key: string | undefined;
}

/** Lists the calls that the service applied, in that order. */
function listAppliedCalls(
  { harm }: LossExplainer,
  iterations: readonly Iteration[],
  { withRepeats = false } = {},
): Call[] {
  const calls = iterations.flatMap((iteration) =>
    iteration.lines.flatMap((line) => {
      const { instruction, operation } = line;
      const result = operation.result?.kind === 'effect' ? operation.result : undefined;
      const isWanted = instruction.kind === 'effect' && instruction.name === harm.effect;
      return isWanted && isApplied(line) && (withRepeats || !result?.isRepeat)
        ? { iteration, line, key: result?.key }
        : [];
    }),
  );
  return calls.sort((one, other) => one.line.endedAt - other.line.endedAt);
}

export function explainRepeatedCall(explainer: LossExplainer): string[] {
  const isForEvent = ({ iteration, line }: Call) => iteration.record || explainer.carriesEvent(line);
  const [first, second] = listAppliedCalls(explainer, explainer.attempts).filter(isForEvent);
  if (!first) return [];
  if (second) return [...explainSecondAttempt(explainer, first, second), ...explainKeys(explainer, first, second)];
  // With `count-repeats`, the second call is wrong although its key worked.
  const [, repeat] = listAppliedCalls(explainer, explainer.attempts, { withRepeats: true }).filter(isForEvent);
  return repeat ? explainSecondAttempt(explainer, first, repeat) : [];
}

function explainSecondAttempt(explainer: LossExplainer, first: Call, second: Call): string[] {
  const { texts, event } = explainer;
  if (first.iteration === second.iteration)
    return [texts.call.twice(explainer.mention(first.line), explainer.mention(second.line), event)];
  // A poller has no record that could be redelivered, but it can lose its row to another instance.
  for (const { iteration } of first.iteration.record || findFailure(first.iteration) ? [] : [first, second]) {
    const lastLine = iteration.lines.at(-1);
    const staleRead = lastLine && findStaleRead(explainer, iteration, lastLine);
    if (staleRead) return describeStaleRead(explainer, iteration, staleRead);
  }
  // A failure does not cause a duplicate in a new record, but it explains why the code did not recognize that one.
  const isNewRecord = first.iteration.record && !isSameRecord(first.iteration, second.iteration);
  const failure = isNewRecord ? findFailure(first.iteration) : undefined;
  return [
    ...(failure ? [explainer.describeFailure(failure)] : []),
    explainRedelivery(explainer, first.iteration, second.iteration),
  ];
}

function explainKeys(explainer: LossExplainer, first: Call, second: Call): string[] {
  const { call } = explainer.texts;
  if (first.key === undefined || second.key === undefined) {
    const { line } = second.key === undefined ? second : first;
    const keyName = line.instruction.kind === 'effect' ? line.instruction.key : null;
    return [keyName ? call.nullKey(explainer.mention(line), keyName) : call.noKey(explainer.mention(line))];
  }
  const source = second.iteration.lines.findLast(
    (line) => line.sentAt < second.line.sentAt && suppliesValue(line, second.line.instruction),
  );
  return [
    call.otherKey(explainer.mention(second.line), quoteBlank(first.key), quoteBlank(second.key)),
    ...(source ? [call.keySource(explainer.mention(source))] : []),
  ];
}

/** Returns a clause if the service ignored the call, because a call for another event had used its key. */
export function explainIgnoredCall(explainer: LossExplainer, line: ExecutedLine): string[] {
  const { result } = line.operation;
  if (result?.kind !== 'effect' || !result.isRepeat) return [];
  const earlierCall = listAppliedCalls(explainer, explainer.iterations).find(({ key }) => key === result.key);
  const otherEvent = earlierCall?.line.operation.values?.[0];
  return otherEvent
    ? [explainer.texts.call.sharedKey(explainer.mention(line), quoteBlank(result.key ?? ''), otherEvent)]
    : [];
}
