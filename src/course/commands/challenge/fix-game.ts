import { escapeControlChars } from '../../../common/text/visible.ts';
import type { ChallengePart, FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { Choice } from '../../../terminal/interactive/prompter.ts';
import { discardsEdits } from '../../challenge/discarded-edits.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { formatFixSolution } from '../../challenge/solution-format.ts';
import { solutionTexts } from '../../challenge/soundness.ts';
import { Draft } from './draft.ts';
import { openDraftFile } from './draft-file.ts';
import { DraftGrader } from './draft-grader.ts';
import { CodeEditor, type EditTask } from './editor/code-editor.ts';
import { configuredEditor, editInFile } from './editor/external-editor.ts';
import { LineEditor } from './editor/line-editor.ts';
import { FileMenu, type PendingLoad } from './file-menu.ts';
import { FixView } from './fix-view.ts';
import type { Game, GameContext } from './game.ts';
import { showViolations } from './grading-report.ts';
import { Hints } from './hints.ts';
import type { Action } from './screen.ts';

/** A fix challenge: the student edits the code, and the explorer searches for a schedule that breaks it. */
export class FixGame implements Game {
  private readonly context: GameContext;
  private readonly challenge: FixChallenge;
  readonly #hints: Hints;
  readonly #fileMenu: FileMenu;
  readonly #draft: Draft;
  /** The parts that the student may change, the code first. */
  readonly #editableParts: readonly ChallengePart[];
  readonly #view: FixView;
  readonly #grader: DraftGrader;
  #editor: CodeEditor | null = null;

  constructor(context: GameContext, challenge: FixChallenge, savesDraft: boolean) {
    this.context = context;
    this.challenge = challenge;
    const partsWithSolution = challenge.parts.filter(({ solution }) => solution !== null);
    const sortRank = ({ kind }: ChallengePart) => (kind === 'schema' ? 1 : 0);
    this.#editableParts = partsWithSolution.toSorted((one, other) => sortRank(one) - sortRank(other));
    this.#draft = new Draft(this.#editableParts, savesDraft ? openDraftFile(context.loaded, challenge.parts) : null);
    this.#fileMenu = new FileMenu(context, {
      format: () => formatFixSolution(context.loaded.scenario.id, challenge.parts, this.#draft.texts),
      prepareLoad: (file) => this.#prepareLoad(file.unpaddedTexts),
    });
    this.#hints = new Hints(challenge, context.screen, () =>
      partsWithSolution.flatMap((part) =>
        part.solution === part.start ? [] : this.#view.renderPart(part, part.solution ?? '', []),
      ),
    );
    this.#grader = new DraftGrader(context, challenge, this.#draft, this.#hints, () => this.#editor?.redraw());
    this.#view = new FixView(context, challenge, this.#draft, (part) => this.#grader.listMarkedLines(part));
  }

  get isWon(): boolean {
    return this.#grader.isWon;
  }

  get isOwnWork(): boolean {
    return !this.#hints.hasShownSolution && !this.#draft.followsSolution;
  }

  showStart(): void {
    const { screen } = this.context;
    screen.show(this.#view.renderGoal());
    screen.show(this.#view.listMainParts().flatMap((part) => this.#view.renderPart(part)));
    this.#showDraftNotices();
  }

  #showDraftNotices(): void {
    const { screen } = this.context;
    const { paint } = screen.format;
    const { editor } = screen.texts;
    const { file, isChanged, orphanedTexts } = this.#draft;
    const orphans = Object.entries(orphanedTexts);
    if (file?.failure) screen.say(editor.codeNotLoaded(file.failure), paint.warning);
    if (file?.isCarriedOver && (isChanged || orphans.length > 0)) {
      const notes = [editor.starterChanged, ...(isChanged ? [editor.checkCode] : [])];
      screen.say([...notes, editor.earlierCode(escapeControlChars(file.earlierPath ?? ''))].join(' '), paint.warning);
    } else if (isChanged) screen.say(editor.codeRestored, paint.quiet);
    for (const [id, text] of orphans) {
      screen.say(editor.orphan(escapeControlChars(id.slice(id.indexOf(':') + 1))), paint.warning);
      screen.show(
        text
          .trimEnd()
          .split('\n')
          .map((line) => `   ${escapeControlChars(line)}`),
      );
    }
  }

  showFarewell(): void {
    const { screen } = this.context;
    if (this.#draft.isChanged && this.#draft.saveFailure === null) screen.say(screen.texts.editor.codeSaved);
  }

  stop(): Promise<void> {
    return this.#grader.stop();
  }

  saveToFile(): Promise<string> {
    return this.#fileMenu.save();
  }

  chooseAction(): Promise<Action> {
    const { screen } = this.context;
    const { menu, editor, attack } = screen.texts;
    const externalEditor = configuredEditor();
    const { loss, isCurrent } = this.#grader;
    const choices: (Choice<Action> | false)[] = [
      { value: () => this.#grade(), name: attack.start },
      ...this.#editableParts.map((part) => ({
        value: () => this.#edit(part),
        name: editor.change[part.kind](part.of),
      })),
      externalEditor !== undefined && {
        value: () => this.#editInFile(externalEditor),
        name: editor.openExternally(externalEditor),
      },
      ...this.#hints.choices(),
      this.#hints.hasShownSolution && {
        value: () => this.#replace(solutionTexts(this.challenge)),
        name: menu.takeSolution,
      },
      { value: () => this.#showAll(), name: menu.overview },
    ];
    const rareChoices: (Choice<Action> | false)[] = [
      loss !== null &&
        loss.violations.length > 0 && { value: () => showViolations(loss, this.context), name: attack.violations },
      this.#draft.isChanged && { value: () => this.#restart(), name: menu.restart },
      this.#fileMenu.choice(),
      { value: () => true, name: menu.quit },
    ];
    const rare = rareChoices.filter((choice) => choice !== false);
    const chooseRare = async () =>
      (await screen.choose<Action>(menu.question, [...rare, { value: () => false, name: menu.back }]))();
    // A short menu leaves room for the verdict. Piped answers rely on the numbers of the full one.
    const offered = [
      ...choices.filter((choice) => choice !== false),
      ...(screen.isPlain ? rare : [{ value: chooseRare, name: menu.more }]),
    ];
    const [attackChoice, ...editChoices] = offered;
    const blamedIndex = this.#editableParts.findIndex((part) => this.#grader.listMarkedLines(part).length > 0);
    const preselected = isCurrent ? editChoices[Math.max(0, blamedIndex)] : attackChoice;
    return screen.choose(menu.question, offered, preselected?.value);
  }

  async #grade(): Promise<undefined> {
    await this.#grader.grade();
    // Code that wins fits the new starter code, so it needs no further notice.
    if (this.isWon && this.#draft.file?.isCarriedOver) this.#draft.save();
  }

  #showAll(): undefined {
    const { screen } = this.context;
    screen.show(this.#view.renderWholeGoal());
    for (const part of this.challenge.parts) screen.show(this.#view.renderPart(part));
    screen.show(this.#hints.lines());
  }

  #save(texts: PartTexts): void {
    this.#draft.change(texts, this.#hints.hasShownSolution);
    this.#grader.clearVerdict();
  }

  #showChanged(parts: readonly ChallengePart[]): undefined {
    const { screen } = this.context;
    const { file, isChanged, saveFailure } = this.#draft;
    screen.show(parts.flatMap((part) => this.#view.renderPart(part)));
    if (file?.failure) screen.say(screen.texts.editor.codeNotLoaded(file.failure), screen.format.paint.warning);
    else if (isChanged && saveFailure !== null)
      screen.say(screen.texts.editor.codeNotSaved(saveFailure), screen.format.paint.warning);
  }

  #replace(texts: PartTexts): undefined {
    this.#save(texts);
    this.#grader.clearFindings();
    this.#showChanged(this.#editableParts.toReversed());
  }

  #prepareLoad(fileTexts: PartTexts): PendingLoad {
    const texts = Object.fromEntries(this.#editableParts.map(({ id, start }) => [id, fileTexts[id] ?? start]));
    return {
      discardsWork: discardsEdits(this.#editableParts, this.#draft.texts, texts),
      apply: () => this.#replace(texts),
    };
  }

  async #edit(part: ChallengePart): Promise<undefined> {
    const { isPlain } = this.context.screen;
    const help = this.#view.renderEditorHelp(part);
    const task: EditTask = {
      part,
      text: this.#draft.textOf(part),
      listMarkedLines: () => this.#grader.listMarkedLines(part),
      listNotes: () => (isPlain ? [this.#hints.lines(1)] : [...this.#grader.listAdvice(this.#editableParts), ...help]),
      onChange: (text) => this.#save({ [part.id]: text }),
    };
    this.#editor = isPlain ? null : new CodeEditor(this.context, task);
    await (this.#editor ?? new LineEditor(this.context, task)).run();
    this.#showChanged([part]);
  }

  #editInFile(editor: string): undefined {
    const { screen } = this.context;
    const { format, texts } = screen;
    const before = Object.fromEntries(this.#editableParts.map((part) => [part.id, this.#draft.textOf(part)]));
    const after = editInFile(editor, this.#view.renderFileNotes(this.#editableParts), before);
    if (after) this.#replace(after);
    else screen.say(texts.editor.failed(editor), format.paint.warning);
  }

  async #restart(): Promise<undefined> {
    const { screen } = this.context;
    const { confirmDiscard, keepChanges, discard } = screen.texts.editor;
    if (await screen.confirm(confirmDiscard, keepChanges, discard))
      this.#replace(Object.fromEntries(this.#editableParts.map(({ id, start }) => [id, start])));
  }
}
