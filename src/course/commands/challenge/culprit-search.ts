import { reduceOptimization } from '../../../common/platform/node/compiler-flags.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { pathArgument } from '../../../simulator/api/suggest-command.ts';
import { hasStatusLine, StatusLine } from '../../../terminal/interactive/status-line.ts';
import { ownsProcess } from '../../../terminal/interrupt.ts';
import { canFindCulprit, findAdvice } from '../../challenge/culprit/search.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import { culpritTexts, type LossAdvice, type Numbering } from '../../messages/challenge-culprit.ts';
import { adviceLines } from '../../report/challenge/culprit.ts';
import type { GameContext } from './game.ts';
import type { Loss } from './grading-report.ts';

const savedRunName = 'failing-run.yaml';

/** Looks for the faulty line of one loss, and renders what follows the verdict. */
export class CulpritSearch {
  private readonly context: GameContext;
  private readonly texts: PartTexts;
  private readonly loss: Loss;
  private readonly numbering: Numbering;
  readonly isPossible: boolean;
  readonly #controller = new AbortController();
  #background: Promise<void> = Promise.resolve();
  #candidateCount = 1;

  constructor(context: GameContext, texts: PartTexts, loss: Loss, numbering: Numbering = () => true) {
    this.context = context;
    this.texts = texts;
    this.loss = loss;
    this.numbering = numbering;
    this.isPossible = canFindCulprit(context.loaded.scenario, texts);
  }

  /** Prints the buffered verdict first, and shows progress on stderr. */
  async runWithProgress(): Promise<LossAdvice | null> {
    const { screen, loaded } = this.context;
    if (!this.isPossible) return null;
    await screen.flush();
    if (ownsProcess()) await reduceOptimization();
    const status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 2000, logsOnlyChanges: true });
    // A screen reader would announce every redraw.
    if (screen.isPlain && hasStatusLine()) status.update(() => culpritTexts.searching[loaded.lang]);
    else status.autoRefresh(() => culpritTexts.progress(this.#candidateCount)[loaded.lang]);
    try {
      return await this.#find();
    } finally {
      status.end();
    }
  }

  /** Uses the server until it ends, or until {@link stop} resolves. */
  startInBackground(onEnd: (advice: LossAdvice | null) => void): void {
    const { screen, loaded } = this.context;
    screen.say(culpritTexts.searching[loaded.lang], screen.format.paint.quiet);
    screen.expectNotice();
    this.#background = this.#find().then((advice) => {
      if (!this.#controller.signal.aborted) onEnd(advice);
    });
    // `stop` reports the error.
    this.#background.catch(() => {});
  }

  cancel(): void {
    this.#controller.abort();
    this.context.screen.withdrawNotice();
  }

  stop(): Promise<void> {
    this.cancel();
    return this.#background;
  }

  render(advice: LossAdvice | null): string[] {
    const { screen, loaded } = this.context;
    const textOf = (part: string) =>
      this.texts[part] ?? loaded.scenario.challenge?.parts.find(({ id }) => id === part)?.start ?? '';
    return advice ? adviceLines(advice, textOf, this.numbering, screen.format) : [];
  }

  /** The commands that show the failing run, if the verdict names no line. `solutionPath` is null for modules. */
  renderCommands(heading: 'watchRun' | 'saveAndWatchRun', solutionPath: string | null): string[] {
    if (this.loss.lines.length > 0) return [];
    const { screen, loaded, suggest } = this.context;
    const { format } = screen;
    const solution = solutionPath === null ? '' : ` --solution ${pathArgument(solutionPath)}`;
    const commands = [
      `run ${pathArgument(loaded.file.target)}${solution} --save ${savedRunName}`,
      `run ${savedRunName}`,
    ];
    return [
      ...format.prose(culpritTexts[heading][loaded.lang], 0),
      ...commands.map((args) => `   ${format.paint.code(escapeControlChars(suggest(args)))}`),
    ];
  }

  async #find(): Promise<LossAdvice | null> {
    const { loaded, server, openServer } = this.context;
    return findAdvice(loaded, this.texts, this.loss, await server(), {
      signal: this.#controller.signal,
      openServer,
      onProgress: (count) => {
        this.#candidateCount = count;
      },
    });
  }
}
