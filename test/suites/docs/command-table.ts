// Writes the reference's table of inline commands. `key-tables.ts` puts it into the page.

import type { Language, LocalText } from '../../../src/common/model/text.ts';
import { type CommandName, commands } from '../../../src/simulator/programs/inline/commands.ts';
import { code, type Row } from './markdown.ts';

/** What the reference adds to a command's meaning, in Markdown. The rows follow this order. */
const details: Record<CommandName, LocalText | null> = {
  if: null,
  else: null,
  each: null,
  end: null,
  'commit-offset': {
    en: "It commits the record's offset + 1. If that fails, the code continues, because the next commit covers it.",
    ru: 'Коммитит offset записи + 1. При сбое код идёт дальше: запись покроет следующий коммит.',
  },
  send: {
    en: "It waits for the ack. The default topic is the process's `topic`.",
    ru: 'Ждёт ack. По умолчанию пишет в `topic` процесса.',
  },
  effect: { en: 'See [External calls](#external-calls).', ru: 'См. [Внешние вызовы](#внешние-вызовы).' },
  respond: {
    en: 'The default status is 200. See [Responses](#responses).',
    ru: 'Статус по умолчанию — 200. См. [Ответы](#ответы).',
  },
  wait: { en: 'See [Notifications](#notifications).', ru: 'См. [Уведомления](#уведомления).' },
  fail: { en: 'See [Errors](#errors).', ru: 'См. [Ошибки](#ошибки).' },
  'on-duplicate': {
    en: 'Each `on` line starts an error handler, which runs instead of a retry.',
    ru: 'Каждая строка `on` начинает обработчик ошибки, который выполняется вместо ретрая.',
  },
  'on-bad-data': null,
  'on-error': null,
  'on-any-error': null,
};

const words = {
  en: {
    head: ['Line', 'Effect'],
    sql: ['an SQL statement', 'Executes the statement. It can span several lines and needs no semicolon.'],
    onlyIn: 'Only in',
  },
  ru: {
    head: ['Строка', 'Что делает'],
    sql: ['SQL-запрос', 'Выполняет запрос. Он может занимать несколько строк, точка с запятой не нужна.'],
    onlyIn: 'Только в',
  },
};

export function commandRows(language: Language): Row[] {
  const { head, sql, onlyIn } = words[language];
  const rows = Object.entries(details).map(([name, detail]) => {
    const { forms, meaning, only } = commands[name as CommandName];
    const sentence = meaning[language]
      .replace(/^./, (first) => first.toUpperCase())
      .replaceAll(/["«](.+?)["»]/g, code('$1'));
    const sentences = [`${sentence}.`, only && `${onlyIn} ${code(only.role)}.`, detail?.[language]];
    return [forms.map(code).join(', '), sentences.filter(Boolean).join(' ')];
  });
  return [head, sql, ...rows];
}
