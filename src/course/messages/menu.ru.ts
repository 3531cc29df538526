import type * as en from './menu.en.ts';

export const menu = {
  mainPrompt: 'Что будем делать?',
  whatNext: 'Что дальше?',
  toMainMenu: 'главное меню',
  course: 'весь курс ...',
  search: 'найти урок ...',
  sandbox: 'песочница: вводить шаги самому',
  explore: 'перебрать сбои и порядок операций ...',
  homework: 'домашнее задание',
  results: 'сохранить результаты для преподавателя ...',
  language: 'in English',
  quit: 'выйти',
  back: 'назад',
  whichLesson: 'Какой урок?',
  wordToSearch: 'Что ищем',
  nothingFound: 'Уроков с таким словом нет.',
  whichMode: (lesson) => `${lesson}. Как будем проходить?`,
  modes: {
    run: 'смотреть урок целиком',
    predict: 'пройти квиз',
    step: 'пройти по одной операции',
    explore: 'перебрать сбои и порядок операций',
    open: 'открыть в браузере',
  },
  done: (done, total) => `пройдено уроков: ${done} из ${total}`,
} satisfies typeof en.menu;
