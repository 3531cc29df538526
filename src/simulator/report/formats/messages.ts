import type { Language } from '../../../common/model/text.ts';

const en = {
  step: 'Step',
  start: 'Before the first step',
  end: 'Result',
  next: 'What to try next',
  question: 'Question',
  answer: 'Answer',
  knows: (client: string) => `What ${client} knows`,
  serverHas: 'What the server has',
  table: 'Table',
  topic: 'Topic',
  noRows: 'No rows.',
  moreRows: (count: number) => `Rows not shown: ${count}.`,
  change: 'change',
  added: 'added',
  updated: 'updated',
  deleted: 'deleted',
  recordColumns: ['partition', 'offset', 'key', 'event'],
  offsetColumns: ['group', 'partition', 'committed offset'],
  effects: 'External calls',
  effectColumns: ['call', 'event', 'process'],
};

const ru: typeof en = {
  step: 'Шаг',
  start: 'До первого шага',
  end: 'Итог',
  next: 'Что попробовать дальше',
  question: 'Вопрос',
  answer: 'Ответ',
  knows: (client) => `Что знает ${client}`,
  serverHas: 'Что на сервере',
  table: 'Таблица',
  topic: 'Топик',
  noRows: 'Строк нет.',
  moreRows: (count) => `Не показано строк: ${count}.`,
  change: 'изменение',
  added: 'добавлено',
  updated: 'изменено',
  deleted: 'удалено',
  recordColumns: ['партиция', 'offset', 'ключ', 'событие'],
  offsetColumns: ['группа', 'партиция', 'закоммиченный offset'],
  effects: 'Внешние вызовы',
  effectColumns: ['вызов', 'событие', 'процесс'],
};

export type FormatMessages = typeof en;

export const formatMessages: Record<Language, FormatMessages> = { en, ru };
