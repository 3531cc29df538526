import type { en } from './commands.en.ts';
import { grade } from './grade.ru.ts';
import { menu } from './menu.ru.ts';
import { pages } from './pages.ru.ts';

export const ru = {
  grade,
  menu,
  pages,
  help: {
    menu: {
      about: 'открыть меню (в терминале достаточно набрать "inbox-sim")',
      noProgress: 'не запоминать пройденные уроки',
      plain: 'задавать вопросы обычным текстом, для скринридеров',
    },
    list: {
      about: 'показать главы и уроки курса',
    },
    exitCodes: {
      check: {
        0: 'обработчик прошёл все уроки',
        1: 'обработчик не прошёл урок или не запустился',
        2: 'ошибка в команде, или обработчику нужен --postgres',
        3: 'урок или перебор гонок не удалось довести до конца',
      },
    },
  },
} satisfies typeof en;
