import type { Span } from '../../../common/model/diagnostic.ts';
import type { Reader } from '../../../common/yaml/reader.ts';
import type { ParsedScenario } from '../grammar/scenario.ts';
import { constantPayload } from '../grammar/values.ts';
import type { TopicSpec } from '../setup.ts';
import type { StepPair } from './step-warnings.ts';
import { findEventId, withPlaceholders } from './written-ids.ts';

/** A step or an initial record with a constant event id. */
interface Send {
  readonly id: string;
  /**
   * The id qualified by its topic. The same id in two topics is not a duplicate, because retry topics work that way.
   */
  readonly idInTopic: string;
  /** The name of the declared event; null for an inline record. */
  readonly event: string | null;
  /** The key as JSON. */
  readonly key: string;
  /** Undefined if the payload contains expressions. */
  readonly value: string | null | undefined;
  readonly count: number;
  readonly span: Span;
  readonly line: number;
  readonly hasEach?: boolean;
  readonly mayFail?: boolean;
}

/**
 * Warns about an `each` or a `count` that repeats event ids in one branch. A plain second send is a deliberate
 * duplicate.
 */
export function warnOfRepeatedIds(sends: readonly Send[], reader: Reader): void {
  const batchLines = new Map<string, number>();
  for (const { span, line, id, idInTopic, count, hasEach, mayFail } of sends) {
    if (hasEach) reader.report('repeated-event-id', span, { id, why: 'each', line });
    if (count === 1) continue;
    const firstLine = batchLines.get(idInTopic);
    if (firstLine !== undefined)
      reader.report('repeated-event-id', span, { id: `${id}-1`, why: 'count', line: firstLine });
    // Sending a batch again after it has failed is a retry.
    else if (!mayFail) batchLines.set(idInTopic, line);
  }
}

/** Warns if one branch sends two declared events with the same id but a different key or payload. */
export function warnOfSharedIds(sends: readonly Send[], reader: Reader): void {
  const firstSends = new Map<string, Send>();
  for (const send of sends) {
    const { span, id, idInTopic, event, count } = send;
    if (event === null || count > 1) continue;
    const first = firstSends.get(idInTopic);
    if (!first) firstSends.set(idInTopic, send);
    else if (first.event !== event && !isCopy(send, first))
      reader.report('repeated-event-id', span, { id, why: 'events', line: first.line });
  }
}

/** A copy may append JSON fields, such as an attempt number. */
function isCopy({ key, value }: Send, original: Send): boolean {
  if (key !== original.key) return false;
  const appendsFields = original.value?.endsWith('}') && value?.startsWith(`${original.value.slice(0, -1)},`);
  return value === original.value || Boolean(appendsFields);
}

export function initialSends(topics: readonly TopicSpec[], parsed: ParsedScenario, reader: Reader): Send[] {
  return topics.flatMap(({ name, records = [] }) => {
    const parsedRecords = parsed.topics?.find((topic) => topic.name.value === name)?.value.records;
    return records.flatMap((record, index) => {
      const { event, key, value, count } = record;
      const id = findEventId(record, topics);
      const span = parsedRecords?.[index]?.span;
      if (id === null || !span) return [];
      const line = reader.lineAt(span.start);
      return { id, idInTopic: `${name} ${id}`, event, key: JSON.stringify(key), value, count, span, line };
    });
  });
}

export function collectSends(steps: readonly StepPair[], topics: readonly TopicSpec[]): Send[] {
  return steps.flatMap(({ parsed, step }) => {
    if (step.action !== 'produce' && step.action !== 'enqueue') return [];
    const { topic, event, key, value } = step.record;
    const id = findEventId(withPlaceholders(step.record, null), topics);
    if (id === null) return [];
    const constantKey = constantPayload(key);
    return {
      id,
      idInTopic: `${topic} ${id}`,
      event,
      key: JSON.stringify(constantKey === undefined ? key : constantKey),
      value: constantPayload(value),
      count: step.count,
      span: parsed.action?.span ?? parsed.span,
      line: step.line,
      hasEach: step.each !== null,
      mayFail: step.faults.length > 0 || Boolean(step.expect?.error),
    };
  });
}
