import { assertDefined } from '../../../common/base/assert.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { type BoardProcess, canRun } from '../../../simulator/picture/schedule-board.ts';
import type { ScheduleChallenge } from '../../../simulator/scenario/challenge.ts';
import { gradeSchedule, type ScheduleAttempt, type ScheduleGrade } from '../../challenge/schedule.ts';
import {
  type InvalidSolution,
  locateMoveError,
  type SolutionFile,
  toUnreadableSolution,
} from '../../challenge/solution-file.ts';
import { formatScheduleSolution } from '../../challenge/solution-format.ts';
import { describeNextTurn, scheduleWordings } from '../../messages/schedule-wordings.ts';
import { boardLines } from '../../report/challenge/board.ts';
import { goalLines, partLines } from '../../report/challenge/parts.ts';
import { FileMenu, type PendingLoad } from './file-menu.ts';
import type { Game, GameContext } from './game.ts';
import { Hints } from './hints.ts';
import type { Action } from './screen.ts';

/** A schedule challenge, in which the student chooses whose line runs next. */
export class ScheduleGame implements Game {
  private readonly context: GameContext;
  private readonly challenge: ScheduleChallenge;
  readonly #words: typeof scheduleWordings.en;
  readonly #hints: Hints;
  readonly #fileMenu: FileMenu;
  #attempt: ScheduleAttempt | null = null;

  constructor(context: GameContext, challenge: ScheduleChallenge) {
    this.context = context;
    this.challenge = challenge;
    const { screen, loaded } = context;
    this.#words = scheduleWordings[loaded.lang];
    this.#fileMenu = new FileMenu(context, {
      format: () => formatScheduleSolution(loaded.scenario.id, this.#schedule),
      hasNoMoves: () => this.#schedule.length === 0,
      prepareLoad: (file) => this.#prepareLoad(file),
    });
    this.#hints = new Hints(challenge, screen, () =>
      screen.format.prose(`${this.#words.solution} ${challenge.solution.join(', ')}.`, 0),
    );
  }

  get isWon(): boolean {
    return this.#attempt?.kind === 'won';
  }

  get isOwnWork(): boolean {
    return !this.#hints.hasShownSolution;
  }

  get #schedule(): readonly string[] {
    return this.#attempt?.schedule ?? [];
  }

  async showStart(): Promise<void> {
    const { screen, loaded } = this.context;
    const start = await this.#grade([]);
    if ('why' in start) throw new UsageError(start.why[loaded.lang]);
    screen.show(goalLines(loaded.scenario, this.challenge, screen.format));
    this.#show(start);
  }

  saveToFile(): Promise<string> {
    return this.#fileMenu.save();
  }

  chooseAction(): Promise<Action> {
    const { screen } = this.context;
    const { menu, moves } = screen.texts;
    const { kind, schedule, board } = assertDefined(this.#attempt, 'attempt');
    const otherChoices = [
      ...(schedule.length > 0 ? [{ value: () => this.#play(schedule.slice(0, -1)), name: moves.undo }] : []),
      ...this.#hints.choices(),
      { value: () => this.#chooseMore(), name: this.#words.more },
    ];
    if (kind === 'lost')
      return screen.choose<Action>(menu.question, [
        { value: () => this.#play([]), name: menu.restart },
        ...otherChoices,
      ]);
    // A process that cannot run stays in the menu, so that the others keep their numbers.
    const turns = board.processes.map((process) => ({
      value: () => this.#takeTurn(process),
      name: `${process.name}: ${describeNextTurn(process, this.#words)}`,
      process,
    }));
    const possibleTurns = turns.filter(({ process }) => canRun(process));
    const preselected = possibleTurns.find(({ process }) => process.name === schedule.at(-1)) ?? possibleTurns[0];
    return screen.choose<Action>(this.#words.question, [...turns, ...otherChoices], preselected?.value);
  }

  async #chooseMore(): Promise<boolean | undefined> {
    const { screen } = this.context;
    const { menu } = screen.texts;
    const action = await screen.choose<Action>(menu.question, [
      { value: () => this.#showOverview(), name: menu.overview },
      { value: () => this.#play([]), name: menu.restart },
      this.#fileMenu.choice(),
      { value: () => this.#play(this.#schedule), name: menu.back },
      { value: () => true, name: menu.quit },
    ]);
    return action();
  }

  #showOverview(): Promise<undefined> {
    const { screen, loaded } = this.context;
    screen.show(goalLines(loaded.scenario, this.challenge, screen.format));
    for (const part of this.challenge.parts) screen.show(partLines(part, part.start, loaded.scenario, screen.format));
    screen.show(this.#hints.lines());
    return this.#play(this.#schedule);
  }

  async #takeTurn(process: BoardProcess): Promise<undefined> {
    const { screen } = this.context;
    if (canRun(process)) await this.#play([...this.#schedule, process.name]);
    else screen.say(this.#words.cannotRun(process), screen.format.paint.warning);
  }

  async #grade(schedule: readonly string[]): Promise<ScheduleGrade> {
    return gradeSchedule(this.context.loaded, this.challenge, schedule, await this.context.server());
  }

  async #play(schedule: readonly string[]): Promise<undefined> {
    const { screen, loaded } = this.context;
    const grade = await this.#grade(schedule);
    if ('why' in grade) screen.say(grade.why[loaded.lang], screen.format.paint.warning);
    else this.#show(grade);
  }

  #show(attempt: ScheduleAttempt): void {
    const { screen } = this.context;
    this.#attempt = attempt;
    screen.show(boardLines(attempt.board, screen.format));
    if (attempt.kind === 'won') screen.say(`✓ ${this.#words.won}`, screen.format.paint.good);
    if (attempt.kind === 'lost') screen.say(`○ ${this.#words.lost}`, screen.format.paint.warning);
  }

  async #prepareLoad(file: SolutionFile): Promise<PendingLoad | InvalidSolution> {
    const { lang } = this.context.loaded;
    const grade = await this.#grade(file.schedule);
    if (grade.kind === 'mistake') return locateMoveError(grade, file, lang);
    if (grade.kind === 'undecided') return toUnreadableSolution(grade.why[lang]);
    return { discardsWork: this.#schedule.length > 0, apply: () => this.#show(grade) };
  }
}
