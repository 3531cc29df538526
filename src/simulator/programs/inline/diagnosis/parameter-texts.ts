// Explains each mistake in a parameter, whether the text of the code or an error from PostgreSQL revealed it.

import type { LocalText } from '../../../../common/model/text.ts';

const noValue = (typed: string, advice: LocalText) => ({
  en: `${typed} has no value here; ${advice.en}`,
  ru: `у ${typed} здесь нет значения; ${advice.ru}`,
});

export const parameterTexts = {
  foreign: (typed: string, name: string | undefined) => ({
    en: `a parameter is a colon and a field's name: write :${name ?? 'name'} instead of ${typed}`,
    ru: `параметр — это двоеточие и имя поля: вместо ${typed} пишите :${name ?? 'имя'}`,
  }),
  quoted: (typed: string, name: string) => ({
    en: `inside quotes, ${typed} is plain text, not a parameter; write :${name} without quotes`,
    ru: `в кавычках ${typed} — обычный текст, а не параметр; пишите :${name} без кавычек`,
  }),
  misspelled: (typed: string, name: string) =>
    noValue(typed, { en: `did you mean :${name}?`, ru: `может быть, :${name}?` }),
  unknown: (typed: string, known: string) =>
    noValue(typed, {
      en: `you can use ${known}, and the columns that an earlier statement returned`,
      ru: `есть ${known} и колонки, которые вернул один из прежних запросов`,
    }),
  noFields: (typed: string) =>
    noValue(typed, {
      en: 'you can use only the columns that an earlier statement returned',
      ru: 'оно есть только у колонок, которые вернул один из прежних запросов',
    }),
  outsideLoop: (typed: string, queryLine: number) =>
    noValue(typed, {
      en: `this line is outside "for each row", so it also runs when line ${queryLine} returns no rows`,
      ru: `эта строка стоит вне «for each row», поэтому выполняется, даже когда запрос в строке ${queryLine} ничего не вернул`,
    }),
  noRows: (typed: string, queryLine: number) =>
    noValue(typed, {
      en: `line ${queryLine} returned no rows; use its columns only inside "for each row" or "if row"`,
      ru: `запрос в строке ${queryLine} ничего не вернул; его колонки можно брать только внутри «for each row» или «if row»`,
    }),
  notSent: (typed: string, sender: string, record: string) =>
    noValue(typed, {
      en: `${sender} sent a record without that field: ${record}`,
      ru: `${sender} отправил запись без этого поля: ${record}`,
    }),
  noColon: (name: string) => ({
    en: `without a colon, ${name} is a column; the parameter is :${name}`,
    ru: `без двоеточия ${name} — это колонка; параметр пишется :${name}`,
  }),
  itself: (name: string) => ({
    en: `both sides are the same value; the column is ${name}, and the parameter is :${name}`,
    ru: `с обеих сторон одно и то же значение; колонка пишется ${name}, а параметр — :${name}`,
  }),
  inDo: (typed: string) => ({
    en: `parameters such as ${typed} do not work inside DO; write the statements without DO, and branch with "if row"`,
    ru: `внутри DO параметры вроде ${typed} не работают; напишите запросы без DO, а для ветвления используйте «if row»`,
  }),
  inDefinition: (typed: string) => ({
    en: `parameters such as ${typed} do not work in a schema or a function body; pass the value to a function as an argument`,
    ru: `в схеме и в теле функции параметры вроде ${typed} не работают; передайте значение в функцию аргументом`,
  }),
  inCommand: (typed: string, command: string) => ({
    en: `parameters such as ${typed} do not work in ${command}; use them in SELECT, INSERT, UPDATE, DELETE, MERGE or CALL`,
    ru: `в ${command} параметры вроде ${typed} не работают; они доступны в SELECT, INSERT, UPDATE, DELETE, MERGE и CALL`,
  }),
  misplaced: (typed: string) => ({
    en: `syntax error at ${typed}; check the text before it. A parameter is a value: it cannot name a table or a column, or follow a type name such as INTERVAL`,
    ru: `синтаксическая ошибка около ${typed}; проверьте текст перед ним. Параметр — это значение: он не заменяет имя таблицы или колонки и не ставится после имени типа вроде INTERVAL`,
  }),
};
