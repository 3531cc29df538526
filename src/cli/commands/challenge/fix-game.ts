import type { AttackResult } from '../../../app/challenge/attack.js';
import { discardsEdits } from '../../../app/challenge/discarded-edits.js';
import type { PartTexts } from '../../../app/challenge/edited-challenge.js';
import { describeVocabulary } from '../../../app/challenge/fields.js';
import { formatFixSolution, solutionFileName } from '../../../app/challenge/solution-format.js';
import { solutionTexts } from '../../../app/challenge/soundness.js';
import { listDeclared } from '../../../common/model/instance-name.js';
import { describeFoldedGoal, describeGoal } from '../../../output/report/challenge/conditions.js';
import { meaningLines, reminderLines } from '../../../output/report/challenge/keywords.js';
import { goalLines, partLines, wrapGoal } from '../../../output/report/challenge/parts.js';
import { type LossAdvice, listCulpritLines, listLinkedLines } from '../../../output/wording/challenge-culprit.js';
import type { ChallengePart, FixChallenge } from '../../../simulator/scenario/challenge.js';
import type { Choice } from '../../terminal/prompter.js';
import { attackWithProgress } from './attack-progress.js';
import {
  blamedLines,
  describeHints,
  type Loss,
  showAttack,
  showViolations,
  summarizeSetback,
} from './attack-report.js';
import { CulpritSearch, needsHint } from './culprit-search.js';
import { Draft } from './draft.js';
import { CodeEditor, type EditTask } from './editor/code-editor.js';
import { type LastAttack, recallFindings } from './editor/earlier-findings.js';
import { configuredEditor, editInFile } from './editor/external-editor.js';
import { LineEditor } from './editor/line-editor.js';
import { FileMenu, type PendingLoad } from './file-menu.js';
import type { Game, GameContext } from './game.js';
import { Hints } from './hints.js';
import type { Action } from './screen.js';

/** A fix challenge: the student edits the code, and the explorer searches for a schedule that breaks it. */
export class FixGame implements Game {
  isWon = false;
  readonly #hints: Hints;
  readonly #fileMenu: FileMenu;
  readonly #draft: Draft;
  /** The parts that the student may change, the code first. */
  readonly #editableParts: readonly ChallengePart[];
  #isAttacked = false;
  /** The last attack's loss, until the code changes. */
  #loss: Loss | null = null;
  /** The lines that the last attack pointed at, until the code changes. */
  #blame: Pick<Loss, 'lines'> | null = null;
  #search: CulpritSearch | null = null;
  #editor: CodeEditor | null = null;
  /** What the last attack found. The editor repeats it, because it covers the report. */
  #findings: string[][] = [];
  #hintRowsAtAttack = 0;
  #lastAttack: LastAttack | null = null;

  constructor(
    private readonly context: GameContext,
    private readonly challenge: FixChallenge,
    draftPath: string | null,
  ) {
    const partsWithSolution = challenge.parts.filter(({ solution }) => solution !== null);
    const sortRank = ({ kind }: ChallengePart) => (kind === 'schema' ? 1 : 0);
    this.#editableParts = partsWithSolution.toSorted((one, other) => sortRank(one) - sortRank(other));
    this.#draft = new Draft(this.#editableParts, draftPath);
    this.#fileMenu = new FileMenu(context, {
      format: () => formatFixSolution(context.loaded.scenario.id, challenge.parts, this.#draft.texts),
      prepareLoad: (file) => this.#prepareLoad(file.unpaddedTexts),
    });
    this.#hints = new Hints(challenge, context.screen, () =>
      partsWithSolution.flatMap((part) =>
        part.solution === part.start ? [] : this.#renderPart(part, part.solution ?? '', []),
      ),
    );
  }

  get isOwnWork(): boolean {
    return !this.#hints.hasShownSolution && !this.#draft.followsSolution;
  }

  /** The editable parts, and the tables that they use. */
  #listMainParts(): ChallengePart[] {
    const { loaded } = this.context;
    const hasEditableCode = (process: string) =>
      this.#editableParts.some(({ kind, of: owner }) => kind === 'code' && owner === process);
    const isUsedSchema = ({ kind, of: databaseName }: ChallengePart) =>
      kind === 'schema' &&
      listDeclared(loaded.scenario.processes).some(
        ({ name, database }) => database === databaseName && hasEditableCode(name),
      );
    return this.challenge.parts.filter((part) => part.solution !== null || isUsedSchema(part));
  }

  /** A student can open the folded conditions from the menu. Other readers get all of them. */
  #renderGoal(): string[] {
    const { screen, loaded, isInteractive } = this.context;
    const { format, texts } = screen;
    if (!isInteractive) return goalLines(loaded.scenario, this.challenge, format);
    const { goal, folded } = describeFoldedGoal(loaded.scenario, loaded.file.target);
    const foldedLines = folded ? format.prose(texts.folded(folded.line[format.language], texts.menu.overview), 0) : [];
    return [...goalLines(loaded.scenario, this.challenge, format, goal), ...foldedLines.map(format.paint.quiet)];
  }

  showStart(): void {
    const { screen } = this.context;
    screen.show(this.#renderGoal());
    screen.show(this.#listMainParts().flatMap((part) => this.#renderPart(part)));
    if (this.#draft.isChanged) screen.say(screen.texts.editor.codeRestored, screen.format.paint.quiet);
  }

  showFarewell(): void {
    const { screen } = this.context;
    if (this.#draft.isChanged && this.#draft.isSaved) screen.say(screen.texts.editor.codeSaved);
  }

  async stop(): Promise<void> {
    await this.#search?.stop();
  }

  saveToFile(): Promise<string> {
    return this.#fileMenu.save();
  }

  chooseAction(): Promise<Action> {
    const { screen } = this.context;
    const { menu, editor, attack } = screen.texts;
    const externalEditor = configuredEditor();
    const loss = this.#loss;
    const choices: (Choice<Action> | false)[] = [
      { value: () => this.#attack(), name: attack.start },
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
    const blamedIndex = this.#editableParts.findIndex(({ id }) => blamedLines(this.#blame, id).length > 0);
    const preselected = this.#isAttacked ? editChoices[Math.max(0, blamedIndex)] : attackChoice;
    return screen.choose(menu.question, offered, preselected?.value);
  }

  #renderPart(
    part: ChallengePart,
    text = this.#draft.textOf(part),
    markedLines = blamedLines(this.#blame, part.id),
  ): string[] {
    return partLines(part, text, this.context.loaded.scenario, this.context.screen.format, markedLines);
  }

  #showAll(): undefined {
    const { screen, loaded } = this.context;
    screen.show(goalLines(loaded.scenario, this.challenge, screen.format));
    for (const part of this.challenge.parts) screen.show(this.#renderPart(part));
    screen.show(this.#hints.lines());
  }

  async #attack(): Promise<undefined> {
    const { screen } = this.context;
    if (screen.isPlain) screen.say(screen.texts.attack.searching);
    await screen.flush();
    await this.stop();
    const result = await attackWithProgress(this.#draft.texts, this.context);
    this.#isAttacked = true;
    this.#lastAttack = { result, texts: this.#draft.texts };
    this.#hintRowsAtAttack = this.#hints.lines().length;
    this.#loss = result.kind === 'lost' ? result : null;
    this.#blame = findBlame(result);
    this.isWon = result.kind === 'won';
    this.#findings = [summarizeSetback(result, screen), ...describeHints(result, this.challenge, screen)];
    await showAttack(result, this.challenge, this.#draft, this.context);
    if (result.kind === 'lost') await this.#findCulprit(result);
  }

  /** A script waits for the search, so that its output does not depend on the machine. */
  async #findCulprit(loss: Loss): Promise<void> {
    const { screen, loaded, isInteractive } = this.context;
    const search = new CulpritSearch(this.context, this.#draft.texts, loss);
    this.#search = search;
    const conclude = (advice: LossAdvice | null) => {
      const lines = search.render(advice);
      if (advice && !needsHint(advice)) {
        const culpritLines = advice.kind === 'culprit' ? listCulpritLines(advice.culprit) : [];
        this.#blame = { lines: [...culpritLines, ...listLinkedLines(advice, loss.lines)] };
        this.#findings.unshift(lines);
        this.#editor?.redraw();
      }
      const commands =
        advice?.kind === 'culprit'
          ? []
          : search.renderCommands('saveAndWatchRun', solutionFileName(loaded.scenario.id));
      return [...lines, ...(needsHint(advice) ? this.#hints.pointerLines() : []), ...commands];
    };
    if (isInteractive && search.isPossible) search.startInBackground((advice) => screen.notify(conclude(advice)));
    else screen.show(conclude(await search.runWithProgress()));
  }

  #save(texts: PartTexts): void {
    this.#draft.change(texts, this.#hints.hasShownSolution);
    this.#search?.cancel();
    this.#isAttacked = false;
    this.#loss = null;
    this.#blame = null;
  }

  #showChanged(parts: readonly ChallengePart[]): undefined {
    const { screen } = this.context;
    const { path, isChanged, isSaved } = this.#draft;
    screen.show(parts.flatMap((part) => this.#renderPart(part)));
    if (path !== null && isChanged && !isSaved)
      screen.say(screen.texts.editor.codeNotSaved, screen.format.paint.warning);
  }

  #replace(texts: PartTexts): undefined {
    this.#save(texts);
    this.#findings = [];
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
    const help = this.#listHelp(part);
    const task: EditTask = {
      part,
      text: this.#draft.textOf(part),
      listMarkedLines: () => blamedLines(this.#blame, part.id),
      listNotes: () => (isPlain ? [this.#hints.lines(1)] : [...this.#orderAdvice(), ...help]),
      onChange: (text) => this.#save({ [part.id]: text }),
    };
    this.#editor = isPlain ? null : new CodeEditor(this.context, task);
    await (this.#editor ?? new LineEditor(this.context, task)).run();
    this.#showChanged([part]);
  }

  /** Whatever the student saw last comes first. */
  #orderAdvice(): string[][] {
    const hints = this.#hints.lines();
    const { screen } = this.context;
    const findings = recallFindings(this.#findings, this.#lastAttack, this.#editableParts, this.#draft.texts, screen);
    return hints.length > this.#hintRowsAtAttack ? [hints, ...findings] : [...findings, hints];
  }

  #listHelp(part: ChallengePart): string[][] {
    const { scenario } = this.context.loaded;
    const { format } = this.context.screen;
    const vocabulary = part.kind === 'code' ? describeVocabulary(part.of, scenario) : null;
    return [
      vocabulary ? reminderLines(vocabulary, format).map(format.paint.quiet) : [],
      ...this.#listMainParts()
        .filter((other) => other !== part)
        .map((other) => this.#renderPart(other)),
      this.#renderGoal(),
      vocabulary ? meaningLines(vocabulary, format) : [],
    ];
  }

  #editInFile(editor: string): undefined {
    const { screen, loaded } = this.context;
    const { format, texts } = screen;
    const { scenario } = loaded;
    const vocabularyLines = this.#editableParts.flatMap((part) =>
      part.kind === 'code' ? meaningLines(describeVocabulary(part.of, scenario), format) : [],
    );
    const notes = [
      ...wrapGoal(describeGoal(scenario)[format.language], format),
      ...format.prose(texts.editor.fileNote, 0),
    ];
    const before = Object.fromEntries(this.#editableParts.map((part) => [part.id, this.#draft.textOf(part)]));
    const after = editInFile(editor, [...notes, ...new Set(vocabularyLines)], before);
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

function findBlame(result: AttackResult): Pick<Loss, 'lines'> | null {
  if (result.kind === 'won') return null;
  if (result.kind !== 'mistake') return result;
  const { part, line } = result;
  return part === null || line === null ? null : { lines: [{ part, line }] };
}
