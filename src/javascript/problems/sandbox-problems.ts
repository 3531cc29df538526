// The ways in which a program leaves the simulation: through real resources, or through state that outlives it.

import { basename } from 'node:path';
import type { ModuleFailed } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { findPackageName } from '../call-stack.ts';
import { workerResource } from '../sandbox/guards.ts';
import { type Culprit, fail, failUnsupported, runsEntry } from './problems.ts';

/** What has changed outside the exported function since the first run. */
export interface ChangedState {
  /** The user's own, such as `count (billing.ts)`. */
  readonly variables: readonly string[];
  readonly packages: readonly string[];
}

export function describeRealResource(culprit: Culprit, resource: string): ModuleFailed {
  if (runsEntry(culprit))
    return failUnsupported(culprit, {
      en: `does real I/O (${resource}), which cannot be simulated. A service can use only PostgreSQL and Kafka, read files and write logs. Turn this call off for the test, for example with an environment variable.`,
      ru: `выполняет настоящий ввод-вывод (${resource}), а его нельзя симулировать. Сервису доступны только PostgreSQL, Kafka, чтение файлов и запись логов. Отключите этот вызов в тесте, например переменной окружения.`,
    });
  if (/^(?:Timeout$|Immediate$|RANDOM)/.test(resource))
    return fail('unsupported', culprit, {
      en: `uses a real timer or real random numbers (${resource}), probably through a reference that was saved at import. Look the function up at each call, or import that code after the simulation starts, as --module does.`,
      ru: `использует настоящий таймер или настоящие случайные числа (${resource}), вероятно через ссылку, сохранённую при импорте. Обращайтесь к функции при каждом вызове или импортируйте этот код после старта симуляции, как делает --module.`,
    });
  if (resource === workerResource)
    return fail('unsupported', culprit, {
      en: `uses a worker thread, which cannot be simulated. If it is a logger's transport, turn it off for the test, and log to standard output: in pino, leave out the option "transport". Otherwise, call the worker's code directly.`,
      ru: 'использует worker thread, а его нельзя симулировать. Если это транспорт логгера, отключите его в тесте и пишите логи в стандартный вывод: в pino уберите опцию "transport". В остальных случаях вызывайте код воркера напрямую.',
    });
  return fail('unsupported', culprit, {
    en: `does real I/O (${resource}), which cannot be simulated. Use pool, connectionString, send and effect from the context. Read files and import modules at the top level, and log to standard output.`,
    ru: `выполняет настоящий ввод-вывод (${resource}), а его нельзя симулировать. Используйте pool, connectionString, send и effect из контекста. Файлы читайте и модули импортируйте на верхнем уровне, а логи пишите в стандартный вывод.`,
  });
}

export function describeNativeCode(culprit: Culprit, file: string): ModuleFailed {
  const addon = findPackageName(file) ?? basename(file);
  return failUnsupported(culprit, {
    en: `calls a native addon (${addon}). inbox-sim did not load it, because native code could reach real servers. Only JavaScript clients, such as pg and kafkajs, can be simulated. Prisma 7 with @prisma/adapter-pg uses pg, so it works too.`,
    ru: `вызывает нативный аддон (${addon}). inbox-sim не стал его загружать: нативный код мог бы подключиться к настоящим серверам. Симулировать можно только клиенты на JavaScript, такие как pg и kafkajs. Prisma 7 с @prisma/adapter-pg использует pg, поэтому тоже подходит.`,
  });
}

export function describeReadLog(culprit: Culprit, file: string): ModuleFailed {
  return failUnsupported(culprit, {
    en: `reads a file that it also appends to (${basename(file)}). inbox-sim treats such a file as a log and does not write it, so it cannot hold state.`,
    ru: `читает файл, в который сам дописывает данные (${basename(file)}). inbox-sim считает такой файл логом и не записывает его, поэтому хранить в нём состояние нельзя.`,
  });
}

const entryCause: LocalText = {
  en: "The likely cause is a value that inbox-sim does not control, such as memory usage, a file that has changed, or state that is kept on one of Node's built-in objects.",
  ru: 'Вероятная причина — значение, которым inbox-sim не управляет: например, объём занятой памяти, изменившийся файл или состояние во встроенном объекте Node.',
};

export function describeDivergence(
  culprit: Culprit,
  firstRun: string,
  laterRun: string,
  changed?: ChangedState,
): ModuleFailed {
  const first = quoteDifference(firstRun, laterRun);
  const later = quoteDifference(laterRun, firstRun);
  const cause = runsEntry(culprit) ? entryCause : describeCause(changed ?? { variables: [], packages: [] });
  return failUnsupported(culprit, {
    en: `behaved differently in two runs with the same inputs.\n  first: ${first || 'nothing'}\n  later: ${later || 'nothing'}\n${cause.en}`,
    ru: `повёл себя по-разному в двух прогонах с одинаковыми входными данными.\n  сначала: ${first || 'ничего'}\n  потом: ${later || 'ничего'}\n${cause.ru}`,
  });
}

function describeCause(changed: ChangedState): LocalText {
  const variables = changed.variables.join(', ');
  const packages = changed.packages.join(', ');
  const also = { en: ` State inside ${packages} has changed too.`, ru: ` Изменилось и состояние внутри ${packages}.` };
  if (variables !== '')
    return {
      en: `The likely cause is module-level state, which survives a simulated crash: ${variables}. Create it inside the exported function.${packages && also.en}`,
      ru: `Вероятная причина — состояние на уровне модуля, которое переживает симулированное падение: ${variables}. Создавайте его внутри экспортируемой функции.${packages && also.ru}`,
    };
  if (packages !== '')
    return {
      en: `The likely cause is state inside a package, which a simulated crash cannot reset: ${packages}. This is not a bug in your code. Create the package's object inside the exported function, or replace the call for the test, for example an id generator with crypto.randomUUID().`,
      ru: `Вероятная причина — состояние внутри пакета, которое симулированное падение не сбрасывает: ${packages}. Это не ошибка в вашем коде. Создавайте объект этого пакета внутри экспортируемой функции или замените вызов в тесте, например генератор id на crypto.randomUUID().`,
    };
  return {
    en: 'The likely cause is module-level state in your code or in a package, which survives a simulated crash: create it inside the exported function. Another is a clock or a random function that was saved at import.',
    ru: 'Вероятная причина — состояние на уровне модуля в вашем коде или в пакете, которое переживает симулированное падение: создавайте его внутри экспортируемой функции. Другая причина — часы или генератор случайных чисел, сохранённые при импорте.',
  };
}

/** A quote fits into a line of 80 columns. */
const lineChars = 68;
const startChars = 22;
const charsBefore = 12;
const charsAfter = 28;

/** Keeps the start of a long text, and the place where it first differs from the other one. */
function quoteDifference(text: string, other: string): string {
  let position = 0;
  while (position < text.length && text[position] === other[position]) position++;
  const from = position - charsBefore;
  const to = Math.max(position + charsAfter, lineChars);
  const quote =
    Math.min(to, text.length) > lineChars
      ? `${text.slice(0, startChars)} … ${text.slice(from, to)}`
      : text.slice(0, to);
  // The difference may be in the white space.
  const collapse = (value: string) => value.replace(/\s+/g, ' ').trim();
  const line = collapse(text) === collapse(other) ? JSON.stringify(quote) : collapse(quote);
  return to < text.length ? `${line} …` : line;
}
