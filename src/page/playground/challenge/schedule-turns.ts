import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LocalText } from '../../../common/model/text.ts';
import type { ScheduleAttempt } from '../../../course/challenge/schedule.ts';
import { canRun, type ScheduleBoard } from '../../../simulator/picture/schedule-board.ts';
import type { Game } from './use-challenge.ts';

type Schedule = readonly string[];

/**
 * Runs the stored schedule whenever it changes. Queues the student's actions, so that no click is lost while the
 * simulator starts or runs.
 */
export function useTurns({ id, client, source, lang, win, start, store, work }: Game, startBoard: ScheduleBoard) {
  const [attempt, setAttempt] = useState<ScheduleAttempt>({
    kind: 'open',
    schedule: [],
    board: startBoard,
    picture: start,
  });
  const [error, setError] = useState<LocalText | null>(null);
  const queue = useRef(Promise.resolve(attempt));
  const play = async (schedule: Schedule) => {
    const grade = await client
      .call('playSchedule', { source, schedule }, { lang })
      .catch(({ message }: Error) => ({ why: { en: message, ru: message } }));
    setError('why' in grade ? grade.why : null);
    if ('why' in grade) return null;
    if (grade.kind === 'won') win();
    setAttempt(grade);
    return grade;
  };
  /** `change` gets the stored schedule, and its attempt if that has run. It returns null to change nothing. */
  const enqueue = (change: (stored: Schedule, current: ScheduleAttempt | null) => Schedule | null) => {
    queue.current = queue.current.then(async (latest) => {
      const isLatest = (schedule: Schedule) => JSON.stringify(schedule) === JSON.stringify(latest.schedule);
      const stored = store.readChallenge(id).schedule;
      const changed = change(stored, isLatest(stored) ? latest : null);
      if (changed) store.setSchedule(id, changed);
      const schedule = changed ?? stored;
      if (!isLatest(schedule)) return (await play(schedule)) ?? latest;
      setError(null);
      return latest;
    });
  };
  useLayoutEffect(() => enqueue(() => null), [JSON.stringify(work.schedule)]);
  return {
    attempt,
    error,
    runLine: (name: string) =>
      enqueue((stored, current) => {
        const isPossible =
          current?.kind === 'open' &&
          current.board.processes.some((process) => process.name === name && canRun(process));
        return isPossible ? [...stored, name] : null;
      }),
    undo: () => enqueue((stored) => stored.slice(0, -1)),
    replace: (schedule: Schedule) => enqueue(() => schedule),
  };
}
