import { scenarioToSave } from '../../../explore/stepping/manual-run.ts';
import type { ScheduleChallenge } from '../../../simulator/scenario/challenge.ts';
import { gradeSchedule, planTurns } from '../../challenge/schedule.ts';
import { locateMoveError, type SolutionFile } from '../../challenge/solution-file.ts';
import { scheduleWordings } from '../../messages/schedule-wordings.ts';
import { boardLines } from '../../report/challenge/board.ts';
import type { GameContext } from '../challenge/game.ts';
import type { GradeOrErrors } from './grade.ts';

export async function gradeScheduleSolution(
  file: SolutionFile,
  challenge: ScheduleChallenge,
  context: GameContext,
): Promise<GradeOrErrors> {
  const { loaded, screen } = context;
  const { paint } = screen.format;
  const server = await context.server();
  const grade = await gradeSchedule(loaded, challenge, file.schedule, server);
  if (grade.kind === 'mistake') return locateMoveError(grade, file, loaded.lang);
  if (grade.kind === 'undecided') {
    const message = grade.why[loaded.lang];
    return { result: 'undecided', details: { message }, show: () => screen.say(`? ${message}`, paint.warning) };
  }
  const isWon = grade.kind === 'won';
  const message = scheduleWordings[loaded.lang][grade.kind];
  const toScenario = async () => {
    const { base, steps } = planTurns(loaded, challenge, file.schedule);
    const saved = await scenarioToSave(base, steps, server);
    return saved && { text: saved.text, branch: null };
  };
  return {
    result: isWon ? 'won' : 'lost',
    details: { message, moves: file.schedule.length },
    show: () => {
      screen.show(boardLines(grade.board, screen.format));
      screen.say(`${isWon ? '✓' : '✗'} ${message}`, isWon ? paint.good : paint.bad);
    },
    ...(isWon && { toScenario }),
  };
}
