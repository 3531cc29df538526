import { quoteBlank } from '../../../common/text/visible.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import type { Read } from '../../../common/yaml/rules.ts';
import { templateText, withValues } from '../../../common/yaml/template.ts';
import { eventsOf, operationsSentByStep, type StepEvents } from '../../trace/steps.ts';
import type { sentRecord } from '../grammar/record.ts';
import { linkRecord, type RecordTemplate } from '../link/record.ts';
import { recordText } from '../record-text.ts';
import type { EventSpec } from '../setup.ts';
import type { ActorContext } from './step-type.ts';

/** The action of `produce` and `enqueue`. */
export interface SendAction {
  readonly actor: string;
  readonly record: RecordTemplate;
  readonly count: number;
}

export function linkSend(parsed: Read<typeof sentRecord>, context: ActorContext): SendAction | undefined {
  const record = linkRecord(parsed, context);
  return record && { actor: context.actor, record, count: parsed.count?.value ?? 1 };
}

/** Resolves a name of queued records. After `as: batch`, `batch` means all; `batch.last` or `batch.0` means one. */
export function linkQueued(name: Located<string>, { actor, variables }: ActorContext) {
  const [queue = ''] = name.value.split('.', 1);
  return variables.has(actor, queue) ? { actor, name: name.value } : variables.reportMissing(actor, queue, name.span);
}

export function sendText({ record, count }: SendAction, events: readonly EventSpec[]): string {
  return `${recordText(record, events)}${count > 1 ? ` x ${count}` : ''}`;
}

/** Names the record by its event, or else by its topic and key. */
export function sendSubject({ record: { event, topic, key }, count }: SendAction) {
  return { event: event ?? (key === null ? topic : `${topic} ${templateText(key)}`), ...(count > 1 ? { count } : {}) };
}

const maxListedIds = 3;

/** The event ids that a step sent or queued. They come from the trace, because the step may contain expressions. */
export function sentEventsText(step: StepEvents): string {
  const { event = '', count, values } = step.began.subject;
  const queued = eventsOf(step.events, 'record-queued').map((record) => record.event);
  const ids = [...queued, ...operationsSentByStep(step).map(({ subject }) => subject)]
    .filter((id) => id !== null)
    .map(quoteBlank);
  if (count !== undefined || ids.length === 0) {
    // If the key's expression has no value, only the topic before it is shown.
    const [firstWord = ''] = event.split(' ');
    return withValues(event, values) ?? firstWord;
  }
  return ids.length > maxListedIds ? `${ids[0]} … ${ids.at(-1)}` : ids.join(', ');
}
