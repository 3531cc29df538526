import type { Moment } from '../../../output/picture/picture.js';
import type { Screen } from '../../player/screens.js';

export interface RunWithLines {
  readonly moments: readonly Pick<Moment, 'step' | 'question'>[];
  /** The line of each step. */
  readonly lines: readonly (number | null)[];
}

type ScreenPosition = Pick<Screen, 'kind' | 'at'>;

/** The index of the moment that a screen shows or asks about. */
function momentAt({ kind, at: [count = 0] }: ScreenPosition): number {
  return kind === 'question' ? count : count - 1;
}

export function shownLine({ moments, lines }: RunWithLines, screen: ScreenPosition): number | null {
  const moment = screen.kind === 'end' ? undefined : moments[momentAt(screen)];
  return (moment && lines[moment.step - 1]) ?? null;
}

/**
 * Finds the screen in a new run that corresponds to the current one. `line` is the current step's line in the new text,
 * so steps may be added or removed above it.
 */
export function matchingScreen(
  screen: ScreenPosition,
  before: RunWithLines,
  after: RunWithLines,
  line: number | null,
): string {
  if (screen.kind === 'end') return 'end';
  const index = momentAt(screen);
  const step = before.moments[index]?.step;
  if (step === undefined) return '0';
  const find = ({ moments }: RunWithLines, fits: (step: number) => boolean) =>
    moments.flatMap((moment, at) => (fits(moment.step) ? [at] : []));
  const atLine = (run: RunWithLines, wanted?: number | null) => find(run, (number) => run.lines[number - 1] === wanted);
  const moved = before.lines.length > 0 ? atLine(after, line) : [];
  // Match the step by its line if possible, and otherwise by its number.
  const isMatchedByLine = moved.length > 0;
  const isSameStep = (number: number) => number === step;
  const oldMoments = isMatchedByLine ? atLine(before, before.lines[step - 1]) : find(before, isSameStep);
  const newMoments = isMatchedByLine ? moved : find(after, isSameStep);
  const target = newMoments[oldMoments.indexOf(index)] ?? newMoments.at(-1) ?? after.moments.length - 1;
  const isQuestion = screen.kind === 'question' && after.moments[target]?.question;
  return isQuestion ? `${target + 1}a` : `${target + 1}`;
}
