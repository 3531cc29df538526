// The ways in which a module ends a run without a verdict.

import { limits } from '../../common/base/limits.ts';
import { findModule, ModuleFailed } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { locateError } from '../call-stack.ts';
import { adviseOnRefusedCall } from './unsupported-call-advice.ts';

/** The process, and the place in its source if that is known. */
export interface Culprit {
  readonly name: string;
  readonly location: string | null;
}

/** Advice for a function does not fit a whole service. */
export function runsEntry({ name }: Culprit): boolean {
  return findModule(name, 'poller')?.isEntry === true;
}

const verifyAdvice: LocalText = {
  en: 'To test the service as a real process, use "inbox-sim verify".',
  ru: 'Чтобы проверить сервис как настоящий процесс, используйте "inbox-sim verify".',
};

/** For what a real process could do. The message of an entry also points to `verify`. */
export function failUnsupported(culprit: Culprit, text: LocalText): ModuleFailed {
  if (!runsEntry(culprit)) return fail('unsupported', culprit, text);
  return fail('unsupported', culprit, { en: `${text.en}\n${verifyAdvice.en}`, ru: `${text.ru}\n${verifyAdvice.ru}` });
}

export function fail(
  kind: ModuleFailed['kind'],
  { name, location }: Culprit,
  text: LocalText,
  cause?: unknown,
): ModuleFailed {
  const prefix = location ? `${name} (${location})` : name;
  const withPrefix = (message: string) => `${prefix} ${message}`.split('\n').map(escapeControlChars).join('\n');
  return new ModuleFailed({ en: withPrefix(text.en), ru: withPrefix(text.ru) }, kind, { cause });
}

/** `log` has the last lines that the program has logged. */
export function withLog(text: LocalText, log: readonly string[]): LocalText {
  if (log.length === 0) return text;
  const lines = log.map((line) => `\n  ${line}`).join('');
  return { en: `${text.en}\nThe end of its log:${lines}`, ru: `${text.ru}\nКонец его лога:${lines}` };
}

function failWithError(name: string, error: unknown, { en, ru }: LocalText): ModuleFailed {
  const details = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  const culprit = { name, location: locateError(error) };
  return fail('defect', culprit, { en: `${en}\n  ${details}`, ru: `${ru}\n  ${details}` }, error);
}

const { operations: maxOperations, sessions: maxSessions } = limits.modules;

const migrationAdvice: LocalText = {
  en: 'If it is part of a migration, put that SQL into the "schema" of the database, and turn the migration off.',
  ru: 'Если это часть миграции, перенесите её SQL в ключ "schema" базы и отключите миграцию.',
};

const entryMigrationAdvice: LocalText = {
  en: `If it is part of a migration, put the migrated schema into the "schema" of the database. Then skip the migration: turn it off in the service's settings (such as "synchronize" in TypeORM), or add the rows of its history table to "schema", so that it finds nothing to do.`,
  ru: 'Если это часть миграции, перенесите готовую схему в ключ "schema" базы. Затем пропустите миграцию: отключите её в настройках сервиса (например, "synchronize" в TypeORM) или добавьте в "schema" строки её таблицы истории, чтобы ей нечего было применять.',
};

const extensionAdvice: LocalText = {
  en: 'Create the extension in the "schema" of the database; CREATE EXTENSION IF NOT EXISTS then does nothing. In TypeORM, you can also set "installExtensions: false".',
  ru: 'Создайте расширение в ключе "schema" базы: тогда CREATE EXTENSION IF NOT EXISTS ничего не делает. В TypeORM можно также указать "installExtensions: false".',
};

const functionExit: LocalText = {
  en: 'called process.exit(), although none of its operations failed.',
  ru: 'вызвал process.exit(), хотя все его операции прошли успешно.',
};
const entryExit: LocalText = {
  en: 'ended its own process, although none of its operations failed. It may lack an environment variable.',
  ru: 'сам завершил свой процесс, хотя все его операции прошли успешно. Возможно, ему не хватает переменной окружения.',
};

export const problems = {
  threw: (name: string, error: unknown) =>
    failWithError(name, error, {
      en: 'threw an error, although none of its operations failed:',
      ru: 'выбросил исключение, хотя все его операции прошли успешно:',
    }),
  exited: (culprit: Culprit, log: readonly string[]) =>
    fail('defect', culprit, withLog(runsEntry(culprit) ? entryExit : functionExit, log)),
  noFunction: (name: string, input: 'record' | 'request') =>
    fail(
      'unsupported',
      { name, location: null },
      {
        en: `must return the function that handles each ${input}:\n  ({ pool }) => async (${input}) => { ... }`,
        ru: `должен вернуть функцию-обработчик:\n  ({ pool }) => async (${input}) => { ... }`,
      },
    ),
  wrongArgument: (culprit: Culprit, expected: LocalText) =>
    fail('defect', culprit, {
      en: `passed a wrong value: ${expected.en}.`,
      ru: `передал неверное значение: ${expected.ru}.`,
    }),
  endless: (culprit: Culprit) =>
    fail('defect', culprit, {
      en: `seems to be in an endless loop: it did not stop or sleep within ${maxOperations} steps. A loop that polls must wait on a timer.`,
      ru: `похоже, зациклился: он не остановился и не уснул за ${maxOperations} шагов. Цикл опроса должен ждать таймера.`,
    }),
  neverFinished: (culprit: Culprit) =>
    fail('defect', culprit, {
      en: 'never finishes its work: it waits for a promise that nothing settles, or it repeats a timer forever. A process gets its next record or request only after it has finished the current one.',
      ru: 'не заканчивает работу: он ждёт промис, который никто не выполнит, или бесконечно повторяет таймер. Следующую запись или запрос процесс получит, только когда закончит с текущими.',
    }),
  stillBuffered: (name: string, record: string) =>
    fail(
      'unsupported',
      { name, location: null },
      {
        en: `has not committed the offset of ${record}, and still has a timer. The simulator has stopped running that timer, so it cannot tell whether the commit would come. Either it never does, or the interval is too long or too short to simulate.`,
        ru: `не закоммитил offset записи ${record}, и у него остался таймер. Симулятор перестал запускать этот таймер и не знает, будет ли коммит. Либо его не будет, либо интервал слишком длинный или слишком короткий для симуляции.`,
      },
    ),
  blockedByItself: (culprit: Culprit) =>
    fail('defect', culprit, {
      en: 'waits forever for a lock that another of its own sessions holds. Inside a transaction, use its client, not the pool.',
      ru: 'бесконечно ждёт блокировку, которую держит другая его же сессия. Внутри транзакции используйте её клиент, а не пул.',
    }),
  leakedClient: (culprit: Culprit) =>
    fail('defect', culprit, {
      en: 'leaked a client: it took one from the pool, and did not release it. Call client.release() in a finally block.',
      ru: 'взял клиент из пула и не вернул его. Вызывайте client.release() в блоке finally.',
    }),
  openTransaction: (culprit: Culprit) =>
    fail('defect', culprit, {
      en: 'finished its work, but left a transaction open. End it with COMMIT or ROLLBACK on the client that began it.',
      ru: 'закончил работу, но оставил транзакцию открытой. Завершайте её через COMMIT или ROLLBACK на том же клиенте.',
    }),
  tooManySessions: (culprit: Culprit) =>
    failUnsupported(culprit, {
      en: `opened more than ${maxSessions} connections at once, which is the limit for a module.`,
      ru: `открыл больше ${maxSessions} соединений одновременно, а это предел для модуля.`,
    }),
  unsupportedProtocol: (culprit: Culprit, feature: string) =>
    failUnsupported(culprit, {
      en: `uses a feature of the PostgreSQL protocol that a module does not have: ${feature}.`,
      ru: `использует возможность протокола PostgreSQL, которой нет у модулей: ${feature}.`,
    }),
  twoDatabases: (culprit: Culprit, first: string, second: string) =>
    failUnsupported(culprit, {
      en: `connects to two databases, but a process has only one:\n  ${first}\n  ${second}\nIf one database can serve as both, give both connections the same host, port and database name.`,
      ru: `подключается к двум базам, а у процесса она только одна:\n  ${first}\n  ${second}\nЕсли их может заменить одна база, задайте обоим соединениям одинаковые хост, порт и имя базы.`,
    }),
  otherDatabase: (culprit: Culprit, requested: string, own: string) =>
    fail('unsupported', culprit, {
      en: `connects to the scenario's database "${requested}", but its process has "database: ${own}". Change one of the two.`,
      ru: `подключается к базе сценария "${requested}", а у его процесса указано "database: ${own}". Измените одно из двух.`,
    }),
  refusedSql(culprit: Culprit, words: string, code: string): ModuleFailed {
    const schemaAdvice = runsEntry(culprit) ? entryMigrationAdvice : migrationAdvice;
    const advice = adviseOnRefusedCall(words, code) ?? (words === 'CREATE EXTENSION' ? extensionAdvice : schemaAdvice);
    return failUnsupported(culprit, {
      en: `sent ${words}, which inbox-sim does not run for a program. ${advice.en}`,
      ru: `отправил ${words}, а программам inbox-sim этого не разрешает. ${advice.ru}`,
    });
  },
};
