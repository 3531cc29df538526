import type * as en from './edits.en.js';
import { faultNames } from './fault-names.js';

export const edits = {
  expectationDropped: 'Прогон продолжится без этой проверки.',
  fault: (fault, operation) => `${operation}: ${faultNames.ru[fault].toLowerCase()}`,
  noFault: (operation) => `${operation}: без сбоя`,
  wait: 'подождать минуту',
  before: (operation) => `перед ${operation}`,
  beforeStep: (step) => `перед шагом ${step} исходного сценария`,
  atEnd: 'после последнего шага',
  editSkipped: (edit, reason) => `Изменение «${edit}» пропущено. ${reason}`,
  why: {
    'no-point': 'В этом прогоне до него дело не доходит.',
    impossible: 'В этом прогоне так сделать нельзя.',
    'follows-left-out': 'Оно зависит от другого пропущенного изменения.',
  },
  summary: {
    holds: 'Программа выдержала: нарушений нет.',
    violated: 'Вам удалось сломать программу.',
    'still-violated': 'Нарушения есть, но они были и без ваших изменений.',
    fixed: 'С вашими изменениями нарушений больше нет.',
    unchecked: 'В этом прогоне нечего проверять. Что получилось, видно по таблицам.',
    stopped: 'Прогон прервался, поэтому инварианты проверены не до конца.',
  },
  skipped: (steps) =>
    `С вашими изменениями ${steps.length > 1 ? 'шаги' : 'шаг'} ${steps.join(', ')} не удалось выполнить по сценарию.`,
  scriptedActors: (actors) =>
    `Шаги ${actors} заданы заранее и под ваши изменения не подстраиваются. Настоящая программа могла бы сделать ретрай или остановиться.`,
  savedButNotPassing: 'Часть шагов не выполняется как задумано: сценарий повторяет ваш прогон, но как тест не пройдёт.',
  invalid: (max) => `Изменения не удалось прочитать, или их больше ${max}.`,
  noBranch: (name) => `В сценарии нет ветки «${name}».`,
  noDatabase: (name) => `В сценарии нет базы «${name}».`,
  notSql: 'Напишите один SQL-запрос, например SELECT 1.',
  refusedSql: (statement, why) => `В консоли нельзя выполнить ${statement}: ${why}.`,
  noParameters: `В консоли не работают $1 и ${'${...}'}. Впишите значение прямо в запрос.`,
  longSql: (max) => `Запрос длиннее ${max} символов.`,
  blocked: (sessions) => `В этот момент запрос ждал бы блокировку: её держит ${sessions}.`,
  noQuery: 'Здесь прогон прервался. Выберите момент пораньше.',
  cancelled: 'Отменено.',
} satisfies typeof en.edits;
