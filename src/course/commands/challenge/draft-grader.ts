import type { ChallengePart, FixChallenge } from '../../../simulator/scenario/challenge.ts';
import type { GradingResult } from '../../challenge/grade-code.ts';
import { solutionFileName } from '../../challenge/solution-format.ts';
import { type LossAdvice, listCulpritLines, listLinkedLines } from '../../messages/challenge-culprit.ts';
import { CulpritSearch } from './culprit-search.ts';
import type { Draft } from './draft.ts';
import { type LastGrading, recallFindings } from './editor/earlier-findings.ts';
import type { GameContext } from './game.ts';
import { gradeWithProgress } from './grading-progress.ts';
import { blamedLines, describeHints, type Loss, showGrading, summarizeSetback } from './grading-report.ts';
import type { Hints } from './hints.ts';

/** Grades the student's draft, searches for the faulty line, and remembers what it found. */
export class DraftGrader {
  private readonly context: GameContext;
  private readonly challenge: FixChallenge;
  private readonly draft: Draft;
  private readonly hints: Hints;
  private readonly onAdvice: () => void;
  /** Whether the draft has been graded since it last changed. */
  isCurrent = false;
  /** The last grading search's loss, until the code changes. */
  loss: Loss | null = null;
  /** The lines that the last grading search pointed at, until the code changes. */
  #blame: Pick<Loss, 'lines'> | null = null;
  #search: CulpritSearch | null = null;
  /** What the last grading search found. The editor repeats it, because it covers the report. */
  #findings: string[][] = [];
  #hintRowsAtGrading = 0;
  #lastGrading: LastGrading | null = null;

  /** `onAdvice` is called when a search in the background has changed the marks and the findings. */
  constructor(context: GameContext, challenge: FixChallenge, draft: Draft, hints: Hints, onAdvice: () => void) {
    this.context = context;
    this.challenge = challenge;
    this.draft = draft;
    this.hints = hints;
    this.onAdvice = onAdvice;
  }

  async grade(): Promise<undefined> {
    const { screen } = this.context;
    if (screen.isPlain) screen.say(screen.texts.attack.searching);
    await screen.flush();
    await this.stop();
    const result = await gradeWithProgress(this.draft.texts, this.context);
    this.isCurrent = true;
    this.#lastGrading = { result, texts: this.draft.texts };
    this.#hintRowsAtGrading = this.hints.lines().length;
    this.loss = result.kind === 'lost' ? result : null;
    this.#blame = findBlame(result);
    this.#findings = [summarizeSetback(result, screen), ...describeHints(result, this.challenge, screen)];
    await showGrading(result, this.challenge, this.draft, this.context);
    if (result.kind === 'lost') await this.#findCulprit(result);
  }

  get isWon(): boolean {
    return this.#lastGrading?.result.kind === 'won';
  }

  async stop(): Promise<void> {
    await this.#search?.stop();
  }

  /** Call this when the draft changes. */
  clearVerdict(): void {
    this.#search?.cancel();
    this.isCurrent = false;
    this.loss = null;
    this.#blame = null;
  }

  clearFindings(): void {
    this.#findings = [];
  }

  listMarkedLines(part: ChallengePart): number[] {
    return blamedLines(this.#blame, part.id);
  }

  /** The findings and the hints. Whatever the student saw last comes first. */
  listAdvice(editableParts: readonly ChallengePart[]): string[][] {
    const hints = this.hints.lines();
    const { screen } = this.context;
    const findings = recallFindings(this.#findings, this.#lastGrading, editableParts, this.draft.texts, screen);
    return hints.length > this.#hintRowsAtGrading ? [hints, ...findings] : [...findings, hints];
  }

  /** A script waits for the search, so that its output does not depend on the machine. */
  async #findCulprit(loss: Loss): Promise<void> {
    const { screen, loaded, isInteractive } = this.context;
    const search = new CulpritSearch(this.context, this.draft.texts, loss);
    this.#search = search;
    const conclude = (advice: LossAdvice | null) => {
      const lines = search.render(advice);
      if (advice && (advice.kind === 'culprit' || advice.missing)) {
        const culpritLines = advice.kind === 'culprit' ? listCulpritLines(advice.culprit) : [];
        this.#blame = { lines: [...culpritLines, ...listLinkedLines(advice, loss.lines)] };
        this.#findings.unshift(lines);
        this.onAdvice();
      }
      const commands =
        advice?.kind === 'culprit'
          ? []
          : search.renderCommands('saveAndWatchRun', solutionFileName(loaded.scenario.id));
      return [...lines, ...commands];
    };
    if (isInteractive) screen.showAtMenu(this.hints.offerLines());
    else screen.show(this.hints.offerLines());
    if (isInteractive && search.isPossible) search.startInBackground((advice) => screen.notify(conclude(advice)));
    else screen.show(conclude(await search.runWithProgress()));
  }
}

function findBlame(result: GradingResult): Pick<Loss, 'lines'> | null {
  if (result.kind === 'won') return null;
  if (result.kind !== 'mistake') return result;
  const { part, line } = result;
  return part === null || line === null ? null : { lines: [{ part, line }] };
}
