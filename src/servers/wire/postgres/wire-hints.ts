// Hints for the errors that only inbox-sim raises. The messages stay in English like PostgreSQL's, because drivers
// match on some of them.

import type { Language } from '../../../common/model/text.ts';
import { wireLimits } from './wire-limits.ts';

const mebibytes = wireLimits.messageBytes / 1024 / 1024;

const en = {
  copy: 'Use INSERT or SELECT instead.',
  functionCall: 'Call the function with SELECT instead.',
  credentials: 'Connect with DATABASE_URL or the PG* variables that inbox-sim sets. They change with every start.',
  encoding: 'Set client_encoding to UTF8.',
  connections: `A program can hold ${wireLimits.connections} connections. Close unused ones, or make the pool smaller.`,
  messageSize: `A statement or its parameters can take up to ${mebibytes} MiB.`,
};

export type WireHints = typeof en;

const ru: WireHints = {
  copy: 'Используйте INSERT или SELECT.',
  functionCall: 'Вызовите функцию через SELECT.',
  credentials: 'Подключайтесь по DATABASE_URL или переменным PG*: inbox-sim задаёт их заново при каждом запуске.',
  encoding: 'Укажите client_encoding=UTF8.',
  connections: `Программе доступно ${wireLimits.connections} соединений. Закрывайте ненужные или уменьшите пул.`,
  messageSize: `Запрос или его параметры могут занимать до ${mebibytes} МиБ.`,
};

export const wireHints: Readonly<Record<Language, WireHints>> = { en, ru };
