import type { LocalText } from '../../common/model/text.js';
import { classAnswers, type Submission } from './class-results.js';
import { type Course, courseLessons } from './course.js';
import { type AuthoredQuestion, questionSignature } from './questions.js';

export interface WrongAnswer {
  readonly lesson: string;
  readonly question: LocalText;
  readonly answer: LocalText;
  /** How many students chose it. */
  readonly chosenBy: number;
}

/**
 * Finds the most common wrong answer in each lesson that has one; ties go to the first. A course does not store
 * question texts, so `questionsOf` loads them, for those lessons only.
 */
export function commonWrongAnswers(
  course: Course,
  files: readonly Submission[],
  questionsOf: (lesson: string) => readonly AuthoredQuestion[],
): WrongAnswer[] {
  const students = classAnswers(files);
  return courseLessons(course).flatMap(({ id, questions }) => {
    const missed = questions.filter(({ key, right }) => students.some((own) => (own.get(key) ?? right) !== right));
    const written = missed.length > 0 ? questionsOf(id) : [];
    const wrong = missed.flatMap(({ key, signature, right }) => {
      const question = written.find((candidate) => questionSignature(candidate) === signature);
      if (!question) return [];
      return question.answers.flatMap((answer, index) => {
        const chosenBy = students.filter((own) => own.get(key) === index + 1).length;
        return index + 1 === right || chosenBy === 0 ? [] : { lesson: id, question: question.text, answer, chosenBy };
      });
    });
    return wrong.sort((one, other) => other.chosenBy - one.chosenBy).slice(0, 1);
  });
}
