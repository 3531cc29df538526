import { limits } from '../../../common/base/limits.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import { deadLetteredRecords } from '../../trace/dead-lettered-records.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { WorldState } from '../../trace/world-state.ts';
import type { Formatter } from '../formatter.ts';

/** Returns a sentence for each record in a dead-letter topic. */
export function deadLetterTexts(world: WorldState, format: Formatter): string[] {
  const { words, wording } = format;
  const deadLetters = deadLetteredRecords(world);
  const texts = deadLetters
    .slice(0, limits.report.evidence)
    .map(({ group, event, record, copy }) =>
      format.truncate(words.deadLettered(group, quoteBlank(event ?? format.record(record)), format.record(copy))),
    );
  return deadLetters.length > texts.length
    ? [...texts, wording.furtherItems(deadLetters.length - texts.length)]
    : texts;
}

/** Suggests the `dead-letter` key if an unexpectedly lost event was actually forwarded to another topic. */
export function deadLetterAdvice({ invariants, world }: Run, { words }: Formatter): string[] {
  const losses = invariants.flatMap(({ evidence, expectsViolation: isExpected }) => (isExpected ? [] : evidence));
  const advice = losses.flatMap(({ code, args: { event = '', group: name = '' } }) => {
    const group = world.groups.get(name);
    const topic = world.recordsOf(event).at(-1)?.topic;
    if (code !== 'lost-behind-offset' || topic === undefined || group?.deadLetter) return [];
    const isInGroupTopic = group && topicsOf(group).includes(topic);
    if (isInGroupTopic) return [];
    return words.maybeDeadLettered(quoteBlank(event), topic, name);
  });
  return advice.slice(0, 1);
}
