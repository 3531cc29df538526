// Behavior that is true to Kafka, but that an author may not expect. It is explained only if the branch fails.

import { formatDuration } from '../../../common/base/time.ts';
import { defaultEventIdPath } from '../../../common/model/event-id.ts';
import { recordText } from '../../../common/model/place-text.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { OperationDone, RecordRef, TraceEvent } from '../../trace/event.ts';
import { eventsOf } from '../../trace/steps.ts';
import { Actor } from '../participants/actor.ts';
import type { World } from '../world/world.ts';
import { isEntry } from './run-warning.ts';

const texts = {
  overtaken: (name: string, event: string): LocalText => ({
    en: `the broker refuses ${event}, because a later record of ${name} is already stored: a producer's first record in a partition may have any sequence number, so idempotence could not keep the order. Send another record to that partition first`,
    ru: `брокер отклоняет ${event}, потому что более поздняя запись ${name} уже сохранена: у первой записи продюсера в партиции может быть любой sequence number, и идемпотентность не смогла сохранить порядок. Сначала отправьте в эту партицию другую запись`,
  }),
  outOfOrder: (name: string, event: string): LocalText => ({
    en: `the broker refuses ${event}, because it accepts only the next sequence number of the idempotent producer ${name}; send the records again in their order`,
    ru: `брокер отклоняет ${event}: от идемпотентного продюсера ${name} он принимает только следующий sequence number; повторите записи по порядку`,
  }),
  staleMetadata: (name: string, topic: string, time: string): LocalText => ({
    en: `${name} does not know the added partitions of ${topic} yet; put "advance: ${time}" (metadata.max.age.ms) or "restart: ${name}" before it sends`,
    ru: `${name} ещё не знает о новых партициях ${topic}; добавьте перед отправкой "advance: ${time}" (metadata.max.age.ms) или "restart: ${name}"`,
  }),
  noEventId: (record: RecordRef, place: string): LocalText => ({
    en: `NULL means that ${recordText(record, 'en')} has no event id (${place}); add that field, or say where the id is with the topic's "event-id"`,
    ru: `NULL значит, что в записи ${recordText(record, 'ru')} нет id события (${place}); добавьте это поле или укажите место id в ключе топика "event-id"`,
  }),
};

/** Looks at the events of the step that has just ended. */
export function explainSends(events: readonly TraceEvent[], world: World): LocalText[] {
  return eventsOf(events, 'operation').flatMap((operation) => {
    const { name, actor, error, fault, result } = operation;
    if (name !== 'produce' || isEntry(world, actor)) return [];
    if (error?.code === 'OUT_OF_ORDER_SEQUENCE_NUMBER' && fault === null)
      return texts[isOvertaken(operation, world) ? 'overtaken' : 'outOfOrder'](actor, operation.subject ?? 'produce');
    const topic = result?.kind === 'record' ? result.record?.topic : undefined;
    const participant = world.participant(actor);
    const producer = participant instanceof Actor ? participant.producer : participant.volatileState?.producer;
    if (topic === undefined || !producer?.client.hasOutdatedMetadata(topic)) return [];
    return texts.staleMetadata(actor, topic, formatDuration(producer.client.config['metadata.max.age.ms']));
  });
}

/** Whether a record that the producer queued later is stored in the same partition. */
function isOvertaken({ actor, subject }: OperationDone, { recorder }: World): boolean {
  const queued = eventsOf(recorder.events, 'record-queued').filter((record) => record.actor === actor);
  const index = queued.findLastIndex(({ event }) => event !== null && event === subject);
  const [refused, ...later] = index < 0 ? [] : queued.slice(index);
  if (!refused) return false;
  const laterEvents = new Set(later.map(({ event }) => event ?? undefined));
  const { records } = recorder.monitor.world.partition(refused.topic, refused.partition);
  return records.some(({ event }) => event !== null && laterEvents.has(event));
}

/** Explains an expectation that found a record without an event id in place of one with an id. */
export function explainMissingIds({ recorder: { events, monitor } }: World): LocalText[] {
  const findsNoId = eventsOf(events, 'expectation').some(
    ({ met, expected, found }) => !met && found.some((line, index) => line === '~' && expected[index] !== '~'),
  );
  if (!findsNoId) return [];
  return [...monitor.world.partitions].flatMap(([topic, logs]) => {
    const stored = logs.flatMap(({ records }) => records).find(({ event }) => event === null);
    const place = monitor.world.eventIdPlaces.get(topic)?.join(', ') ?? defaultEventIdPath;
    return stored ? texts.noEventId({ ...stored.record, event: null }, place) : [];
  });
}
