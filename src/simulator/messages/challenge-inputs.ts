// What a student reads about the generated inputs of a fix challenge.

import type { Language } from '../../common/model/text.ts';

const en = {
  heading: 'generated inputs',
  summary: (hasDuplicates: boolean) => `data: any mix of the inputs below${hasDuplicates ? ', with duplicates' : ''}`,
  ids: (max: number) => `an id is any text of up to ${max} characters, such as a UUID`,
  newId: 'a new id',
  missing: 'no such field',
  belongs: (parent: string, maxCount: number, mayOvertake: boolean) =>
    `up to ${maxCount} for each ${parent}, ${mayOvertake ? 'before or after it' : 'after it'}`,
  copied: 'the other fields are the same',
  unique: 'no value twice',
  sentTo: (place: string) => `sent to ${place}`,
  key: (field: string) => `Kafka key: ${field}`,
  noDuplicates: 'no duplicates',
  survived: 'generated inputs',
};

const ru: typeof en = {
  heading: 'генерируемые данные',
  summary: (hasDuplicates) =>
    `данные: любая последовательность из перечисленного ниже${hasDuplicates ? ', с дублями' : ''}`,
  ids: (max) => `id — любой текст до ${max} символов, например UUID`,
  newId: 'новый id',
  missing: 'поля нет',
  belongs: (parent, maxCount, mayOvertake) =>
    `до ${maxCount} на каждый ${parent}, ${mayOvertake ? 'раньше или позже него' : 'после него'}`,
  copied: 'остальные поля те же',
  unique: 'без повторов',
  sentTo: (place) => `отправляется в ${place}`,
  key: (field) => `ключ Kafka: ${field}`,
  noDuplicates: 'без дублей',
  survived: 'сгенерированные данные',
};

export const inputWordings: Readonly<Record<Language, typeof en>> = { en, ru };
