import { type EditedRun, withEdit } from '../../../explore/stepping/edited-run.ts';
import type { OperationDone } from '../../../simulator/trace/event.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { Choice } from '../../../terminal/interactive/prompter.ts';
import { gradeMoves } from '../../challenge/grade-moves.ts';
import {
  type BreakChallenge,
  countFewestMoves,
  findMoveTargets,
  type MoveTarget,
  moveToEdit,
  runWithoutMoves,
  scoreMoves,
} from '../../challenge/moves.ts';
import { type InvalidSolution, locateMoveError, type SolutionFile } from '../../challenge/solution-file.ts';
import { formatBreakSolution } from '../../challenge/solution-format.ts';
import { describeMissedGoal, finalTableLines } from '../../report/challenge/ending.ts';
import { isSameUnit, labelWithRecord, operationLabel } from '../../report/challenge/operations.ts';
import { goalLines, partLines } from '../../report/challenge/parts.ts';
import { shortTimelineLines } from '../../report/challenge/short-timeline.ts';
import { FileMenu, type PendingLoad } from './file-menu.ts';
import type { Game, GameContext } from './game.ts';
import { Hints } from './hints.ts';
import type { Action } from './screen.ts';

/** A break challenge, in which the student injects faults into operations. */
export class BreakGame implements Game {
  private readonly context: GameContext;
  private readonly challenge: BreakChallenge;
  isWon = false;
  readonly #hints: Hints;
  readonly #fileMenu: FileMenu;
  #baseline: EditedRun | null = null;
  /** The run after each move. */
  #runsAfterMoves: EditedRun[] = [];

  constructor(context: GameContext, challenge: BreakChallenge) {
    this.context = context;
    this.challenge = challenge;
    this.#fileMenu = new FileMenu(context, {
      format: () => this.#formatSolution(),
      hasNoMoves: () => this.#runsAfterMoves.length === 0,
      prepareLoad: (file) => this.#prepareLoad(file),
    });
    this.#hints = new Hints(challenge, context.screen, () => this.#solutionLines());
  }

  get isOwnWork(): boolean {
    return !this.#hints.hasShownSolution;
  }

  showStart(): undefined {
    const { screen, loaded } = this.context;
    screen.show(goalLines(loaded.scenario, this.challenge, screen.format));
    for (const part of this.challenge.parts.filter(({ kind }) => kind === 'code'))
      screen.show(partLines(part, part.start, loaded.scenario, screen.format));
    screen.show(this.#hints.lines());
  }

  saveToFile(): Promise<string> {
    return this.#fileMenu.save();
  }

  async chooseAction(): Promise<Action> {
    const { screen } = this.context;
    const { menu, moves } = screen.texts;
    const currentRun = this.#runsAfterMoves.at(-1) ?? (await this.#faultFreeRun());
    const operations = findMoveTargets(currentRun, this.challenge).map((target, index, targets): Choice<Action> => {
      const indent = isSameUnit(targets[index - 1]?.operation, target.operation) ? '  ' : '';
      return {
        value: () => this.#move(currentRun, target),
        name: indent + operationLabel(target.operation, screen.format),
        short: this.#label(target.operation, currentRun),
      };
    });
    const closingChoices = [
      { value: () => this.showStart(), name: menu.overview },
      this.#fileMenu.choice(),
      { value: () => true, name: menu.quit },
    ];
    const moveCount = this.#runsAfterMoves.length;
    if (moveCount === 0)
      return screen.choose(moves.whereToInject, [...operations, ...this.#hints.choices(), ...closingChoices]);
    return screen.choose(operations.length > 0 ? moves.undoOrAdd : moves.undoOnly, [
      { value: () => this.#keepMoves(moveCount - 1), name: moves.undo },
      ...(moveCount > 1 ? [{ value: () => this.#keepMoves(0), name: menu.restart }] : []),
      ...this.#hints.choices(),
      ...operations,
      ...closingChoices,
    ]);
  }

  async #faultFreeRun(): Promise<EditedRun> {
    this.#baseline ??= await runWithoutMoves(this.context.loaded, await this.context.server());
    return this.#baseline;
  }

  #label(operation: OperationDone, { run }: EditedRun): string {
    return labelWithRecord(operation, eventsOf(run.trace, 'operation'), this.context.screen.format);
  }

  async #keepMoves(count: number): Promise<undefined> {
    const { screen } = this.context;
    this.#runsAfterMoves = this.#runsAfterMoves.slice(0, count);
    screen.say(screen.texts.moves.undone(count));
    // A loaded file may have more moves after the winning one.
    const lastRun = this.#runsAfterMoves.at(-1);
    if (lastRun && scoreMoves(lastRun, this.challenge).isWon) await this.#scoreRun(lastRun);
  }

  async #move(currentRun: EditedRun, { at, operation, faults }: MoveTarget): Promise<undefined> {
    const { screen, server } = this.context;
    const { format, texts } = screen;
    const fault = await screen.choose(texts.moves.whichFault, [
      ...faults.map((kind) => ({ value: kind, name: texts.moves.faults[kind](operation.actor) })),
      { value: null, name: texts.menu.back },
    ]);
    if (fault === null) return;
    const nextRun = await withEdit(currentRun, { kind: 'fault', at, fault }, await server());
    if (nextRun.edits.at(-1)?.skipReason) return void screen.say(texts.moves.impossible, format.paint.warning);
    this.#runsAfterMoves.push(nextRun);
    await this.#scoreRun(nextRun);
  }

  #formatSolution(): string {
    const edits = this.#runsAfterMoves.at(-1)?.edits ?? [];
    const moves = edits.flatMap(({ edit }) => (edit.kind === 'fault' ? edit : []));
    return formatBreakSolution(this.context.loaded.scenario.id, moves);
  }

  async #prepareLoad(file: SolutionFile): Promise<PendingLoad | InvalidSolution> {
    const { loaded, server } = this.context;
    const result = await gradeMoves(await this.#faultFreeRun(), file.moves, this.challenge, await server());
    if (result.kind === 'mistake') return locateMoveError(result, file, loaded.lang);
    return {
      discardsWork: this.#runsAfterMoves.length > 0,
      apply: async () => {
        this.#runsAfterMoves = [...result.runsAfterMoves];
        if (file.moves.length > 0) await this.#scoreRun(result.edited);
      },
    };
  }

  async #scoreRun(nextRun: EditedRun): Promise<void> {
    const { screen } = this.context;
    const { format, texts } = screen;
    const { isWon, moves } = scoreMoves(nextRun, this.challenge);
    this.isWon = isWon;
    screen.show(shortTimelineLines(nextRun.scenario, nextRun.run, 'fault', format));
    screen.show(finalTableLines(nextRun.run, format));
    if (isWon) screen.say(`✓ ${texts.moves.won(moves, countFewestMoves(this.challenge))}`, format.paint.good);
    else {
      const baseline = await this.#faultFreeRun();
      screen.say(
        `○ ${texts.moves.goalNotReached(describeMissedGoal(nextRun.run, baseline.run, format))}`,
        format.paint.warning,
      );
    }
  }

  async #solutionLines(): Promise<string[]> {
    const { format, texts } = this.context.screen;
    const lines: string[] = [];
    let currentRun = await this.#faultFreeRun();
    for (const move of this.challenge.solution) {
      const nextRun = await withEdit(currentRun, moveToEdit(move), await this.context.server());
      const operation = nextRun.edits.at(-1)?.operation;
      const label = operation ? this.#label(operation, currentRun) : move.operation;
      lines.push(...format.item(texts.moves.move(label, texts.moves.faults[move.fault](move.actor)), 0));
      currentRun = nextRun;
    }
    return lines;
  }
}
