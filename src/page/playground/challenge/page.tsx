import './challenge.css';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { PageChallenge } from '../../../simulator/json-trace/page-challenge.ts';
import { CourseLink } from '../../course/course-link.tsx';
import { FaultInjection } from '../../diagram/fault-menu.tsx';
import { PlayerView } from '../../player/player.tsx';
import { labels as playgroundLabels } from '../labels.ts';
import type { PlaygroundData } from '../state/run-set.ts';
import { BreakTask, createMoveInjector } from './break-task.tsx';
import { FixTask } from './fix-task.tsx';
import { type Game, useChallenge } from './use-challenge.ts';
import { useMoves } from './use-moves.ts';

/** Shows the task next to the player. A narrow window shows one at a time. */
export function ChallengePage({ data, challenge }: { data: PlaygroundData; challenge: PageChallenge }) {
  const game = useChallenge(data, challenge);
  const { words, lang, playback, view, setView } = game;
  const moves = useMoves(game);
  useViewChange(view);
  return (
    <div class="challenge" data-view={view} data-kind={challenge.kind}>
      <FaultInjection.Provider value={createMoveInjector(game, moves)}>
        <PlayerView playback={playback} home={<Home game={game} />}>
          {challenge.kind === 'break' ? (
            <BreakTask game={game} challenge={challenge} moves={moves} />
          ) : (
            <FixTask game={game} />
          )}
          <p class="challenge-caption">{playback.run.picture.end.summary[lang]}</p>
          <button
            type="button"
            class="playground-button challenge-return"
            data-action="task"
            onClick={() => setView('task')}
          >
            {words.toTask}
          </button>
        </PlayerView>
      </FaultInjection.Provider>
    </div>
  );
}

/**
 * Restores the task view as the student left it. Also moves the focus, because the button that switches views
 * disappears.
 */
function useViewChange(view: Game['view']): void {
  const taskViewState = useRef<{ top: number; focused: Element | null } | null>(null);
  if (view === 'picture') taskViewState.current ??= { top: scrollY, focused: document.activeElement };
  useLayoutEffect(() => {
    if (!taskViewState.current) return;
    const { top, focused } = taskViewState.current;
    const target = view === 'task' ? focused : document.querySelector('[data-action=next]');
    if (target instanceof HTMLElement) target.focus({ preventScroll: true });
    if (view === 'task') scrollTo(0, top);
    else scrollBy(0, document.querySelector('.sides')?.getBoundingClientRect().top ?? 0);
    if (view === 'task') taskViewState.current = null;
  }, [view]);
}

export function Home({ game: { course, isEmbedded, lang } }: { game: Game }) {
  if (isEmbedded)
    return (
      <a class="link" href={`${location.pathname}#lang=${lang}`} target="_blank" rel="noopener">
        {playgroundLabels[lang].fullPage} <span aria-hidden="true">↗</span>
      </a>
    );
  return course ? <CourseLink course={course} lang={lang} /> : null;
}
