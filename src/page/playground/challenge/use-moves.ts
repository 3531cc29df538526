import { useState } from 'preact/hooks';
import type { BreakAttemptResult } from '../../../app/playground/challenge.js';
import type { PageMove } from '../../../output/json-trace/page-challenge.js';
import { faultMoments } from './shown-run.js';
import type { Game } from './use-challenge.js';

export interface Turn {
  readonly moves: readonly PageMove[];
  readonly attempt: BreakAttemptResult;
}

/** Stores the run after each move, so that undo does not need the simulator. */
export function useMoves({ client, source, lang, start, show, win }: Game) {
  const [turns, setTurns] = useState<readonly Turn[]>([]);
  const [isPlaying, setPlaying] = useState(false);
  const [error, setError] = useState<string | null>(null);
  const showTurns = (newTurns: readonly Turn[]) => {
    const attempt = newTurns.at(-1)?.attempt;
    setTurns(newTurns);
    setError(null);
    if (!attempt) show(start, 'start', 0);
    else show(attempt.picture, 'moves', attempt.isWon ? 'end' : (faultMoments(attempt.picture).at(-1) ?? 'end'));
  };
  const play = async (earlierTurns: readonly Turn[], moves: readonly PageMove[]) => {
    if (isPlaying) return;
    setPlaying(true);
    try {
      const attempt = await client.call('playMoves', { source, moves }, { lang });
      if (attempt.isWon) win();
      showTurns([...earlierTurns, { moves, attempt }]);
    } catch (thrown) {
      setError((thrown as Error).message);
    }
    setPlaying(false);
  };
  const turn = turns.at(-1);
  return {
    turn,
    isPlaying,
    error,
    add: (move: PageMove) => play(turns, [...(turn?.moves ?? []), move]),
    replace: (moves: readonly PageMove[]) => play([], moves),
    undo: () => {
      if (!isPlaying) showTurns(turns.slice(0, -1));
    },
  };
}
