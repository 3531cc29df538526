import type { Message, Moment } from '../../picture/picture.ts';
import { statementKindOf } from '../../programs/operations.ts';
import type { StepBegan } from '../../trace/event.ts';

/** Recognizes from a question's English text which operation answers it. */
const answeringOperations: readonly { readonly question: RegExp; readonly isAnswer: (message: Message) => boolean }[] =
  [
    { question: /which offset will \S+ commit/i, isAnswer: ({ operation }) => operation === 'commit-offset' },
    { question: /how many records/i, isAnswer: ({ operation }) => operation === 'produce' },
    {
      question: /tryInbox|comes again|will \S+ do(?: with it)?\?/i,
      isAnswer: ({ operation }) => statementKindOf(operation) === 'marker',
    },
  ];

/** Adds the author's question and remark to a step's moments. A remark is about the whole step, so it comes last. */
export function withAuthorTexts(moments: readonly Moment[], { ask, quiz, say, action }: StepBegan): Moment[] {
  const questionIndex = ask ? answeringMoment(moments, ask.en) : -1;
  const answers = quiz && { quiz: { answers: quiz.answers, right: quiz.right - 1, because: quiz.because } };
  return moments.map((moment, index) => ({
    ...moment,
    ...(ask && index === questionIndex && { question: { text: ask, ...answers } }),
    ...(say && action !== 'say' && index === moments.length - 1 && { say }),
  }));
}

/** Finds the moment that answers a question. Defaults to the first moment, before anything can reveal the answer. */
function answeringMoment(moments: readonly Moment[], question: string): number {
  const findMessage = (test: (message: Message) => boolean) =>
    moments.findIndex(({ message }) => message && test(message));
  const faultIndex = findMessage(({ late, fault, server }) => !late && (fault !== null || server === 'blocked'));
  if (faultIndex >= 0) return faultIndex;
  const rule = answeringOperations.find((candidate) => candidate.question.test(question));
  return rule ? Math.max(0, findMessage(rule.isAnswer)) : 0;
}
