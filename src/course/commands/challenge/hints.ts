import type { Challenge } from '../../../simulator/scenario/challenge.ts';
import type { Choice } from '../../../terminal/interactive/prompter.ts';
import { culpritTexts } from '../../messages/challenge-culprit.ts';
import type { Action, Screen } from './screen.ts';

/** `р` is the same key in the Russian layout. It never opens the solution. */
const hintKeys = ['h', 'р'];

/** The lines of each hint. */
export function renderHints({ hints }: Challenge, { format, texts }: Screen): string[][] {
  return hints.map((hint, index) =>
    format.prose(texts.hint(index + 1, hint[format.language]), 0).map(format.paint.question),
  );
}

/** Reveals the hints one at a time, and then the solution. */
export class Hints {
  private readonly challenge: Challenge;
  private readonly screen: Screen;
  private readonly solutionLines: () => Promise<string[]> | string[];
  hasShownSolution = false;
  #shownCount = 0;

  constructor(challenge: Challenge, screen: Screen, solutionLines: () => Promise<string[]> | string[]) {
    this.challenge = challenge;
    this.screen = screen;
    this.solutionLines = solutionLines;
  }

  /** The hints so far, or only the last `count` of them. */
  lines(count = this.#shownCount): string[] {
    return renderHints(this.challenge, this.screen)
      .slice(Math.max(0, this.#shownCount - count), this.#shownCount)
      .flat();
  }

  /** Says how to open the next hint; empty if none is left. */
  offerLines(): string[] {
    const { format } = this.screen;
    const { length } = this.challenge.hints;
    if (this.#shownCount === length) return [];
    return format.prose(culpritTexts.hintKey(this.#shownCount + 1, length)[format.language], 0);
  }

  /** The next hint or the solution; nothing if the solution is withheld. */
  choices(): Choice<Action>[] {
    const { menu } = this.screen.texts;
    const { length } = this.challenge.hints;
    if (this.#shownCount < length)
      return [{ value: () => this.#giveHint(), name: menu.hint(this.#shownCount + 1, length), keys: hintKeys }];
    return this.challenge.isWithheld ? [] : [{ value: () => this.#showSolution(), name: menu.solution }];
  }

  #giveHint(): undefined {
    this.#shownCount++;
    this.screen.show(this.lines(1));
  }

  async #showSolution(): Promise<undefined> {
    const { screen } = this;
    const { heading, warning, question, no, yes } = screen.texts.solution;
    if (!this.hasShownSolution) {
      screen.say(warning, screen.format.paint.warning);
      if (!(await screen.confirm(question, no, yes))) return;
    }
    this.hasShownSolution = true;
    screen.show([screen.format.paint.heading(heading), ...(await this.solutionLines())]);
  }
}
