import { limits } from '../../common/base/limits.ts';
import type * as en from './unsupported-reasons.en.ts';

export const unsupportedReasons = {
  setting: (session, setting) =>
    `${session} изменил настройку ${setting}, которой управляет симулятор: через настройки он задаёт базу сессии и виртуальное время. Не меняйте ${setting}.`,
  'too-many': (session) =>
    `${session} нужен backend, но у встроенного PostgreSQL их только ${limits.backends} для сессий с транзакцией, блокировкой или другим состоянием. Сначала завершите часть сессий или выполните сценарий на настоящем сервере: --postgres local.`,
  'refused-sql': (session, statement, explanation) =>
    `${session} отправляет ${statement}, а такой SQL inbox-sim не выполняет даже с --postgres: ${explanation}.`,
  'renamed-schema': (session, schema) => `${session}: ${renamedSchema(schema)}.`,
  'locked-table': (session) =>
    `${session} держит на таблице блокировку ACCESS EXCLUSIVE, и симулятор не может прочитать строки. Сначала завершите его транзакцию.`,
  'timeout-order': (session) =>
    `${session} ждёт блокировки с несколькими таймерами, и inbox-sim не может определить, какой сработает первым. При дедлоке задайте таймауты больше 1s.`,
  'server-timeout': (session) =>
    `${session} зависит от таймаута, который задаёт или перехватывает функция либо который разрывает дедлок. Настоящий сервер не может отсчитать его по виртуальному времени. Запустите сценарий без --postgres.`,
  'saved-state': () => 'на настоящем сервере нельзя сохранить и восстановить состояние базы.',
} satisfies typeof en.unsupportedReasons;

export function renamedSchema(schema: string): string {
  return `если баз несколько или задан --postgres URL, схема ${schema} называется иначе, а inbox-sim не может заменить имя, которое SQL вычисляет или передаёт как значение. Напишите ${schema}.ИМЯ в тексте запроса или не указывайте схему`;
}
