import { escapeControlChars } from '../../common/text/visible.ts';
import type { ManualRun } from '../../explore/stepping/manual-run.ts';
import type { Stop } from '../../explore/stepping/stops.ts';
import { findCodePosition } from '../../simulator/engine/listings/trace-code.ts';
import { isActorStep } from '../../simulator/engine/steps/actor-steps.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { stepText } from '../../simulator/report/listing/step-text.ts';
import { operationName } from '../../simulator/report/narration/reply.ts';
import { sqlText } from '../../simulator/report/narration/sql.ts';
import type { Step } from '../../simulator/scenario/scenario.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';

/** Says what happens after `stop`. With `quotesCode`, it includes the line of a listing, and not only its number. */
export function describeNext({ scenario, run }: ManualRun, stop: Stop, step: Step, quotesCode: boolean): string {
  const texts = simulatorMessages().stepping;
  if (stop.sentOperations.length > 0 && stop.next) return texts.next(stop.actor, stop.next.operation);
  if (step.action === 'say') return texts.nextStep(texts.authorComment);
  const written = stepText({ ...step, faults: [] }, scenario.events);
  const hasListing = run.code?.listings.get(stop.actor ?? '')?.source === 'actor';
  // An expression such as `${order.event}` means nothing to someone who has not read the file.
  const hidesScript = isActorStep(step) && (hasListing || written.includes('${'));
  return escapeControlChars(
    hidesScript ? texts.next(stop.actor, describeWork(run, stop, step, quotesCode)) : texts.nextStep(written),
  );
}

function describeWork(
  { trace, code }: ManualRun['run'],
  { at, actor, next }: Stop,
  step: Step,
  quotesCode: boolean,
): string {
  const { codeLine, skippedLine } = simulatorMessages().stepping;
  const began = trace[at];
  const operation =
    next && eventsOf(trace.slice(at), 'operation').find((event) => event.actor === actor && !event.arrived);
  if (!operation) return began?.kind === 'step-began' && began.subject.skippedBy ? skippedLine : step.action;
  const line = findCodePosition(code, operation)?.line;
  if (!line) return operation.sql ? sqlText(operation.sql) : operationName(operation);
  const text = code?.listings.get(operation.actor)?.text.split('\n')[line - 1]?.trim();
  return quotesCode ? `${codeLine(line)}: ${text}` : codeLine(line);
}
