import type { examples as en } from './examples.en.ts';

export const examples = {
  choices: {
    module: 'module: проект на vitest, найдите баг в обработчике на TypeScript',
    go: 'go: свой консьюмер на Go',
    typescript: 'typescript: свой консьюмер на TypeScript',
    python: 'python: свой консьюмер на Python',
    java: 'java: свой консьюмер на Java',
    service: 'service: готовый сервис на Go с outbox и inbox',
    'homework-go': 'homework-go: домашнее задание, обработчик на Go',
    'homework-typescript': 'homework-typescript: домашнее задание, обработчик на TypeScript',
    'homework-python': 'homework-python: домашнее задание, обработчик на Python',
    'homework-java': 'homework-java: домашнее задание, обработчик на Java',
  },
  moduleFileExists: (name) => `${name} уже существует; переместите его или укажите другую папку в --dir`,
  next: 'Подготовьте программу, запустите юнит-тест и check:',
  handler: (file) => `Обработчик лежит в ${file}.`,
  task: (file) => `Пока вы не напишете обработчик, юнит-тест и check не пройдут. Задание в ${file}.`,
  emptyHandler: {
    advice: (file) =>
      `Обработчик ещё не написан. Откройте ${file}: задание в комментарии над обработчиком. Напишите его тело, при необходимости пересоберите программу и снова запустите check.`,
    symptom: 'Обработчик ничего не сохраняет и отвечает «unknown», как в шаблоне.',
  },
  testNext: 'Установите зависимости и запустите тест:',
  findBug: (file) => `Тест будет падать, пока вы не исправите баг в ${file}.`,
  fromNeedsService: '--from работает только с --template service',
  draftNext: (count) => `Выполните и удалите пункты из "todo" в этом файле (их ${count}), затем запустите:`,
  verifyNext: 'Соберите сервис и проверьте его:',
  serviceStart: (file) => `Читать код начните с ${file}.`,
  checkAgain: 'После каждой правки повторяйте последнюю команду.',
  buildAgain: 'После каждой правки повторяйте две последние команды.',
  rebuildAndTestAgain: 'После каждой правки повторяйте три последние команды.',
} satisfies typeof en;
