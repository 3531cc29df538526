import type { Wording } from '../../messages/wordings.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { Formatter } from '../formatter.ts';
import type { LazyText, Moment } from './moment.ts';

type Label = keyof Wording['moments']['labels'];

/** A moment that needs no line under its step's heading. */
export function standaloneMoment(
  event: TraceEvent,
  actor: string | null,
  label: LazyText<string>,
  sentence: LazyText<string>,
): Moment {
  return { kind: 'background', event, actor, label, sentences: (format) => [sentence(format)], brief: () => [] };
}

/** Creates a moment for server or client library activity. Its full and brief forms use the same text. */
export function backgroundMoment(
  event: TraceEvent,
  actor: string,
  label: Label,
  write: (words: Wording['background'], format: Formatter) => string,
): Moment {
  const text: LazyText<string> = (format) => write(format.wording.background, format);
  return {
    ...standaloneMoment(event, actor, labelWriter(label), text),
    brief: (format) => [{ text: text(format), tone: 'quiet' }],
  };
}

export function labelWriter(label: Label): LazyText<string> {
  return ({ wording }) => wording.moments.labels[label];
}
