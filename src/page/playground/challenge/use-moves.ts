import { useLayoutEffect, useState } from 'preact/hooks';
import type { BreakAttemptResult } from '../../../course/playground/challenge.ts';
import type { PageMove } from '../../../simulator/json-trace/page-challenge.ts';
import type { Game } from './use-challenge.ts';

export interface Turn {
  readonly moves: readonly PageMove[];
  readonly attempt: BreakAttemptResult;
}

export type Moves = ReturnType<typeof useMoves>;

/** Runs the stored moves whenever they change. Keeps each result, so that undo does not need the simulator. */
export function useMoves({ id, client, source, lang, start, show, win, store, work: { moves } }: Game) {
  const [attempts] = useState(() => new Map<string, BreakAttemptResult>());
  const [turn, setTurn] = useState<Turn>();
  const [error, setError] = useState<string | null>(null);
  const [retryCount, setRetryCount] = useState(0);
  const key = JSON.stringify(moves);
  const showAttempt = (attempt: BreakAttemptResult) => {
    attempts.set(key, attempt);
    if (attempt.isWon) win();
    setTurn({ moves, attempt });
    show(attempt.picture, 'moves', 'end');
  };
  useLayoutEffect(() => {
    let isCurrent = true;
    const knownAttempt = attempts.get(key);
    setError(null);
    if (knownAttempt) showAttempt(knownAttempt);
    else if (moves.length > 0) {
      client.call('playMoves', { source, moves }, { lang }).then(
        (attempt) => isCurrent && showAttempt(attempt),
        ({ message }: Error) => isCurrent && setError(message),
      );
    } else if (turn) {
      setTurn(undefined);
      show(start, 'start', 0);
    }
    return () => {
      isCurrent = false;
    };
  }, [key, retryCount]);
  const isShown = JSON.stringify(turn?.moves ?? []) === key;
  const isPlaying = !isShown && error === null;
  return {
    turn,
    /** The moves for a solution file. Until they have run, it is unknown whether all of them apply. */
    appliedMoves: turn && isShown ? turn.attempt.appliedMoves : moves,
    isPlaying,
    /** A move is chosen among the operations of the displayed run, so that run must be up to date. */
    canAdd: isShown,
    error,
    add: (move: PageMove) => {
      if (isShown) store.setMoves(id, [...moves, move]);
    },
    replace: (newMoves: readonly PageMove[]) => store.setMoves(id, newMoves),
    undo: () => {
      if (!isPlaying) store.setMoves(id, moves.slice(0, -1));
    },
    retry: () => setRetryCount(retryCount + 1),
  };
}
