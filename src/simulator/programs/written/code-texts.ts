import type { LocalText } from '../../../common/model/text.js';

const forms: Readonly<Record<string, string>> = {
  if: '"if row", "if no row"',
  for: '"for each row"',
  on: '"on duplicate", "on bad data", "on any error"',
  commit: '"COMMIT", "commit offset"',
};

/** Error messages for invalid program code. */
export const codeTexts = {
  noEnd: (words: string) => ({ en: `"${words}" needs a matching "end"`, ru: `для «${words}» нужна строка «end»` }),
  strayEnd: { en: 'this "end" has no matching "if" or "for"', ru: 'этот «end» не закрывает ни «if», ни «for»' },
  strayElse: { en: 'this "else" has no matching "if"', ru: 'этот «else» не относится ни к одному «if»' },
  noBegin: (verb: string) => ({ en: `${verb} needs a BEGIN above it`, ru: `перед ${verb} нужен BEGIN` }),
  lateRollbackTo: {
    en: 'No transaction is open here. After an error, it stays open only if the "on" section starts with ROLLBACK TO.',
    ru: 'Здесь нет открытой транзакции. После ошибки она остаётся открытой, только если блок «on» начинается с ROLLBACK TO.',
  },
  noOffset: {
    en: 'this program reads no records, so it has no offset to commit',
    ru: 'эта программа не читает записи, поэтому коммитить offset ей незачем',
  },
  noSend: {
    en: 'this program only reads from Kafka, and cannot send',
    ru: 'эта программа только читает из Kafka и не умеет отправлять',
  },
  wrongForm: (word: string) => ({
    en: `write only this on the line: ${forms[word] ?? `"${word}"`}`,
    ru: `в строке должно быть только одно из этого: ${forms[word] ?? `"${word}"`}`,
  }),
  unclosed: { en: 'a quote or a comment is not closed', ru: 'не закрыта кавычка или комментарий' },
  refused: (words: string) => ({ en: `the simulator does not run ${words}`, ru: `симулятор не выполняет ${words}` }),
  tooLong: (max: number) => ({
    en: `the code may have at most ${max} lines`,
    ru: `в коде может быть не больше ${max} строк`,
  }),
} satisfies Record<string, LocalText | ((arg: never) => LocalText)>;
