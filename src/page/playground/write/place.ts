import type { Moment } from '../../../simulator/picture/picture.ts';
import type { Screen } from '../../player/screens.ts';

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
  oldRun: RunWithLines,
  newRun: RunWithLines,
  line: number | null,
): string {
  if (screen.kind === 'end') return 'end';
  const index = momentAt(screen);
  const step = oldRun.moments[index]?.step;
  if (step === undefined) return '0';
  const momentsWhere = ({ moments }: RunWithLines, matchesStep: (step: number) => boolean) =>
    moments.flatMap((moment, at) => (matchesStep(moment.step) ? [at] : []));
  const momentsAtLine = (run: RunWithLines, wanted?: number | null) =>
    momentsWhere(run, (stepNumber) => run.lines[stepNumber - 1] === wanted);
  const movedMoments = oldRun.lines.length > 0 ? momentsAtLine(newRun, line) : [];
  // Match the step by its line if possible, and otherwise by its number.
  const isMatchedByLine = movedMoments.length > 0;
  const isSameStep = (stepNumber: number) => stepNumber === step;
  const oldMoments = isMatchedByLine ? momentsAtLine(oldRun, oldRun.lines[step - 1]) : momentsWhere(oldRun, isSameStep);
  const newMoments = isMatchedByLine ? movedMoments : momentsWhere(newRun, isSameStep);
  const target = newMoments[oldMoments.indexOf(index)] ?? newMoments.at(-1) ?? newRun.moments.length - 1;
  const isQuestion = screen.kind === 'question' && newRun.moments[target]?.question;
  return isQuestion ? `${target + 1}a` : `${target + 1}`;
}
