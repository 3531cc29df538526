import type { TraceEvent } from '../../../simulator/trace/event.js';
import type { Wording } from '../../wording/wordings.js';
import type { Formatter } from '../formatter.js';
import type { Moment, Write } from './moment.js';

type Label = keyof Wording['moments']['labels'];

/** A moment that needs no line under its step's heading. */
export function alone(event: TraceEvent, actor: string | null, label: Write<string>, sentence: Write<string>): Moment {
  return { kind: 'background', event, actor, label, sentences: (format) => [sentence(format)], brief: () => [] };
}

/** Creates a moment for server or client library activity. Its full and brief forms use the same text. */
export function background(
  event: TraceEvent,
  actor: string,
  label: Label,
  write: (words: Wording['background'], format: Formatter) => string,
): Moment {
  const text: Write<string> = (format) => write(format.wording.background, format);
  return { ...alone(event, actor, named(label), text), brief: (format) => [{ text: text(format), tone: 'quiet' }] };
}

export function named(label: Label): Write<string> {
  return ({ wording }) => wording.moments.labels[label];
}
