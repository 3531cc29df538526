import type * as en from './usage.en.ts';

export const usage = {
  commander: {
    headings: [
      [/^Usage:/, 'Использование:'],
      [/^Arguments:/, 'Аргументы:'],
      [/^Options:/, 'Опции:'],
      [/^Commands:/, 'Команды:'],
    ],
    optionNotes: [
      [/\bchoices: /, 'значения: '],
      [/\bdefault: /, 'по умолчанию: '],
    ],
    errors: [
      [/^error: unknown command/, 'ошибка: неизвестная команда'],
      [/^error: unknown option/, 'ошибка: неизвестная опция'],
      [/^error: missing required argument/, 'ошибка: не указан обязательный аргумент'],
      [/^error: option ('[^']+') argument missing/, 'ошибка: не указано значение опции $1'],
      [/^error: option ('[^']+') argument ('.*') is invalid\./s, 'ошибка: значение $2 не подходит для опции $1.'],
      [/^error: option ('[^']+') cannot be used with option/, 'ошибка: опцию $1 нельзя использовать вместе с'],
      [
        /^error: too many arguments for ('[^']+')\. Expected (\d+) arguments? but got (\d+)/,
        'ошибка: лишние аргументы у команды $1: нужно $2, передано $3',
      ],
      [
        /^error: command-argument value '(.*)' is invalid for argument '(.*)'\./,
        'ошибка: значение «$1» не подходит для аргумента $2.',
      ],
      [/Allowed choices are/, 'Допустимые значения:'],
      [/^\(Did you mean(?: one of)?/m, '(Может быть,'],
    ],
  },

  duration: (max) => `Укажите длительность не больше ${max}, например 500ms, 20s или 5m.`,
  wholeNumber: (min, max) => `Укажите целое число от ${min} до ${max}.`,
  regularExpression: (reason) => `Укажите регулярное выражение. ${reason}.`,
  faults: (kinds) => `Укажите "all", "none" или сбои через запятую: ${kinds}.`,
  mutantBudget: 'Укажите число мутантов, например 200, или длительность до 24h, например 5m.',
  budget: 'Укажите число расписаний, например 5000, или длительность, например 30s.',
  locale: 'Укажите имя локали, например en-US или en_US.UTF-8.',
  reporter: (names) => `Укажите один из форматов: ${names}. Можно добавить файл: junit:FILE.`,
  address: 'Укажите ХОСТ:ПОРТ, например localhost:9092.',
  topic: (max) =>
    `Укажите ИМЯ или ИМЯ:ПАРТИЦИИ, например orders:3. В имени допустимы латинские буквы, цифры, ".", "_" и "-", не больше 249 символов. Партиций может быть от 1 до ${max}.`,
  shard: (max) => `Нужны номер части и число частей, например 1/4; частей не больше ${max}.`,
  topicTwice: 'Этот топик указан дважды.',
  reportersShareStdout: (reporters, needsFile) =>
    `${reporters.join(' и ')} не могут вместе писать в stdout; направьте ${needsFile} в файл: ${needsFile}:FILE.`,
  pageSharesStdout: (reporter) => `HTML-отчёт и ${reporter} нельзя вместе выводить в stdout; добавьте --out ФАЙЛ`,
  outWithReporter: '--out сочетается с --reporter только при --format html; используйте --reporter ИМЯ:ФАЙЛ',
  reportersShareFile: 'Два отчёта нельзя записать в один файл.',
} satisfies typeof en.usage;
