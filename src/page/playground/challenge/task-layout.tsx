import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { Goal } from './goal.tsx';
import type { Game } from './use-challenge.ts';
import { ChangedStarter } from './work-notices.tsx';

interface Props {
  readonly game: Game;
  /** What the student works with: the editors, or the list of operations. */
  readonly children: ComponentChildren;
  readonly result: ComponentChildren;
  readonly help: ComponentChildren;
}

/** A wide window shows the result above the diagram, where it cannot move the task or scroll it away. */
export function TaskLayout({ game, children, result, help }: Props) {
  const isNarrow = useNarrowWindow();
  const resultArea = <div class="challenge-result">{result}</div>;
  return (
    <>
      <section class="challenge-task" aria-label={game.words.task}>
        <ChangedStarter game={game} />
        <Goal game={game} />
        {children}
        {isNarrow && resultArea}
        {help}
      </section>
      {!isNarrow && resultArea}
    </>
  );
}

/** Whether the window shows the task and the diagram one at a time. The width matches `challenge.css`. */
export function useNarrowWindow(): boolean {
  const [query] = useState(() => matchMedia('(width < 1000px)'));
  const [isNarrow, setNarrow] = useState(query.matches);
  useLayoutEffect(() => {
    const update = () => setNarrow(query.matches);
    query.addEventListener('change', update);
    return () => query.removeEventListener('change', update);
  }, []);
  return isNarrow;
}
