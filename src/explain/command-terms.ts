import type { Language, LocalText } from '../common/model/text.ts';
import { type CommandName, commands, firstWordOf } from '../simulator/programs/inline/commands.ts';
import { toSentence } from './program-terms.ts';
import { plainTerm, type Term } from './term.ts';

const mark = 'INSERT INTO inbox VALUES (:event_id)';
const pay = 'INSERT INTO payments VALUES (:event_id, :amount)';
const payOnce = `BEGIN\n${mark} ON CONFLICT DO NOTHING\nif row\n  ${pay}\nend\nCOMMIT`;
const relay =
  'SELECT event_id FROM outbox\nfor each row\n  send to orders\n  DELETE FROM outbox WHERE event_id = :event_id\nend';
const retry = '  INSERT INTO failed_attempts VALUES (:event_id)\n  fail';

export const commandExamples: Readonly<Record<CommandName, string>> = {
  if: payOnce,
  else: 'SELECT 1 FROM orders WHERE id = :id\nif row\n  UPDATE orders SET paid = true WHERE id = :id\nelse\n  fail\nend',
  end: payOnce,
  each: relay,
  'on-duplicate': `${mark}\ncommit offset\non duplicate\n  commit offset`,
  'on-bad-data': `${pay}\ncommit offset\non bad data\n  send to bad-orders\n  commit offset`,
  'on-error': `${pay}\ncommit offset\non error 40001, 40P01\n${retry}`,
  'on-any-error': `${pay}\ncommit offset\non any error\n${retry}`,
  'commit-offset': `${pay}\ncommit offset`,
  send: relay,
  respond: `${pay}\nrespond 201`,
  effect: 'effect charge key :order_id\ncommit offset',
  fail: `${pay}\ncommit offset\non any error\n${retry}`,
  wait: `LISTEN outbox\n${relay}\nwait for notification or 5s`,
};

const texts = {
  forms: (forms: string) => ({ en: `Forms: ${forms}.`, ru: `Варианты: ${forms}.` }),
  only: (role: string) => ({ en: `Only for the program ${role}.`, ru: `Только для программы ${role}.` }),
} satisfies Record<string, (text: string) => LocalText>;

/** The terms for the commands of inline code. Each is also found by the first words of any of its forms. */
export function commandTerms(language: Language): readonly Term[] {
  return Object.entries(commands).map(([key, command]) => {
    const { forms, meaning, only } = command;
    const withoutArguments = forms[0].replace(/ [A-Z\d].*/, '');
    const paragraphs = [
      toSentence(meaning[language]),
      ...(forms.length > 1 ? [texts.forms(forms.join('; '))[language]] : []),
      ...(only ? [texts.only(only.role)[language]] : []),
    ];
    const firstWords = firstWordOf(command) === 'commit' ? [] : [firstWordOf(command)];
    return {
      ...plainTerm('command', withoutArguments.replaceAll(' ', '-'), paragraphs),
      displayName: withoutArguments,
      otherNames: [...forms, ...forms.map((form) => form.split(' ', 2).join(' ')), ...firstWords],
      codeExample: commandExamples[key as CommandName],
    };
  });
}
