import { messageLegs, silenceLabel } from './legs.ts';
import type { View } from './view.ts';
import { type Action, isEmptyPoll } from './work-units.ts';

interface LineResult {
  /** `harm` marks a successful operation that violates an invariant. */
  readonly tone: 'done' | 'harm' | 'lost' | 'unknown';
  readonly text: string;
}

/** What a program got from one line, in a word or two. */
export function describeResult(view: View, { message, code, at }: Action): LineResult | undefined {
  const { words, lang, picture, reservedSpace } = view;
  const moment = picture.moments[at - 1];
  if (!message || !moment) return undefined;
  const result = code?.result?.[lang];
  if (message.client === 'ok') {
    if (message.differs) return { tone: 'unknown', text: `? ${result ?? words.oneWay}` };
    if (reservedSpace.violatingMoments.has(moment)) return { tone: 'harm', text: result ?? words.executed };
    if (isEmptyPoll(moment)) return { tone: 'done', text: words.emptyPoll };
    // A single record is named in the line itself.
    const isPoll = message.operation === 'fetch' || message.operation === 'read-changes';
    if (isPoll && !message.record) return { tone: 'done', text: message.clientKnows[lang] };
    return { tone: 'done', text: result ?? '✓' };
  }
  if (message.blockedBy) return { tone: 'unknown', text: words.blockedBy(message.blockedBy.join(', ')) };
  if (message.client === 'error') return { tone: 'lost', text: `✕ ${result ?? words.error}` };
  const { request } = messageLegs(message);
  if (request === 'none')
    return { tone: 'lost', text: message.client === 'crashed' ? words.notRun : words.request.none };
  return { tone: 'unknown', text: `? ${silenceLabel(message, words)}` };
}
