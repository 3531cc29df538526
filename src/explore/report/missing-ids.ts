import type { Language, LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { MissingIds } from '../../simulator/invariants/missing-ids.ts';

/** Says why a search would have no verdict, and what to write. */
export function describeMissingIds(missing: readonly MissingIds[], language: Language): string {
  return missing.flatMap((topic) => describeTopic(topic).map((line) => escapeControlChars(line[language]))).join('\n');
}

function describeTopic({ topic, place, invariant, guess }: MissingIds): LocalText[] {
  const key = `  event-id: ${guess ?? 'value.eventId'}`;
  return [
    {
      en: `${invariant} needs event ids, but no record of ${topic} has one in ${place}, even without faults.`,
      ru: `Для ${invariant} нужны id событий, но даже без сбоев ни у одной записи ${topic} нет id в ${place}.`,
    },
    guess
      ? {
          en: `The id seems to be in ${guess}. If so, add this to the topic ${topic}:`,
          ru: `Похоже, id лежит в ${guess}. Если так, добавьте топику ${topic}:`,
        }
      : {
          en: `Send an id with each record, and give the topic ${topic} its location (value.FIELD, header.NAME, key or value), as in:`,
          ru: `Передавайте id в каждой записи и укажите у топика ${topic}, где он лежит (value.ПОЛЕ, header.ИМЯ, key или value), например:`,
        },
    { en: key, ru: key },
  ];
}
