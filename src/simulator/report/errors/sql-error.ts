import { recordText } from '../../../common/model/place-text.ts';
import type { Language } from '../../../common/model/text.ts';
import { quoteBlank } from '../../../common/text/visible.ts';
import type { ErrorNote } from '../../engine/recorder.ts';
import type { Wording } from '../../messages/wordings.ts';
import type { MissingValue } from '../../trace/missing-value.ts';

/** PostgreSQL's message, unless the real cause is a `:name` without a value. The caller must escape the text. */
export function describeSqlError(
  { message, missingValue }: Pick<ErrorNote, 'message' | 'missingValue'>,
  { failure, language }: Wording,
): string {
  return missingValue ? describeMissingValue(missingValue, language) : failure.postgresSays(message);
}

const defects = {
  'not-json': { en: 'is not valid JSON', ru: 'невалидный JSON' },
  tombstone: { en: 'is a tombstone', ru: 'нет value (это tombstone)' },
};

export function describeMissingValue({ name, record, defect }: MissingValue, language: Language): string {
  if (!record) {
    return {
      en: `:${name} has no value: there is no field "${name}", and no earlier statement returned it`,
      ru: `у :${name} нет значения: поля "${name}" нет, и прежние запросы его не вернули`,
    }[language];
  }
  const place = recordText(record, language);
  const subject = record.event === null ? place : `${quoteBlank(record.event)} (${place})`;
  if (defect) {
    const { en, ru } = defects[defect];
    return {
      en: `${subject} ${en}, so :${name} has no value`,
      ru: `в записи ${subject} ${ru}, поэтому у :${name} нет значения`,
    }[language];
  }
  return {
    en: `:${name} has no value: ${subject} has no field "${name}", and no earlier statement returned it`,
    ru: `у :${name} нет значения: в записи ${subject} нет поля "${name}", и прежние запросы его не вернули`,
  }[language];
}
