import type { examples as en } from '../en/examples.js';

export const examples = {
  choices: {
    go: 'go: свой консьюмер на Go',
    typescript: 'typescript: свой консьюмер на TypeScript',
    python: 'python: свой консьюмер на Python',
    java: 'java: свой консьюмер на Java',
    service: 'service: целый сервис на Go с outbox и inbox',
  },
  moduleFileExists: (name) => `${name} уже существует; переместите его или укажите другую папку в --dir`,
  next: 'Подготовьте программу и проверьте её:',
  handler: (file) => `Обработчик лежит в ${file}.`,
  verifyNext: 'Соберите сервис и проверьте его:',
  serviceStart: (file) => `Читать код начните с ${file}.`,
  checkAgain: 'После каждой правки повторяйте последнюю команду.',
  buildAgain: 'После каждой правки повторяйте две последние команды.',
} satisfies typeof en;
