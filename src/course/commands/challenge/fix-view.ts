import { listDeclared } from '../../../common/model/instance-name.ts';
import type { ChallengePart, FixChallenge } from '../../../simulator/scenario/challenge.ts';
import { describeVocabulary } from '../../challenge/fields.ts';
import { describeFoldedGoal, describeGoal } from '../../report/challenge/conditions.ts';
import { meaningLines, reminderLines } from '../../report/challenge/keywords.ts';
import { goalLines, partLines, wrapGoal } from '../../report/challenge/parts.ts';
import type { Draft } from './draft.ts';
import type { GameContext } from './game.ts';

/** Renders the goal, the parts and the help of a fix challenge. */
export class FixView {
  private readonly context: GameContext;
  private readonly challenge: FixChallenge;
  private readonly draft: Draft;
  private readonly listMarkedLines: (part: ChallengePart) => readonly number[];

  constructor(
    context: GameContext,
    challenge: FixChallenge,
    draft: Draft,
    listMarkedLines: (part: ChallengePart) => readonly number[],
  ) {
    this.context = context;
    this.challenge = challenge;
    this.draft = draft;
    this.listMarkedLines = listMarkedLines;
  }

  /** A student can open the folded conditions from the menu. Other readers get all of them. */
  renderGoal(): string[] {
    const { screen, loaded, isInteractive } = this.context;
    const { format, texts } = screen;
    if (!isInteractive) return this.renderWholeGoal();
    const { goal, folded } = describeFoldedGoal(loaded.scenario, loaded.file.target);
    const foldedLines = folded ? format.prose(texts.folded(folded.line[format.language], texts.menu.overview), 0) : [];
    return [...goalLines(loaded.scenario, this.challenge, format, goal), ...foldedLines.map(format.paint.quiet)];
  }

  renderWholeGoal(): string[] {
    return goalLines(this.context.loaded.scenario, this.challenge, this.context.screen.format);
  }

  renderPart(part: ChallengePart, text = this.draft.textOf(part), markedLines = this.listMarkedLines(part)): string[] {
    return partLines(part, text, this.context.loaded.scenario, this.context.screen.format, markedLines);
  }

  /** The editable parts, and the tables that they use. */
  listMainParts(): ChallengePart[] {
    const { parts } = this.challenge;
    const hasEditableCode = (process: string) =>
      parts.some(({ kind, of: owner, solution }) => kind === 'code' && owner === process && solution !== null);
    const isUsedSchema = ({ kind, of: databaseName }: ChallengePart) =>
      kind === 'schema' &&
      listDeclared(this.context.loaded.scenario.processes).some(
        ({ name, database }) => database === databaseName && hasEditableCode(name),
      );
    return parts.filter((part) => part.solution !== null || isUsedSchema(part));
  }

  /** The blocks that the editor shows beside `part`. */
  renderEditorHelp(part: ChallengePart): string[][] {
    const { scenario } = this.context.loaded;
    const { format } = this.context.screen;
    const vocabulary = part.kind === 'code' ? describeVocabulary(part.of, scenario) : null;
    return [
      vocabulary ? reminderLines(vocabulary, format).map(format.paint.quiet) : [],
      ...this.listMainParts()
        .filter((other) => other !== part)
        .map((other) => this.renderPart(other)),
      this.renderGoal(),
      vocabulary ? meaningLines(vocabulary, format) : [],
    ];
  }

  /** The comments at the top of the file that an external editor opens. */
  renderFileNotes(parts: readonly ChallengePart[]): string[] {
    const { format, texts } = this.context.screen;
    const { scenario } = this.context.loaded;
    const vocabularyLines = parts.flatMap((part) =>
      part.kind === 'code' ? meaningLines(describeVocabulary(part.of, scenario), format) : [],
    );
    return [
      ...wrapGoal(describeGoal(scenario)[format.language], format),
      ...format.prose(texts.editor.fileNote, 0),
      ...new Set(vocabularyLines),
    ];
  }
}
