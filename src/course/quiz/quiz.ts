import type { AuthoredQuestion } from '../../simulator/catalog/questions.ts';
import { runsDefaultVariants } from '../../simulator/engine/participants/running-variants.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { Formatter } from '../../simulator/report/formatter.ts';
import { stepText } from '../../simulator/report/listing/step-text.ts';
import { toSentence } from '../../simulator/report/quiz-answer.ts';
import type { RunReport } from '../../simulator/report/run-report/run-report.ts';
import { statementLines } from '../../simulator/report/run-report/step.ts';
import { groupBySteps } from '../../simulator/trace/steps.ts';
import { generateQuestions, type Question } from './question.ts';

/** A possible answer. `code` selects it when answers come from a file or a pipe. */
interface Option {
  readonly code: string;
  readonly words: string;
}

/** A question to ask before a step, in the user's language. */
export interface QuizQuestion {
  readonly step: number;
  /** Lines printed before the question that describe the next step. */
  readonly lead: readonly string[];
  readonly text: string;
  readonly options: readonly Option[];
  /** The code of the right answer. */
  readonly right: string;
  readonly because: string;
  /** Absent if the question is generated. */
  readonly authoredQuestion?: AuthoredQuestion;
}

/**
 * The questions of each run. Uses the author's quiz if the scenario ran as written, and otherwise generates questions
 * from the trace. A question on a step that several branches share is asked once.
 */
export function buildQuiz(report: RunReport, runs: readonly Run[]): QuizQuestion[][] {
  const { scenario, options, format } = report;
  const isOriginalLesson =
    runsDefaultVariants(scenario, options.variant) && runs.every(({ verdict }) => verdict !== 'not-as-expected');
  const authored = runs.map((run) => authoredQuestions(run, format));
  const questionsByRun = isOriginalLesson && authored.flat().length > 0 ? authored : generatedQuestions(report, runs);
  const askedKeys = new Set<string>();
  return questionsByRun.map((questions, index) =>
    questions.filter(({ step, text, right }) => {
      const key = JSON.stringify([runs[index]?.branch.steps[step - 1]?.line, text, right]);
      if (askedKeys.has(key)) return false;
      askedKeys.add(key);
      return true;
    }),
  );
}

function authoredQuestions({ trace }: Run, format: Formatter): QuizQuestion[] {
  const { language } = format;
  return groupBySteps(trace).flatMap((stepEvents): QuizQuestion[] => {
    const { step, ask, quiz } = stepEvents.began;
    if (!ask || !quiz) return [];
    const options = quiz.answers.map((answer, index) => ({ code: String(index + 1), words: answer[language] }));
    return [
      {
        step,
        lead: statementLines(stepEvents, format),
        text: ask[language],
        options,
        right: String(quiz.right),
        because: quiz.because[language],
        authoredQuestion: { text: ask, ...quiz },
      },
    ];
  });
}

function generatedQuestions({ scenario, format }: RunReport, runs: readonly Run[]): QuizQuestion[][] {
  const { next, questions: ask, answerLabels, explanations } = format.wording.prediction;
  return generateQuestions(runs).map((questions, index) =>
    questions.map(({ step, kind, actor, subject, place, options, right }) => {
      const nextStep = runs[index]?.branch.steps[step - 1];
      return {
        step,
        // `concludes` would give the answer away.
        lead: nextStep ? format.item(next(stepText({ ...nextStep, concludes: null }, scenario.events))) : [],
        text: ask[kind](actor, place ? formatSubject(subject, place, format) : subject),
        options: options.map((code) => ({ code, words: answerLabels[`${kind} ${code}`] ?? code })),
        right,
        because: explanations[`${kind} ${right}`] ?? explanations[kind] ?? '',
      };
    }),
  );
}

function formatSubject(subject: string, place: NonNullable<Question['place']>, format: Formatter): string {
  return 'offset' in place
    ? format.record(place)
    : `${format.words.ofGroup(subject)}, ${format.partition(place, 'alone')}`;
}

/** Renders the feedback for an answer. `userAnswer` is the answer code, or null if the user did not answer. */
export function feedbackLines(
  { options, right, because }: QuizQuestion,
  userAnswer: string | null,
  format: Formatter,
): string[] {
  const {
    wording: { prediction },
    paint,
  } = format;
  if (userAnswer === right) return format.prose(`✓ ${prediction.right} ${toSentence(because)}`).map(paint.good);
  const answer = toSentence(options.find(({ code }) => code === right)?.words ?? right);
  const solution = `${prediction.correctAnswer(answer)} ${toSentence(because)}`;
  if (userAnswer === null) return format.prose(`○ ${solution}`).map(paint.warning);
  return [...format.prose(`✗ ${prediction.wrong}`).map(paint.bad), ...format.prose(solution)];
}
