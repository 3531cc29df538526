import type { Run } from '../../../engine/run.js';
import { feedbackLines, type QuizQuestion, quizOf } from '../../../report/predict/quiz.js';
import { block } from '../../../report/story/look.js';
import type { Story } from '../../../report/story/story.js';
import { visible } from '../../../report/text/visible.js';
import type { TraceEvent } from '../../../trace/event.js';
import { WorldState } from '../../../trace/world-state.js';
import { exitCodes } from '../../exit.js';
import type { Output } from '../../output.js';
import { writeStderr } from '../../stderr.js';
import { Pager } from '../../terminal/pager.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { type Answers, answersFrom } from './answers.js';

/** What was asked and answered, for the instructor. */
interface Answered {
  readonly branch: string | null;
  readonly step: number;
  readonly question: string;
  readonly options: readonly string[];
  /** The words of each option. */
  readonly words: readonly string[];
  /** Null where no answer was given. */
  readonly given: string | null;
  readonly right: string;
}

/** The JSON of `--answers`. */
interface AnswersDocument {
  readonly format: 'inbox-sim/answers';
  readonly version: 1;
  readonly scenario: { readonly id: string; readonly hash: string };
  readonly variant: string | null;
  readonly right: number;
  readonly answers: readonly Answered[];
}

interface PredictOptions {
  readonly output: Output;
  readonly answersFile: Output | null;
  readonly plain: boolean;
  /** Of the pager; null never pauses. */
  readonly prompt: string | null;
}

/** Rows that a question's answers and the line of keys take below the text. */
const promptRows = 8;

/** Tells finished runs step by step, and asks before each decisive step. Returns the exit code where the reader has left, else null. */
export async function predict(story: Story, runs: readonly Run[], options: PredictOptions): Promise<number | null> {
  const shown = runs.filter(({ branch }) => story.shows(branch));
  const questions = quizOf(story, shown);
  const quiz = new QuizSession(story, options);
  try {
    if (shown[0]) quiz.begin(shown[0].world);
    for (const [index, run] of shown.entries()) await quiz.tell(run, questions[index] ?? []);
    await quiz.close(runs);
    return null;
  } catch (error) {
    if (!(error instanceof PromptCancelled)) throw error;
    // A quiz that was left early says nothing about the scenario.
    return error.code || exitCodes.inconclusive;
  } finally {
    quiz.answers.close();
    const { answered } = quiz;
    const { score, nothingToAsk } = story.look.wording.prediction;
    const right = answered.filter((each) => each.given === each.right).length;
    options.output.put(
      block(story.look.prose(questions.flat().length === 0 ? nothingToAsk : score(right, answered.length), 0)),
    );
    const { id, hash } = story.scenario;
    const document: AnswersDocument = {
      format: 'inbox-sim/answers',
      version: 1,
      scenario: { id, hash },
      variant: story.options.variant,
      right,
      answers: answered,
    };
    options.answersFile?.put(`${JSON.stringify(document, null, 2)}\n`);
  }
}

/** Titles and the summaries of variants would give answers away, so a quiz shows neither before its end. */
class QuizSession {
  readonly answers: Answers;
  readonly answered: Answered[] = [];
  #pager: Pager;

  constructor(
    readonly story: Story,
    readonly options: PredictOptions,
  ) {
    this.answers = answersFrom(process.stdin, process.stdout, options.plain);
    this.#pager = this.#newPager();
  }

  begin(world: WorldState): void {
    const { paint, wording } = this.story.look;
    this.#pager.put(`${[paint.heading(wording.prediction.title), ...this.story.cast(world)].join('\n')}\n`);
  }

  async tell(run: Run, questions: readonly QuizQuestion[]): Promise<void> {
    const { story } = this;
    const { look } = story;
    const { branches } = story.scenario;
    if (story.branch(run.branch) !== '') {
      const heading = look.wording.prediction.branch(branches.indexOf(run.branch) + 1, branches.length);
      this.#pager.put(block(look.prose(heading, 0).map(look.paint.heading)));
    }
    const byStep = new Map(questions.map((question) => [question.step, question]));
    const world = new WorldState();
    for (const event of run.trace) {
      world.apply(event);
      const [sharedSteps, asked, text] = story.see(withoutQuiz(event), world);
      if (text === '') continue;
      const question = byStep.get(world.step);
      this.#pager.put(sharedSteps);
      if (question) await this.#ask(question, run);
      // A blank line sets the step apart from the feedback.
      this.#pager.put(question ? (asked + text).replace(/^\n?/, '\n') : asked + text);
    }
    this.#pager.put(story.branchEnd(run));
  }

  async close(runs: readonly Run[]): Promise<void> {
    this.#pager.put(this.story.comparison(runs));
    this.#pager.put(this.story.closing(runs));
    await this.#pager.finish();
  }

  async #ask(question: QuizQuestion, { branch }: Run): Promise<void> {
    const { look } = this.story;
    const { step, lead, text, options, right } = question;
    const { prediction } = look.wording;
    const listed = this.answers.isSilent
      ? options.flatMap(({ code, words }) =>
          look.fact(words === code || words.startsWith(`${code}:`) ? words : `${code}: ${words}`, 5),
        )
      : [];
    this.#pager.put(block([...look.prose(look.wording.question(text)).map(look.paint.question), ...lead, ...listed]));
    if (!(await this.#pager.finish())) throw new PromptCancelled(exitCodes.inconclusive);
    const line = await this.answers.choose(
      prediction.yourAnswer,
      options.map(({ code, words }) => ({ code, words: visible(words) })),
    );
    const codes = options.map(({ code }) => code);
    const given = line !== null && codes.includes(line) ? line : null;
    if (line !== null && given === null)
      writeStderr(`inbox-sim: ${prediction.noAnswer(visible(line), codes.join(', '))}\n`);
    this.answered.push({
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
    this.#pager.put(block(feedbackLines(question, given, look)));
  }

  #newPager(): Pager {
    const { output, prompt } = this.options;
    return new Pager(output.put, prompt, promptRows);
  }
}

function withoutQuiz(event: TraceEvent): TraceEvent {
  if (event.kind !== 'step-began' || !event.quiz) return event;
  const { quiz, ...began } = event;
  return { ...began, ask: null };
}
