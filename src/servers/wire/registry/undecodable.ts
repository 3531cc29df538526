import type { LocalText } from '../../../common/model/text.ts';

/** A value that names a registered schema, but cannot be read with it. */
export class Undecodable {
  readonly why: LocalText;

  constructor(why: LocalText) {
    this.why = why;
  }
}

const withoutDot = (fullName: string) => fullName.slice(1);

export const decodeProblems = {
  notValue: (format: string): LocalText => ({
    en: `the bytes are not valid ${format} for that schema`,
    ru: `байты не читаются как ${format} с этой схемой`,
  }),
  notMessage: (fullName: string): LocalText => ({
    en: `the bytes are not a message of the type ${withoutDot(fullName)}`,
    ru: `байты не читаются как сообщение типа ${withoutDot(fullName)}`,
  }),
  unknownIndexes: {
    en: 'the message indexes select no message of that schema',
    ru: 'индексы сообщения не указывают ни на одно сообщение этой схемы',
  },
  noMessage: {
    en: 'there are no message indexes, and the bytes fit no message of that schema',
    ru: 'индексов сообщения нет, а байты не подходят ни под одно сообщение этой схемы',
  },
  ambiguous(fullNames: readonly string[]): LocalText {
    const [one, other] = fullNames.map(withoutDot);
    return { en: `the message may be ${one} or ${other}`, ru: `сообщение может быть и ${one}, и ${other}` };
  },
};
