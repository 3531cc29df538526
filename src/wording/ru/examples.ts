import type { examples as en } from '../en/examples.js';

export const examples = {
  choices: {
    go: 'go: свой консьюмер на Go',
    typescript: 'typescript: свой консьюмер на TypeScript',
    python: 'python: свой консьюмер на Python',
    java: 'java: свой консьюмер на Java',
  },
  moduleFileExists: (name) => `${name} уже существует; переместите его или укажите другую папку в --dir`,
  next: 'Подготовьте программу и проверьте её:',
  handler: (file) => `Обработчик лежит в ${file}.`,
  checkAgain: 'После каждой правки повторяйте последнюю команду.',
  buildAgain: 'После каждой правки повторяйте две последние команды.',
} satisfies typeof en;
