// What the steps that start, stop and run processes share.

import { expectedText } from '../../../common/model/expected.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { durationText } from '../../../common/text/duration.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import { eventsOf, type StepEvents } from '../../trace/steps.ts';
import type { LinkContext } from './step-type.ts';

/** An actor has no work of its own to begin or finish, so the message names the steps that fit one. */
export function linkProcessOnly(name: Located<string>, word: 'start' | 'stop', { symbols, reader }: LinkContext) {
  const actor = symbols.actor(name.value);
  if (!actor) {
    const process = symbols.process(name);
    return process && { actor: process.name };
  }
  const isMember = actor.consumer?.partitions === null;
  const steps =
    word === 'start'
      ? [`"restart: ${actor.name}"`, ...(isMember ? [`"${actor.name}: join"`] : [])]
      : [`"crash: ${actor.name}"`, ...(isMember ? [`"${actor.name}: leave"`] : [])];
  const expected = expectedText({
    en: `a process; for the actor ${actor.name}, write ${steps.join(' or ')}`,
    ru: `процесс; для актора ${actor.name} напишите ${steps.join(' или ')}`,
  });
  return reader.wrongValue(name.span, expected);
}

/** Adds the virtual time that the step took, if any, to its heading. */
export function withWaitedTime(heading: LocalText, { events }: StepEvents): LocalText {
  const [waited] = eventsOf(events, 'step-waited');
  if (!waited) return heading;
  return {
    en: `${heading.en}, which takes ${durationText(waited.milliseconds, 'en')}`,
    ru: `${heading.ru}, это занимает ${durationText(waited.milliseconds, 'ru')}`,
  };
}
