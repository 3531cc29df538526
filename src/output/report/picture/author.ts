import { statementKindOf } from '../../../simulator/programs/operations.js';
import type { StepBegan } from '../../../simulator/trace/event.js';
import type { Message, Moment } from '../../picture/picture.js';

/** Recognizes from a question's English text which operation answers it. */
const answeringOperations: readonly (readonly [RegExp, (message: Message) => boolean])[] = [
  [/which offset will \S+ commit/i, ({ operation }) => operation === 'commit-offset'],
  [/how many records/i, ({ operation }) => operation === 'produce'],
  [/tryInbox|comes again|will \S+ do(?: with it)?\?/i, ({ operation }) => statementKindOf(operation) === 'marker'],
];

/** Adds the author's question and remark to a step's moments. A remark is about the whole step, so it comes last. */
export function withAuthor(moments: readonly Moment[], { ask, quiz, say, action }: StepBegan): Moment[] {
  const askedAt = ask ? answeringMoment(moments, ask.en) : -1;
  const answers = quiz && { quiz: { answers: quiz.answers, right: quiz.right - 1, because: quiz.because } };
  return moments.map((moment, index) => ({
    ...moment,
    ...(ask && index === askedAt && { question: { text: ask, ...answers } }),
    ...(say && action !== 'say' && index === moments.length - 1 && { say }),
  }));
}

/** Finds the moment that answers a question. Defaults to the first moment, before anything can reveal the answer. */
function answeringMoment(moments: readonly Moment[], question: string): number {
  const answers = answeringOperations.find(([pattern]) => pattern.test(question))?.[1];
  const find = (test: (message: Message) => boolean | undefined) =>
    moments.findIndex(({ message }) => message && test(message));
  const faulted = find(({ late, fault, server }) => !late && (fault !== null || server === 'blocked'));
  return faulted >= 0
    ? faulted
    : Math.max(
        0,
        find((message) => answers?.(message)),
      );
}
