// Guesses what a line means that is neither a command nor SQL.

import type { LocalText } from '../../../../common/model/text.ts';
import { findIntended } from '../../../../common/yaml/intended-word.ts';
import { codeTexts, listForms } from '../code-texts.ts';
import { commandList, firstWordOf } from '../commands.ts';
import type { Source } from './source.ts';

export interface Guess {
  readonly cause: LocalText;
  /** Replaces the line. */
  readonly fix?: string | undefined;
}

export const texts = {
  nearest: (typed: string, meant: string) => codeTexts.misspelled(typed, `"${meant}"`),
  forms: (word: string) => ({
    en: `this command has only these forms: ${listForms(word)}`,
    ru: `эта команда пишется только так: ${listForms(word)}`,
  }),
  payload: {
    en: '"send" has no payload literal: it sends the current row of "for each row", or else the record or the request',
    ru: 'у «send» нельзя указать содержимое: он отправляет текущую строку «for each row», а вне цикла — запись или данные запроса',
  },
  key: {
    en: 'a key is the word "key" and one parameter, with its colon',
    ru: 'ключ — это слово «key» и один параметр, с двоеточием',
  },
  computedKey: {
    en: 'a key is one parameter, not a constant or an expression; compute it with SELECT … AS name, and write "key :name"',
    ru: 'ключ — это один параметр, а не константа или выражение; вычислите его в SELECT … AS имя и напишите «key :имя»',
  },
  condition: {
    en: '"if" takes no condition; put it into a query, as in SELECT 1 WHERE …, and write "if row" or "if no row" below that',
    ru: 'у «if» не бывает условия; перенесите его в запрос, например SELECT 1 WHERE …, а ниже напишите «if row» или «if no row»',
  },
  ownLine: (command: string) => ({
    en: `"${command}" needs a line of its own`,
    ru: `«${command}» пишется на отдельной строке`,
  }),
  braces: {
    en: 'blocks have no braces; a block ends with the line "end"',
    ru: 'фигурных скобок здесь нет; блок заканчивается строкой «end»',
  },
  english: { en: 'commands are written in English', ru: 'команды пишутся по-английски' },
};

/** Constructs of programming languages that inline code lacks. */
const foreignConstructs: readonly (readonly [RegExp, LocalText])[] = [
  [
    /^(?:(?:begin )?try|catch|except|exception|finally|rescue)\b/i,
    {
      en: 'there is no try, catch or except; delete "try" and its "end", and handle errors after all the main code, below a line "on any error", "on bad data" or "on duplicate"; an error skips the rest of the main code, so repeat "commit offset" there if you need it',
      ru: 'try, catch и except здесь нет; удалите «try» и его «end», а ошибки обрабатывайте после всего основного кода, под строкой «on any error», «on bad data» или «on duplicate»; при ошибке остаток основного кода пропускается, поэтому при необходимости повторите там «commit offset»',
    },
  ],
  [
    /^(?:elif|els(?:e ?)?if)\b/i,
    {
      en: 'there is no "else if"; write "else", and any further "if row" on its own line, with its own "end"',
      ru: '«else if» и «elif» здесь нет; пишите «else», а вложенный «if row» — на отдельной строке и со своим «end»',
    },
  ],
  [
    /^(?:return|exit|break|continue|stop|skip|goto)\b/i,
    {
      en: 'there is no return, break or continue; to skip lines, put them between "if row" (or "if no row") and "end"',
      ru: 'return, break и continue здесь нет; чтобы пропустить строки, поместите их между «if row» (или «if no row») и «end»',
    },
  ],
  [
    /^(?:while|loop|repeat|retry)\b/i,
    {
      en: 'the only loop is "for each row"; the simulator itself runs the code again',
      ru: 'единственный цикл — «for each row»; код целиком симулятор повторяет сам',
    },
  ],
  [
    /^(?:\w+\.)?(?:sleep|delay)\b/i,
    {
      en: 'there is no sleep; a poller can wait with "wait for notification or 5s"',
      ru: 'sleep здесь нет; poller может ждать так: «wait for notification or 5s»',
    },
  ],
  [
    /^(?:\w+ )?[:@$]?\w+ *:?=(?!=)/,
    {
      en: 'there are no variables; write a statement by itself, test it with "if row", and use a column that it returns as :name',
      ru: 'переменных здесь нет; пишите запрос сам по себе, проверяйте его через «if row», а колонки результата доступны как :имя',
    },
  ],
  [
    /^(?:pass|print\w*|echo|console|system|log(?:ger|ging)?|def|function|public|import|using|go|then|do nothing)\b/i,
    {
      en: 'inline code has only SQL statements and its own commands, and needs no such line; delete it',
      ru: 'здесь есть только SQL-запросы и команды симулятора, а такая строка не нужна; удалите её',
    },
  ],
];

/** Matches the words of a line, without punctuation, to the command with that meaning. The first match wins. */
const synonyms: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:if|если) (?:(?:not?|нет?)(?: (?:rows?|found|exists?|inserted|строк\S*))+|(?:rows? ?(?:count)?) (?:is )?(?:0|null|none|false|empty|not \w+)|empty|строк\S* нет)$/,
    'if no row',
  ],
  [/^(?:if|если)(?: (?:rows?|rowcount|found|exists?|inserted|updated|есть|строк\S*))+$/, 'if row'],
  [/^(?:for|foreach|для кажд\S+)(?: |$)(?!update|share|no key|key)/, 'for each row'],
  [/^on .*(?:dup|dub|unique|conflict$)/, 'on duplicate'],
  [/^on .*(?:bad|invalid|data)/, 'on bad data'],
  [/^(?:on (?:any |all )?(?:errors?|exception|fail\w*)|при ошибке)$/, 'on any error'],
  [
    /^(?:(?:consumer|kafka|offsets?) commit|(?:commit|save|store) (?:\w+ )?(?:offset|kafka|sync|async|message|record)|(?:\w+ )?ack(?:nowledge)?\b|\S*комм?ит\S* (?:оф|смещ|offset))/,
    'commit offset',
  ],
  [/^(?:(?:\w+ )?commit|end transaction|\S*комм?ит\S*|зафиксировать)$/, 'COMMIT'],
  [/^(?:(?:\w+ )?begin(?: transaction)?|start|transaction|нача(?:ло|ть)(?: транзакци.)?)$/, 'BEGIN'],
  [/^(?:\w+ rollback|откат\S*)$/, 'ROLLBACK'],
  [/^(?:end ?(?:if|for|loop|each|while|row).*|fi|done|next|конец(?: ?если| ?цикла)?)$/, 'end'],
  [/^(?:otherwise|иначе)$/, 'else'],
  [/^(?:raise|throw)\b/, 'fail'],
  [/^отправить$/, 'send'],
];

const plainForms = [
  ...commandList.flatMap(({ forms }) => forms).filter((form) => /^[a-z ]+$/.test(form)),
  'BEGIN',
  'COMMIT',
  'ROLLBACK',
];
const firstWords = [
  'SELECT',
  'INSERT',
  'UPDATE',
  'DELETE',
  'BEGIN',
  'COMMIT',
  'LISTEN',
  'NOTIFY',
  'SAVEPOINT',
  'WITH',
  ...commandList.map(firstWordOf),
];
const joinedPattern = new RegExp(
  `^(${plainForms.join('|')})(?::|,| then| and)? +(?:insert|update|delete|select|commit|rollback|begin|send|effect|respond|return|fail)\\b`,
  'i',
);

export function guessCommand(line: string, source: Source): Guess | undefined {
  const withoutBraces = line.replace(/^\} *| *\{$/g, '');
  const words = toWords(withoutBraces);
  const suggest = (fix: string) => ({ cause: /^[а-яё]/i.test(line) ? texts.english : texts.nearest(line, fix), fix });
  const [, status] = /^(?:return|resp\w+|reply|status)\b.*\b([2-5]\d\d)\b/.exec(words) ?? [];
  if (status) return suggest(`respond ${status}`);
  const construct = foreignConstructs.find(([pattern]) => pattern.test(withoutBraces));
  if (construct && !/^(?:if|on|for) /i.test(line)) return { cause: construct[1] };
  if (withoutBraces !== line) return { cause: texts.braces, fix: line === '}' ? 'end' : withoutBraces };
  const [, joined] = joinedPattern.exec(line) ?? [];
  if (joined) return { cause: texts.ownLine(joined) };
  const isComparison = /^if\b.*(?:[<>]|!=|is not|= *[1-9])/i.test(line);
  if (/^if [(@]*(?:\w+\.)?row\S* *(?:> *0|=+ *(?:1|true)|(?:!=|is not) *(?:0|null|none))\)?:?$/i.test(line))
    return suggest('if row');
  const meant = synonyms.find(([pattern]) => pattern.test(words))?.[1] ?? findIntended(words, plainForms);
  if (meant && !isComparison && (meant.startsWith('if') || !/^if\b/.test(words))) return suggest(meant);
  if (/^if\b/.test(words)) return { cause: texts.condition };
  return guessArguments(line, words, source) ?? guessFirstWord(line);
}

function toWords(line: string): string {
  const spaced = line.replace(/([a-z])(?=[A-Z][a-z])/g, '$1 ').replace(/!(?!=)/, ' not ');
  return (spaced.toLowerCase().match(/[\p{L}\d]+/gu) ?? []).join(' ').replace(/ (?:then|do|то|тогда)$/, '');
}

function guessFirstWord(line: string): Guess | undefined {
  const [typed = ''] = /^\w+/.exec(line) ?? [];
  const meant = typed.length > 2 ? findIntended(typed, firstWords) : undefined;
  if (!meant || meant.toLowerCase() === typed.toLowerCase()) return undefined;
  return { cause: texts.nearest(typed, meant), fix: meant + line.slice(typed.length) };
}

/** Rebuilds a command from the names that the line mentions. */
function guessArguments(line: string, words: string, { context, parameters }: Source): Guess | undefined {
  const names: string[] = line.match(/[\w-]+(?:\.[\w-]+)*/g) ?? [];
  const fields = names.slice(1).filter((name) => name !== 'key' && parameters.includes(name));
  const key = fields.length === 1 ? ` key :${fields[0]}` : '';
  if (/^(?:effect|send)\b.* key +(?:\d|\S+ *[|+,(:])/i.test(line) || (!key && /key +['"]/.test(line)))
    return { cause: texts.computedKey };
  if (/^effect\b/.test(words)) {
    const name = names[1] === 'key' ? undefined : names[1];
    const fix = name && (key || names.length === 2) ? `effect ${name}${key}` : undefined;
    return { cause: fix && key ? texts.key : texts.forms('effect'), fix };
  }
  if (/^(?:(?:producer|kafka)(?: \w+)? )?(?:send|produce|publish|emit)\b/.test(words)) {
    const topic = names.find((name) => context.topics.includes(name));
    const cause = /\{|\b(?:value|payload)\b/.test(line) ? texts.payload : texts.forms('send');
    return { cause, fix: `send${topic ? ` to ${topic}` : ''}${names.includes('key') ? key : ''}` };
  }
  if (!/^a?wait\b/.test(words)) return undefined;
  const [, amount, unit = 's'] = /(\d+) ?(ms|[smh])?/.exec(words) ?? [];
  return { cause: texts.forms('wait'), fix: `wait for notification${amount ? ` or ${amount}${unit}` : ''}` };
}
