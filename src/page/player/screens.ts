import type { Moment, PictureQuestion, PictureRoutine } from '../../simulator/picture/picture.ts';
import { alignRuns, sharedPairs } from './align.ts';

/** What the player shows between two presses of Next. The arrays have one entry for each side. */
export interface Screen {
  /** Identifies the screen in the URL: `0`, `6`, `6a` (a question before 6), `8-13` (a routine) or `end`. */
  readonly id: string;
  readonly kind: 'start' | 'question' | 'moment' | 'end';
  /** The number of moments played. */
  readonly at: readonly number[];
  /** Whether the side plays a moment, or asks the question. */
  readonly isActing: readonly boolean[];
  /** The collapsed routine that ends at this moment. */
  readonly routine?: PictureRoutine;
}

/**
 * Returns a question key that is stable across runs, so that the user answers the same question at the same moment only
 * once.
 */
export function questionKey(question: PictureQuestion, at: number): string {
  return JSON.stringify([at, question]);
}

export function buildScreens(sides: readonly (readonly Moment[])[]): Screen[] {
  const [one = [], other] = sides;
  const positionsByScreen = other ? alignRuns(one, other) : one.map((_, index) => [index + 1]);
  const isActing = sides.map(() => true);
  let previousPositions = sides.map(() => 0);
  const screens: Screen[] = [{ id: '0', kind: 'start', at: previousPositions, isActing }];
  for (const [index, at] of positionsByScreen.entries()) {
    const sideAdvances = at.map((count, side) => count !== previousPositions[side]);
    const questionKeys = at.map((count, side) => {
      const question = sideAdvances[side] && sides[side]?.[count - 1]?.question;
      return question ? questionKey(question, count) : null;
    });
    for (const [side, key] of questionKeys.entries()) {
      const isAskedByEarlierSide = questionKeys.indexOf(key) < side;
      if (key === null || isAskedByEarlierSide) continue;
      screens.push({
        id: `${index + 1}${'ab'[side]}`,
        kind: 'question',
        at: previousPositions,
        isActing: questionKeys.map((otherKey) => otherKey === key),
      });
    }
    screens.push({ id: String(index + 1), kind: 'moment', at, isActing: sideAdvances });
    previousPositions = at;
  }
  return [...screens, { id: 'end', kind: 'end', at: previousPositions, isActing }];
}

/** Replaces the screens of each routine with one. A routine stays expanded while `shownId` names one of its moments. */
export function collapseRoutines(
  screens: readonly Screen[],
  routines: readonly PictureRoutine[],
  shownId = '',
): Screen[] {
  const routineAt = (id: string) => routines.find(({ first, last }) => first <= Number(id) && Number(id) <= last);
  const expanded = routineAt(shownId);
  return screens.flatMap((screen) => {
    const routine = routineAt(screen.id);
    if (!routine || routine === expanded) return screen;
    return screen.id === String(routine.last) ? { ...screen, id: `${routine.first}-${routine.last}`, routine } : [];
  });
}

/** Finds a screen's index. A routine that is not collapsed opens at its last moment, and an unknown id at the start. */
export function findScreen(screens: readonly Screen[], id = ''): number {
  const lastMoment = id.replace(/^\d+-/, '');
  return Math.max(
    0,
    screens.findIndex((screen) => screen.id === id || screen.id === lastMoment),
  );
}

/**
 * Returns the screen to show for `index`. The screen after an open question has its answer, so the question replaces
 * it: a link or a jump to that screen does not forfeit the question.
 */
export function stopAtOpenQuestion(
  screens: readonly Screen[],
  index: number,
  isOpen: (question: Screen) => boolean,
): number {
  let shown = index;
  for (let earlier = index - 1; screens[earlier]?.kind === 'question'; earlier--) {
    if (isOpen(screens[earlier] as Screen)) shown = earlier;
  }
  return shown;
}

/** The id of the screen with the first difference. Equal runs have no such screen. */
export function firstDifferenceScreen(one: readonly Moment[], other = one): string {
  return String(sharedPairs(one, other).length + 1);
}

/**
 * Returns where a jump to screen `index` lands: on the question before it, unless the user has already seen the result.
 */
export function jumpTarget(screens: readonly Screen[], index: number, current: number, isSeen: boolean): number {
  let target = index;
  while (!isSeen && target - 1 > current && screens[target - 1]?.kind === 'question') target--;
  return target;
}
