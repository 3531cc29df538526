import type { Run } from '../../engine/run.js';
import { changedProcesses } from '../running-variants.js';
import { stepText } from '../step-text.js';
import { stepsOf } from '../steps.js';
import type { Look } from '../story/look.js';
import { statementLines } from '../story/step.js';
import type { Story } from '../story/story.js';
import { sentence } from './answer.js';
import { questionsOf } from './question.js';

/** One of the answers: the code that a file or a pipe gives for it, and its words. */
export interface Option {
  readonly code: string;
  readonly words: string;
}

/** A question before a step, ready to be asked. */
export interface QuizQuestion {
  readonly step: number;
  /** The lines before it, which say what comes next. */
  readonly lead: readonly string[];
  readonly text: string;
  readonly options: readonly Option[];
  /** The code of the right answer. */
  readonly right: string;
  readonly because: string;
}

/**
 * The questions of each run. Written answers count where the runs went as their author had them; otherwise the questions are
 * made from the trace. A question before a step that branches share is asked once.
 */
export function quizOf(story: Story, runs: readonly Run[]): QuizQuestion[][] {
  const { scenario, options, look } = story;
  const isAsWritten =
    changedProcesses(scenario, options.variant).size === 0 &&
    runs.every(({ verdict }) => verdict !== 'not-as-announced');
  const written = runs.map((run) => writtenQuestions(run, look));
  const all = isAsWritten && written.flat().length > 0 ? written : generatedQuestions(story, runs);
  const asked = new Set<string>();
  return all.map((questions, index) =>
    questions.filter(({ step, text, right }) => {
      const key = JSON.stringify([runs[index]?.branch.steps[step - 1]?.line, text, right]);
      return !asked.has(key) && asked.add(key);
    }),
  );
}

function writtenQuestions({ trace }: Run, look: Look): QuizQuestion[] {
  const { language } = look;
  return stepsOf(trace).flatMap((told) => {
    const { step, ask, quiz } = told.began;
    if (!ask || !quiz) return [];
    const options = quiz.answers.map((answer, index) => ({ code: String(index + 1), words: answer[language] }));
    return [
      {
        step,
        lead: statementLines(told, look),
        text: ask[language],
        options,
        right: String(quiz.right),
        because: quiz.because[language],
      },
    ];
  });
}

function generatedQuestions({ scenario, look }: Story, runs: readonly Run[]): QuizQuestion[][] {
  const { next, ask, option, because } = look.wording.prediction;
  return questionsOf(runs).map((questions, index) =>
    questions.map(({ step, kind, actor, subject, options, right }) => {
      const coming = runs[index]?.branch.steps[step - 1];
      return {
        step,
        // What the actor concludes would be the answer.
        lead: coming ? look.fact(next(stepText({ ...coming, concludes: null }, scenario.events))) : [],
        text: ask[kind](actor, subject),
        options: options.map((code) => ({ code, words: option[`${kind} ${code}`] ?? code })),
        right,
        because: because[`${kind} ${right}`] ?? because[kind] ?? '',
      };
    }),
  );
}

/** What the reader is told directly after answering. `given` is the code of the answer, null for none. */
export function feedbackLines({ options, right, because }: QuizQuestion, given: string | null, look: Look): string[] {
  const {
    wording: { prediction },
    paint,
  } = look;
  if (given === right) return look.prose(`✓ ${prediction.right} ${sentence(because)}`).map(paint.good);
  const answer = sentence(options.find(({ code }) => code === right)?.words ?? right);
  const lines = look.prose(`${given === null ? '○' : '✗'} ${prediction.itIs(answer)} ${sentence(because)}`);
  return lines.map(given === null ? paint.doubtful : paint.bad);
}
