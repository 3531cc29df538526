import { useMemo, useState } from 'preact/hooks';
import { LANGUAGES, type Language } from '../../common/model/text.ts';
import type { PageCourse, PageData } from '../../simulator/json-trace/page-data.ts';
import { rememberLanguage } from '../course/language.ts';
import { isEmbeddedPage } from '../site/embedding.ts';
import { sharedLength } from './align.ts';
import { labels } from './labels.ts';
import { findOpening } from './opening.ts';
import { branchAfter, type Run } from './runs.ts';
import {
  buildScreens,
  collapseRoutines,
  findScreen,
  firstDifferenceScreen,
  jumpTarget,
  type Screen,
  stopAtOpenQuestion,
} from './screens.ts';
import type { UrlState } from './use-address.ts';
import { useFirstReading } from './use-first-reading.ts';
import { useQuiz } from './use-quiz.ts';

export type Playback = ReturnType<typeof usePlayback>;

interface RunSource {
  /** The available runs. Must not be empty. */
  readonly runs: readonly Run[];
  readonly address: UrlState;
  update(change: UrlState): void;
  /** Whether the runs come from a text other than the page's lesson. They have no place in the course. */
  readonly isOtherText?: boolean;
  /** Replaces the heading before the first step. */
  readonly startPrompt?: string | undefined;
  /** Actions offered at the end of a run instead of terminal commands. */
  readonly offers?: readonly { readonly label: string; readonly text: string; open(): void }[];
  /** The course of a challenge that the user has won. Next continues in it from the end of a run. */
  readonly wonCourse?: PageCourse | undefined;
  /** All variants. Present if the page can run the variants that are missing from `runs`. */
  readonly variants?: {
    readonly names: readonly string[];
    /** Adds a variant to `runs`, and returns its current branch. */
    load(name: string): Promise<Run | undefined>;
    /** Shows the user's edits on another variant. */
    replay(name: string): Promise<unknown>;
  };
}

export function resolveLanguage(address: UrlState, page: PageData): Language {
  return LANGUAGES.find((language) => language === address.lang) ?? page.lang;
}

/** The player's state and the actions that change it. */
export function usePlayback(page: PageData, source: RunSource) {
  const { runs, address, update, variants, offers, startPrompt, wonCourse } = source;
  const course = source.isOtherText ? undefined : page.course;
  // An edited copy of the lesson may still ask its questions.
  const quiz = useQuiz(page.course);
  const lang = resolveLanguage(address, page);
  const run = (runs.find(({ id }) => id === address.run) ?? runs[0]) as Run;
  const other = runs.find(({ id }) => id === address.vs && id !== run.id);
  const sides = useMemo(() => (other ? [run, other] : [run]), [run, other]);
  // An open panel leaves little room, so its instruction replaces the story.
  const opening = other || startPrompt ? {} : findOpening(run.picture, Boolean(page.course?.isOnPath && !run.original));
  const screens = useScreens(sides, address, opening.skipsStart);
  const index = stopAtOpenQuestion(screens, findScreen(screens, address.at), (candidate) => {
    const asked = questionOf(sides, candidate);
    return asked !== null && quiz.stateOf(asked.question, asked.at).status === 'open';
  });
  const screen = screens[index] as Screen;
  // An embedded page is read outside its course, so it has its tools from the start.
  const needsTools = screen.kind === 'end' || Boolean(address.panel || address.own || other || isEmbeddedPage());
  const isFirstReading = useFirstReading(page.course, needsTools);
  const firstDifference = useMemo(
    () => firstDifferenceScreen(run.picture.moments, other?.picture.moments),
    [run, other],
  );
  const reached = useFurthestMoments(sides, screen);
  const go = (target: number) => update({ at: (screens[target] ?? screen).id });
  const asked = questionOf(sides, screen);
  /** Switches runs and rewinds to the last moment that they share, so that the user misses nothing in the new run. */
  const show = (first: Run, second?: Run) => {
    const at = Math.min(screen.at[0] ?? 0, sharedMoments(run, first), sharedMoments(first, second));
    update({ run: first.id, vs: second?.id ?? '', at: String(at) });
  };
  const previousBranch = other ? undefined : branchAfter(runs, run, -1);
  const nextBranch = other ? undefined : branchAfter(runs, run, 1);
  const continuation = !course || nextBranch?.picture.alwaysShown ? nextBranch : undefined;
  const forkScreenId = useMemo(
    () => previousBranch && String(sharedMoments(previousBranch, run)),
    [previousBranch, run],
  );
  const stepForward = () => {
    if (asked) quiz.reveal(asked.question);
    go(index + 1);
  };
  return {
    lang,
    words: labels[lang],
    /** The course, while the page shows its lesson. */
    course,
    pageCourse: page.course,
    isFirstReading,
    story: opening.story,
    wonCourse,
    runs,
    variants,
    offers,
    run,
    other,
    sides,
    screens,
    screen,
    /** The screen in the URL. An open question may replace it. */
    requestedScreen: address.at,
    index,
    reached,
    quiz,
    asked,
    go,
    show,
    nextBranch,
    /** Whether this is the last screen that the branch shares with the one before it. */
    isAtFork: screen.id === forkScreenId,
    /** The branch that Next leads into from the end of this one. A course skips the optional branches. */
    continuation,
    next: () => (screen.kind === 'end' && continuation ? show(continuation) : stepForward()),
    startPrompt: startPrompt ?? labels[lang].startPrompt,
    /** The screen of the first difference between the sides; -1 if there is none. */
    firstDifference: screens.findIndex(({ id }) => id === firstDifference),
    jump(target: number) {
      const isSeen = reached.every((count, side) => count >= (screens[target]?.at[side] ?? 0));
      go(jumpTarget(screens, target, index, isSeen));
    },
    /** Shows one moment of a collapsed routine. */
    expand: (moment: number) => update({ at: String(moment) }),
    answer(choice: number) {
      if (!asked?.question.quiz?.answers[choice]) return;
      quiz.answer(asked.question, asked.at, choice);
      go(index + 1);
    },
    setLanguage(chosen: Language) {
      rememberLanguage(chosen);
      update({ lang: chosen });
    },
  };
}

/** Routines are not collapsed while the user compares or edits runs, because each operation matters there. */
function useScreens(sides: readonly Run[], { at, panel }: UrlState, skipsStart = false): readonly Screen[] {
  const allScreens = useMemo(() => buildScreens(sides.map(({ picture }) => picture.moments)), [sides]);
  const [run, other] = sides;
  const isEditing = run?.original || panel === 'break' || panel === 'write';
  const routines = other || isEditing ? undefined : run?.picture.routines;
  return useMemo(
    () => (routines ? collapseRoutines(allScreens, routines, at) : allScreens).slice(skipsStart ? 1 : 0),
    [allScreens, routines, at, skipsStart],
  );
}

function sharedMoments(one: Run, other = one): number {
  return sharedLength(one.picture.moments, other.picture.moments);
}

/** The furthest moment that the user has seen on each side. */
function useFurthestMoments(sides: readonly Run[], screen: Screen): number[] {
  const [reached] = useState(() => new WeakMap<Run, number>());
  return sides.map((run, side) => {
    const count = Math.max(reached.get(run) ?? 0, screen.at[side] ?? 0);
    reached.set(run, count);
    return count;
  });
}

/** The question on a screen, the side that asks it, and the moment that answers it. */
function questionOf(sides: readonly Run[], screen: Screen) {
  const side = screen.isActing.indexOf(true);
  const at = screen.at[side] ?? 0;
  const question = screen.kind === 'question' && sides[side]?.picture.moments[at]?.question;
  return question ? { question, side, at: at + 1 } : null;
}
