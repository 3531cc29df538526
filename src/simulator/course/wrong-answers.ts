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
    const missedQuestions = questions.filter(({ key, right }) =>
      students.some((answers) => (answers.get(key) ?? right) !== right),
    );
    const authoredQuestions = missedQuestions.length > 0 ? questionsOf(id) : [];
    const wrongAnswers = missedQuestions.flatMap(({ key, signature, right }) => {
      const question = authoredQuestions.find((candidate) => questionSignature(candidate) === signature);
      if (!question) return [];
      return question.answers.flatMap((answer, index) => {
        const chosenBy = students.filter((answers) => answers.get(key) === index + 1).length;
        return index + 1 === right || chosenBy === 0 ? [] : { lesson: id, question: question.text, answer, chosenBy };
      });
    });
    return wrongAnswers.sort((one, other) => other.chosenBy - one.chosenBy).slice(0, 1);
  });
}
