import { useRef, useState } from 'preact/hooks';
import type { BreakAttemptResult } from '../../../app/playground/challenge.js';
import type { PageMove } from '../../../output/json-trace/page-challenge.js';
import type { Game } from './use-challenge.js';

export interface Turn {
  readonly moves: readonly PageMove[];
  readonly attempt: BreakAttemptResult;
}

export type Moves = ReturnType<typeof useMoves>;

/** Stores the run after each move, so that undo does not need the simulator. */
export function useMoves({ client, source, lang, start, show, win }: Game) {
  const [turns, setTurns] = useState<readonly Turn[]>([]);
  const [isPlaying, setPlaying] = useState(false);
  const [error, setError] = useState<string | null>(null);
  const playCount = useRef(0);
  const showTurns = (newTurns: readonly Turn[]) => {
    const attempt = newTurns.at(-1)?.attempt;
    if (attempt?.isWon) win();
    setTurns(newTurns);
    setError(null);
    if (!attempt) show(start, 'start', 0);
    else show(attempt.picture, 'moves', 'end');
  };
  /** Supersedes a call that is still running. */
  const play = async (earlierTurns: readonly Turn[], addedMoves: readonly PageMove[]) => {
    const playNumber = ++playCount.current;
    setPlaying(true);
    try {
      const newTurns = [...earlierTurns];
      for (const move of addedMoves) {
        const moves = [...(newTurns.at(-1)?.moves ?? []), move];
        newTurns.push({ moves, attempt: await client.call('playMoves', { source, moves }, { lang }) });
        if (playNumber !== playCount.current) return;
      }
      showTurns(newTurns);
    } catch (thrown) {
      setError((thrown as Error).message);
    }
    setPlaying(false);
  };
  const turn = turns.at(-1);
  return {
    turn,
    appliedMoves: turn?.attempt.appliedMoves ?? [],
    isPlaying,
    error,
    add: (move: PageMove) => {
      if (!isPlaying) void play(turns, [move]);
    },
    replace: (moves: readonly PageMove[]) => play([], moves),
    undo: () => {
      if (!isPlaying) showTurns(turns.slice(0, -1));
    },
  };
}
