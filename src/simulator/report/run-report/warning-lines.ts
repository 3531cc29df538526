import type { Run } from '../../engine/run.ts';
import type { RunWarning } from '../../engine/warnings/run-warning.ts';
import { describeRunWarning, listRunWarnings, warningKey } from '../findings/run-warnings.ts';
import type { Formatter } from '../formatter.ts';

const maxListed = 10;

const texts = {
  en: {
    place: (step: number, line: number) => `step ${step}, line ${line}`,
    above: (steps: readonly number[]) =>
      steps.length === 1 ? `See the warning at step ${steps[0]}.` : `See the warnings at steps ${steps.join(', ')}.`,
  },
  ru: {
    place: (step: number, line: number) => `шаг ${step}, строка ${line}`,
    above: (steps: readonly number[]) =>
      steps.length === 1
        ? `См. предупреждение на шаге ${steps[0]}.`
        : `См. предупреждения на шагах ${steps.join(', ')}.`,
  },
};

/** Prints each warning once: at its step, or at the end if the report does not show that step. */
export class WarningLines {
  readonly format: Formatter;
  /** The step numbers of the printed warnings, by `warningKey`. */
  readonly #printed = new Map<string, number>();

  constructor(format: Formatter) {
    this.format = format;
  }

  atStep(step: number, warnings: readonly RunWarning[] = []): string[] {
    // The steps of a replay are generated, so their author cannot answer a warning.
    if (this.format.options.isReplay) return [];
    const due = warnings.filter((warning) => warning.step === step && !this.#printed.has(warningKey(warning)));
    for (const warning of due) this.#printed.set(warningKey(warning), step);
    return due.flatMap((warning) => this.#render(describeRunWarning(warning, this.format.language)));
  }

  atEnd(runs: readonly Run[]): string[] {
    const { language, wording, options } = this.format;
    if (options.isReplay) return [];
    const { place, above } = texts[language];
    const remaining = listRunWarnings(runs).filter((warning) => !this.#printed.has(warningKey(warning)));
    const sentences = remaining.slice(0, maxListed).map((warning) => {
      const text = `${place(warning.step, warning.line)}: ${describeRunWarning(warning, language)}`;
      return warning.branch === null ? text : wording.atEnd.inBranch(warning.branch, text);
    });
    if (remaining.length > sentences.length) sentences.push(wording.furtherItems(remaining.length - sentences.length));
    const steps = [...new Set(this.#printed.values())].slice(0, maxListed);
    return [...(steps.length > 0 ? [above(steps)] : []), ...sentences].flatMap((text) => this.#render(text, 0));
  }

  #render(text: string, depth?: number): string[] {
    return this.format.item(text, depth).map(this.format.paint.warning);
  }
}
