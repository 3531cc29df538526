import { scenarioToSave } from '../../../explore/stepping/manual-run.ts';
import { gradeMoves } from '../../challenge/grade-moves.ts';
import { type BreakChallenge, countFewestMoves, runWithoutMoves } from '../../challenge/moves.ts';
import { locateMoveError, type SolutionFile } from '../../challenge/solution-file.ts';
import { describeMissedGoal, finalTableLines } from '../../report/challenge/ending.ts';
import { shortTimelineLines } from '../../report/challenge/short-timeline.ts';
import type { GameContext } from '../challenge/game.ts';
import type { GradeOrErrors } from './grade.ts';

export async function gradeBreakSolution(
  file: SolutionFile,
  challenge: BreakChallenge,
  context: GameContext,
): Promise<GradeOrErrors> {
  const { loaded, screen } = context;
  const { format, texts } = screen;
  const server = await context.server();
  const baseline = await runWithoutMoves(loaded, server);
  const result = await gradeMoves(baseline, file.moves, challenge, server);
  if (result.kind === 'mistake') return locateMoveError(result, file, loaded.lang);
  const { scenario, run, base, steps } = result.edited;
  const isWon = result.kind === 'won';
  const fewestMoves = countFewestMoves(challenge);
  const message = isWon
    ? texts.moves.won(result.moves, fewestMoves)
    : texts.moves.goalNotReached(describeMissedGoal(run, baseline.run, format));
  const toScenario = async () => {
    const saved = await scenarioToSave({ ...base, asWritten: true }, steps, server);
    return saved && { text: saved.text, branch: null };
  };
  return {
    result: result.kind,
    details: { message, moves: result.moves, fewestMoves },
    show: () => {
      screen.show(shortTimelineLines(scenario, run, 'fault', format));
      screen.show(finalTableLines(run, format));
      screen.say(`${isWon ? '✓' : '✗'} ${message}`, isWon ? format.paint.good : format.paint.bad);
    },
    ...(isWon && { toScenario }),
  };
}
