import { eventIdOf } from '../../model/record.js';
import { constantPayload, isJson, type Payload } from '../grammar/values.js';
import type { Reader } from '../yaml/reader.js';
import type { StepPair } from './step-warnings.js';

/** Warns of an `each` or a `count` that repeats event ids in one branch. A plain second send is a deliberate duplicate. */
export function warnOfRepeatedIds(steps: readonly StepPair[], reader: Reader): void {
  const countedAt = new Map<string, number>();
  for (const { step, span, id, idInTopic } of sendsOf(steps)) {
    if (step.each !== null) reader.report('repeated-event-id', span, { id, why: 'each', line: step.line });
    if (step.count === 1) continue;
    const line = countedAt.get(idInTopic);
    if (line !== undefined) reader.report('repeated-event-id', span, { id: `${id}-1`, why: 'count', line });
    // Sending a batch again after it has failed is a retry.
    else if (step.faults.length === 0 && !step.expect?.error) countedAt.set(idInTopic, step.line);
  }
}

/** Warns if one branch sends two declared events that differ in key or payload, but not in their id. */
export function warnOfSharedIds(steps: readonly StepPair[], reader: Reader): void {
  const firstSends = new Map<string, { event: string; content: string; line: number }>();
  for (const { step, span, id, idInTopic } of sendsOf(steps)) {
    const { event, key, value } = step.record;
    if (event === null || step.count > 1) continue;
    const content = JSON.stringify([key, constantPayload(value)]);
    const first = firstSends.get(idInTopic);
    if (!first) firstSends.set(idInTopic, { event, content, line: step.line });
    else if (first.event !== event && first.content !== content)
      reader.report('repeated-event-id', span, { id, why: 'events', line: first.line });
  }
}

/** The steps that send a constant event id. One id in two topics is no repeat: retry topics work that way. */
function sendsOf(steps: readonly StepPair[]) {
  return steps.flatMap(({ read, step }) => {
    if (step.action !== 'produce' && step.action !== 'enqueue') return [];
    const id = constantId(step.record.value);
    return id === null
      ? []
      : [{ step, span: read.action?.span ?? read.span, id, idInTopic: `${step.record.topic} ${id}` }];
  });
}

/** Null if the id is missing or has an expression. Other members of the payload may have expressions. */
function constantId(payload: Payload): string | null {
  if (!isJson(payload)) return eventIdOf(constantPayload(payload) ?? null);
  return eventIdOf(payload.json.map((part) => (typeof part === 'string' ? part : 'null')).join(''));
}
