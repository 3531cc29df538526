import type { en } from './commands.en.ts';

export const ru = {
  help: {
    explain: {
      about: 'объяснить термин или код ошибки либо показать их список',
      term: 'термин, инвариант, сбой, результат обработки или код ошибки; без аргумента выводится весь список',
    },
  },
} satisfies typeof en;
