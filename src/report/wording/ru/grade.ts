import type { grade as english } from '../en/grade.js';
import { pluralize } from './pluralize.js';

export const grade = {
  help: {
    about: 'проверить свой консьюмер на уроках курса',
    details:
      'Программа подключается к DATABASE_URL и читает записи из stdin, по одному JSON-объекту в строке. На каждую она отвечает одной строкой: applied, already-applied или unknown: ТЕКСТ.\n\nУрок пройден, если программа соблюдает все инварианты, которые при тех же сбоях соблюдает встроенный вариант inbox.\n\nЗаготовка программы: inbox-sim new --template go',
    command: "команда запуска вашей программы, в кавычках: 'go run ./history'",
    lessons: 'id уроков (по умолчанию все уроки про консьюмер history)',
    everyFault:
      'повторить каждый урок с каждым одиночным сбоем на каждой операции (долго: на весь курс нужны тысячи прогонов)',
    bail: 'остановиться на первом непройденном уроке',
  },
  noCommand: "сначала укажите в кавычках команду запуска программы: inbox-sim check 'go run ./history'",
  unquoted: (word, command) => `урока "${word}" нет. Если это часть команды, возьмите команду в кавычки:\n  ${command}`,
  misspelt: (word, near) => `урока "${word}" нет; может быть, ${near}?`,
  notGraded: (id) => `урок ${id} не проверяет консьюмер history. Для check подходят:`,
  isFile: (command) => `check запускает только уроки. Свой сценарий можно запустить так:\n  ${command}`,
  playing: (id, number, planned) => `${id}: прогон ${number} из ${planned}`,
  violated: (invariant, evidence) => `Нарушен ${invariant}: ${evidence}`,
  addedFault: (step, fault) => `На шаге ${step} добавлен сбой: ${fault}.`,
  lastUnknown: (reason) => `Программа ответила "unknown: ${reason}".`,
  lastLines: 'Последние строки её вывода:',
  parted: (step) => `Повторный прогон закончился иначе. Прогоны разошлись на шаге ${step} (- первый, + второй):`,
  nothing: '(ни запроса, ни ответа)',
  toChange: 'Что исправить',
  remarks: 'На результат не повлияло, но стоит исправить',
  totals: (passed, all, schedules) =>
    `Пройдено уроков: ${passed} из ${all} (${pluralize(schedules, 'прогон', 'прогона', 'прогонов')}).`,
} satisfies typeof english;
