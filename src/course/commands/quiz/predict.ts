import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Run } from '../../../simulator/engine/run.ts';
import { block } from '../../../simulator/report/formatter.ts';
import { buildLookahead } from '../../../simulator/report/narration/violation.ts';
import type { RunReport } from '../../../simulator/report/run-report/run-report.ts';
import type { TraceEvent } from '../../../simulator/trace/event.ts';
import { WorldState } from '../../../simulator/trace/world-state.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { Pager } from '../../../terminal/interactive/pager.ts';
import { PromptCancelled } from '../../../terminal/interactive/prompt-cancelled.ts';
import type { Output } from '../../../terminal/output.ts';
import { writeStderr } from '../../../terminal/stderr.ts';
import { buildQuiz, feedbackLines, type QuizQuestion } from '../../quiz/quiz.ts';
import type { LessonProgress } from '../lesson-record.ts';
import { type AnswerSource, openAnswerSource } from './answer-source.ts';

/** One question and its answer in the `--answers` file. */
interface AnswerEntry {
  readonly branch: string | null;
  readonly step: number;
  readonly question: string;
  readonly options: readonly string[];
  /** The text of each option. */
  readonly words: readonly string[];
  /** Null if the user gave no valid answer. */
  readonly given: string | null;
  /** The code of the correct option. */
  readonly right: string;
}

/** The JSON of `--answers`. */
interface AnswersDocument {
  readonly format: 'inbox-sim/answers';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string };
  readonly variant: string | null;
  /** The number of correct answers. */
  readonly right: number;
  readonly answers: readonly AnswerEntry[];
}

interface PredictOptions {
  readonly output: Output;
  readonly answersFile: Output | null;
  readonly plain: boolean;
  readonly lessonProgress: LessonProgress | null;
  /** The pager's line of key hints; null turns paging off. */
  readonly prompt: string | null;
}

/** Rows reserved below the text for the options and the key hints, or for the score and the menu's question. */
const promptRows = 9;

/**
 * Shows finished runs step by step, with a question before each decisive step. Returns an exit code if the user quits
 * early, otherwise null.
 */
export async function predict(
  report: RunReport,
  runs: readonly Run[],
  options: PredictOptions,
): Promise<number | null> {
  const shownRuns = runs.filter(({ branch }) => report.shows(branch));
  const questions = buildQuiz(report, shownRuns);
  const quiz = new QuizSession(report, options);
  try {
    if (shownRuns[0]) quiz.begin(shownRuns[0].world);
    for (const [index, run] of shownRuns.entries()) await quiz.showRun(run, questions[index] ?? []);
    await quiz.close(runs);
    options.lessonProgress?.markRead();
    return null;
  } catch (error) {
    if (!(error instanceof PromptCancelled)) throw error;
    // An unfinished quiz gives no verdict on the scenario.
    return error.exitCode || exitCodes.inconclusive;
  } finally {
    quiz.answers.close();
    const { answerEntries } = quiz;
    const { score, nothingToAsk } = report.format.wording.prediction;
    const rightCount = answerEntries.filter((entry) => entry.given === entry.right).length;
    options.output.write(
      block(
        report.format.prose(questions.flat().length === 0 ? nothingToAsk : score(rightCount, answerEntries.length), 0),
      ),
    );
    const { id, hash } = report.scenario;
    const document: AnswersDocument = {
      format: 'inbox-sim/answers',
      version: 1,
      scenario: { id, hash },
      variant: report.options.variant,
      right: rightCount,
      answers: answerEntries,
    };
    options.answersFile?.write(`${JSON.stringify(document, null, 2)}\n`);
  }
}

/** Runs the quiz. Titles and variant summaries stay hidden until the end, because they would reveal the answers. */
class QuizSession {
  readonly report: RunReport;
  readonly options: PredictOptions;
  readonly answers: AnswerSource;
  readonly answerEntries: AnswerEntry[] = [];
  #pager: Pager;

  constructor(report: RunReport, options: PredictOptions) {
    this.report = report;
    this.options = options;
    this.answers = openAnswerSource(process.stdin, process.stdout, options.plain);
    this.#pager = this.#newPager();
  }

  begin(world: WorldState): void {
    const { paint, wording } = this.report.format;
    this.#pager.add(`${[paint.heading(wording.prediction.title), ...this.report.overview(world)].join('\n')}\n`);
  }

  async showRun(run: Run, questions: readonly QuizQuestion[]): Promise<void> {
    const { report } = this;
    const { format } = report;
    const { branches } = report.scenario;
    // An `ask` without answers is printed too.
    const { questions: askedSteps, ...lookahead } = buildLookahead(run);
    if (report.beginBranch(run.branch) !== '') {
      const branchNumber = branches.findIndex(({ name }) => name === run.branch.name) + 1;
      const heading = format.wording.prediction.branch(branchNumber, branches.length);
      this.#pager.add(block(format.prose(heading, 0).map(format.paint.heading)));
    }
    report.setLookahead({
      ...lookahead,
      questions: [...askedSteps, ...questions.map(({ step }) => step)],
      isQuiz: true,
    });
    const questionsByStep = new Map(questions.map((question) => [question.step, question]));
    const world = new WorldState();
    for (const event of run.trace) {
      world.apply(event);
      const [sharedSteps, questionText, text] = report.addEvent(withoutQuiz(event), world);
      if (sharedSteps + text === '') continue;
      const question = questionsByStep.get(world.step);
      this.#pager.add(sharedSteps);
      if (question) await this.#ask(question, run);
      // A blank line sets the step apart from the feedback.
      const stepText = questionText + text;
      this.#pager.add(question ? stepText.replace(/^\n?/, '\n') : stepText);
    }
    this.#pager.add(report.branchEnd(run));
  }

  async close(runs: readonly Run[]): Promise<void> {
    this.#pager.add(this.report.comparison(runs));
    this.#pager.add(this.report.closing(runs));
    await this.#pager.finish();
  }

  async #ask(question: QuizQuestion, { branch }: Run): Promise<void> {
    const { format } = this.report;
    const { step, lead, text, options, right } = question;
    const { prediction } = format.wording;
    const optionLines = this.answers.needsPrintedOptions
      ? options.flatMap(({ code, words }) =>
          format.item(words === code || words.startsWith(`${code}:`) ? words : `${code}: ${words}`, 5),
        )
      : [];
    this.#pager.add(
      block([...format.prose(format.wording.question(text)).map(format.paint.question), ...lead, ...optionLines]),
    );
    if (!(await this.#pager.finish())) throw new PromptCancelled(exitCodes.inconclusive);
    const line = await this.answers.choose(
      prediction.yourAnswer,
      options.map(({ code, words }) => ({ code, words: escapeControlChars(words) })),
    );
    const codes = options.map(({ code }) => code);
    const given = line !== null && codes.includes(line) ? line : null;
    if (line !== null && given === null)
      writeStderr(`inbox-sim: ${prediction.invalidAnswer(escapeControlChars(line), codes.join(', '))}\n`);
    if (given !== null && question.authoredQuestion)
      this.options.lessonProgress?.addAnswer(question.authoredQuestion, Number(given));
    this.answerEntries.push({
      branch: branch.name,
      step,
      question: text,
      options: codes,
      words: options.map(({ words }) => words),
      given,
      right,
    });
    // A new screenful begins with the feedback, so that it cannot scroll away unread.
    this.#pager = this.#newPager();
    this.#pager.add(block(feedbackLines(question, given, format)));
  }

  #newPager(): Pager {
    const { output, prompt } = this.options;
    return new Pager(output.write, prompt, promptRows);
  }
}

function withoutQuiz(event: TraceEvent): TraceEvent {
  if (event.kind !== 'step-began' || !event.quiz) return event;
  const { quiz, ...began } = event;
  return { ...began, ask: null };
}
