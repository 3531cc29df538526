import { useRef, useState } from 'preact/hooks';
import type { ScheduleAttempt } from '../../../app/challenge/schedule.js';
import type { LocalText } from '../../../common/model/text.js';
import { canRun, type ScheduleBoard } from '../../../output/picture/schedule-board.js';
import type { Game } from './use-challenge.js';

/** Queues the student's actions, so that no click is lost while the simulator starts or runs. */
export function useTurns({ client, source, lang, win, start }: Game, startBoard: ScheduleBoard) {
  const [attempt, setAttempt] = useState<ScheduleAttempt>({
    kind: 'open',
    schedule: [],
    board: startBoard,
    picture: start,
  });
  const [error, setError] = useState<LocalText | null>(null);
  const queue = useRef(Promise.resolve(attempt));
  const play = async (schedule: readonly string[]) => {
    const grade = await client
      .call('playSchedule', { source, schedule }, { lang })
      .catch(({ message }: Error) => ({ why: { en: message, ru: message } }));
    setError('why' in grade ? grade.why : null);
    if ('why' in grade) return null;
    if (grade.kind === 'won') win();
    setAttempt(grade);
    return grade;
  };
  const enqueue = (chooseSchedule: (latest: ScheduleAttempt) => readonly string[] | null) => {
    queue.current = queue.current.then(async (latest) => {
      const schedule = chooseSchedule(latest);
      return (schedule && (await play(schedule))) ?? latest;
    });
  };
  return {
    attempt,
    error,
    runLine: (name: string) =>
      enqueue(({ kind, schedule, board }) => {
        const isPossible =
          kind === 'open' && board.processes.some((process) => process.name === name && canRun(process));
        return isPossible ? [...schedule, name] : null;
      }),
    undo: () => enqueue(({ schedule }) => schedule.slice(0, -1)),
    replace: (schedule: readonly string[]) => enqueue(() => schedule),
  };
}
