import { limits } from '../../../common/base/limits.ts';
import type { Quiz } from '../../../common/model/text.ts';
import {
  list,
  localText,
  mapping,
  type ReadText,
  required,
  toLocalText,
  withSpan,
} from '../../../common/yaml/collections.ts';
import { pairsOf } from '../../../common/yaml/reader.ts';
import { described, integer, type Rule } from '../../../common/yaml/rules.ts';

export interface ParsedAsk {
  readonly question: ReadText;
  readonly quiz: Quiz | null;
  /** All of the question's texts, for translation warnings. */
  readonly texts: readonly ReadText[];
}

const fields = {
  question: required(localText),
  answers: required(described('The choices that --predict offers.', withSpan(list(localText)))),
  right: required(described('The number of the correct answer, counting from 1.', integer(1, limits.answers))),
  because: required(described('Why that answer is correct.', localText)),
};
const multipleChoice = mapping(fields);

/** A question for the user: plain text, or multiple choice. */
export const ask: Rule<ParsedAsk> = {
  expects: localText.expects,
  schema: { oneOf: [localText.schema, multipleChoice.schema] },
  read: (node, reader) => {
    if (!pairsOf(node).some(({ key }) => Object.hasOwn(fields, String(key)))) {
      const question = localText.read(node, reader);
      return question && { question, quiz: null, texts: [question] };
    }
    const parsed = multipleChoice.read(node, reader);
    if (!parsed || reader.hasReportedIn(parsed.answers.span)) return undefined;
    const { question, answers, right, because } = parsed;
    const count = answers.value.length;
    if (count < 2 || count > limits.answers)
      return reader.wrongValue(answers.span, { is: 'answers', max: limits.answers }, String(count));
    if (right.value > count)
      return reader.wrongValue(right.span, { is: 'whole', min: 1, max: count }, String(right.value));
    const quiz = { answers: answers.value.map(toLocalText), right: right.value, because: toLocalText(because) };
    return { question, quiz, texts: [question, ...answers.value, because] };
  },
};
