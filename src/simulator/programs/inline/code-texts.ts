import type { LocalText } from '../../../common/model/text.ts';
import { commandList, firstWordOf } from './commands.ts';

/** Lists the forms of the commands that start with `word`. Empty if there is none. */
export function listForms(word: string): string {
  return commandList
    .filter((command) => firstWordOf(command) === word)
    .flatMap(({ forms, formsInErrors }) => formsInErrors ?? forms.map((form) => `"${form}"`))
    .join(', ');
}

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
  // Users store the English text of `misspelled` and `unknownWord`, in the notes of `runScenario()`.
  misspelled: (word: string, forms: string) => ({
    en: `the line with "${word}" is neither a command nor an SQL statement; did you mean ${forms}?`,
    ru: `строка с "${word}" — не команда и не SQL-запрос; может быть, ${forms}?`,
  }),
  unknownWord: (word: string, commands: string) => ({
    en: `"${word}" starts neither a command nor an SQL statement; commands start with: ${commands}`,
    ru: `с "${word}" не начинается ни команда, ни SQL-запрос; команды начинаются со слов: ${commands}`,
  }),
  noTopic: (topics: readonly string[]) => {
    const commands = topics.map((topic) => `"send to ${topic}"`);
    if (topics.length === 0)
      return { en: 'there is no topic to send to', ru: 'здесь нет топика, куда можно отправлять' };
    return {
      en: `this process has no default topic; write ${commands.join(' or ')}`,
      ru: `у этого процесса нет топика по умолчанию; напишите ${commands.join(' или ')}`,
    };
  },
  unknownTopic: (topic: string, topicNames: string) => ({
    en: `there is no topic "${topic}"; the topics are: ${topicNames}`,
    ru: `топика "${topic}" нет; есть топики: ${topicNames}`,
  }),
  wrongForm: (word: string) => ({
    en: `write only this on the line: ${listForms(word)}`,
    ru: `в строке должно быть только одно из этого: ${listForms(word)}`,
  }),
  unclosed: { en: 'a quote or a comment is not closed', ru: 'не закрыта кавычка или комментарий' },
  refused: (words: string) => ({ en: `the simulator does not run ${words}`, ru: `симулятор не выполняет ${words}` }),
  tooLong: (max: number) => ({
    en: `the code may have at most ${max} statements and commands`,
    ru: `в коде может быть не больше ${max} запросов и команд`,
  }),
} satisfies Record<string, LocalText | ((...args: never[]) => LocalText)>;
