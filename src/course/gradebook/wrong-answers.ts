import type { LocalText } from '../../common/model/text.ts';
import { type Course, courseLessons } from '../../simulator/catalog/course.ts';
import { type AuthoredQuestion, questionSignature } from '../../simulator/catalog/questions.ts';
import { mergeAnswers, type Submission } from './class-results.ts';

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
  filesByStudent: readonly (readonly Submission[])[],
  questionsOf: (lesson: string) => readonly AuthoredQuestion[],
): WrongAnswer[] {
  const students = filesByStudent.map(mergeAnswers);
  return courseLessons(course).flatMap(({ id, questions }) => {
    const missedQuestions = questions.filter(({ key, right: correctNumber }) =>
      students.some((answers) => answers.has(key) && answers.get(key) !== correctNumber),
    );
    const authoredQuestions = missedQuestions.length > 0 ? questionsOf(id) : [];
    const wrongAnswers = missedQuestions.flatMap(({ key, signature, right: correctNumber }) => {
      const question = authoredQuestions.find((candidate) => questionSignature(candidate) === signature);
      if (!question) return [];
      return question.answers.flatMap((answer, index) => {
        const answerNumber = index + 1;
        const chosenBy = students.filter((answers) => answers.get(key) === answerNumber).length;
        if (answerNumber === correctNumber || chosenBy === 0) return [];
        return { lesson: id, question: question.text, answer, chosenBy };
      });
    });
    return wrongAnswers.sort((one, other) => other.chosenBy - one.chosenBy).slice(0, 1);
  });
}
