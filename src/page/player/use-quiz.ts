import { useState } from 'preact/hooks';
import type { PageCourse } from '../../simulator/json-trace/page-data.ts';
import type { PictureQuestion } from '../../simulator/picture/picture.ts';
import { findQuestionKey } from '../course/lesson-page.ts';
import { useStore } from '../work/use-store.ts';
import { isOpenQuestion } from '../work/work-store.ts';
import { questionKey } from './screens.ts';

/** What a question's screens show. Choices are 0-based. */
export interface QuestionState {
  /** The latest choice in this tab, or else the one that counts. */
  readonly choice: number | undefined;
  /** The choice that the score includes. */
  readonly countedChoice: number | undefined;
  /** `unscored`: the question is not part of a course. `open`: the next answer counts. */
  readonly status: 'unscored' | 'open' | 'answered' | 'revealed';
}

/** The answers to a page's questions. The store has those that count, and this tab remembers further attempts. */
export function useQuiz(course: PageCourse | undefined) {
  const { store, progress } = useStore(course?.id);
  const [attempts, setAttempts] = useState<Readonly<Record<string, number>>>({});
  const stateOf = (question: PictureQuestion, at: number): QuestionState => {
    const attempt = attempts[questionKey(question, at)];
    const key = findQuestionKey(course, question);
    if (key === undefined) return { status: 'unscored', choice: attempt, countedChoice: undefined };
    if (isOpenQuestion(progress, key)) return { status: 'open', choice: undefined, countedChoice: undefined };
    const answerNumber = progress.answers?.[key];
    if (answerNumber === undefined) return { status: 'revealed', choice: attempt, countedChoice: undefined };
    return { status: 'answered', choice: attempt ?? answerNumber - 1, countedChoice: answerNumber - 1 };
  };
  return {
    stateOf,
    isSaved: store.isSaved,
    hasOpenQuestion: course?.questions.some(({ key }) => isOpenQuestion(progress, key)) ?? false,
    hasChangedQuestion:
      course !== undefined && store.hasChangedQuestion({ id: course.lesson, questions: course.questions }, progress),
    answer(question: PictureQuestion, at: number, choice: number) {
      setAttempts({ ...attempts, [questionKey(question, at)]: choice });
      const key = findQuestionKey(course, question);
      if (key !== undefined)
        store.answer(
          key,
          choice + 1,
          course?.questions.map((other) => other.key),
        );
    },
    reveal(question: PictureQuestion) {
      const key = findQuestionKey(course, question);
      if (key !== undefined) store.revealAnswer(key);
    },
    revealAll() {
      for (const { key } of course?.questions ?? []) store.revealAnswer(key);
    },
  };
}
