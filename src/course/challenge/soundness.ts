// What `test` checks in a challenge: the starting state does not win, the author's solution does, and each entry of
// `must-win` and `must-lose` gets its result.

import { assertDefined } from '../../common/base/assert.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import type { Challenge, ScheduleChallenge, Solution } from '../../simulator/scenario/challenge.ts';
import type { PartTexts } from './edited-challenge.ts';
import { type GradingResult, gradeCode } from './grade-code.ts';
import { gradeMoves, type MovesResult } from './grade-moves.ts';
import { type BreakChallenge, runWithoutMoves, violatesGoal, winningMoves } from './moves.ts';
import { gradeSchedule, type ScheduleGrade } from './schedule.ts';
import { solutionMessages } from './solution-texts.ts';
import { challengeTexts } from './texts.ts';

export function solutionTexts({ parts }: Challenge): PartTexts {
  return Object.fromEntries(parts.flatMap(({ id, solution }) => (solution === null ? [] : [[id, solution]])));
}

/** Returns the challenge's problems, or an empty list if it is valid. */
export async function validateChallenge(loaded: LoadedScenario, server: DatabaseServer): Promise<LocalText[]> {
  const challenge = assertDefined(loaded.scenario.challenge, 'challenge');
  if (challenge.isWithheld) return [challengeTexts.withheld];
  if (challenge.kind === 'break') return validateBreakChallenge(loaded, challenge, server);
  if (challenge.kind === 'schedule') return validateScheduleChallenge(loaded, challenge, server);
  const starterResult = await gradeCode(loaded, {}, server);
  const solutionResult = await gradeCode(loaded, solutionTexts(challenge), server);
  const startProblem = starterResult.kind === 'won' ? challengeTexts.startWins : challengeTexts.startCannotRun;
  return [
    ...(starterResult.kind === 'lost' ? [] : [withReason(startProblem, starterResult)]),
    ...(solutionResult.kind === 'won'
      ? (solutionResult.untested ?? [])
      : [withReason(challengeTexts.solutionLoses, solutionResult)]),
    ...(await checkTestSolutions(challenge, ({ texts }) => gradeCode(loaded, texts, server))),
  ];
}

/** A solution that cannot run, or gets no verdict, neither wins nor loses. One that changes the initial rows loses. */
async function checkTestSolutions(
  { testSolutions }: Challenge,
  grade: (solution: Solution) => Promise<GradingResult | MovesResult | ScheduleGrade>,
): Promise<LocalText[]> {
  const problems: LocalText[] = [];
  for (const solution of testSolutions) {
    const { name, mustWin } = solution;
    const result = await grade(solution);
    const path = `${mustWin ? 'must-win' : 'must-lose'}.${name}`;
    const hasLost = result.kind === 'lost' || 'changesInitialRows' in result;
    if (mustWin ? result.kind !== 'won' : !hasLost)
      problems.push(withReason(solutionMessages.unexpectedResult(path, result.kind), result));
  }
  return problems;
}

function withReason(text: LocalText, result: GradingResult | MovesResult | ScheduleGrade): LocalText {
  if (!('why' in result)) return text;
  if ('what' in result)
    return {
      en: `${text.en}\n${result.what.en} ${result.why.en}`,
      ru: `${text.ru}\n${result.what.ru} ${result.why.ru}`,
    };
  let locationPrefix = '';
  if ('part' in result && result.part)
    locationPrefix = result.line === null ? `${result.part}: ` : `${result.part}:${result.line}: `;
  return { en: `${text.en}\n${locationPrefix}${result.why.en}`, ru: `${text.ru}\n${locationPrefix}${result.why.ru}` };
}

async function validateBreakChallenge(loaded: LoadedScenario, challenge: BreakChallenge, server: DatabaseServer) {
  const start = await runWithoutMoves(loaded, server);
  if (violatesGoal(start.run, challenge)) return [challengeTexts.startWins];
  const solutionResult = await gradeMoves(start, challenge.solution, challenge, server);
  if (solutionResult.kind !== 'won') return [withReason(challengeTexts.solutionLoses, solutionResult)];
  const shorterSolution = await winningMoves(start, challenge, challenge.solution.length - 1, server);
  const shorterMoveTexts = shorterSolution?.map(
    ({ at, fault }) => `{ step: ${at.step}, operation: ${at.operation}, occurrence: ${at.nth}, fault: ${fault} }`,
  );
  return [
    ...(shorterMoveTexts ? [challengeTexts.shorter(shorterMoveTexts.join(', '))] : []),
    ...(await checkTestSolutions(challenge, ({ moves }) => gradeMoves(start, moves, challenge, server))),
  ];
}

async function validateScheduleChallenge(loaded: LoadedScenario, challenge: ScheduleChallenge, server: DatabaseServer) {
  const start = await runWithoutMoves(loaded, server);
  if (violatesGoal(start.run, challenge)) return [challengeTexts.startWins];
  const solutionResult = await gradeSchedule(loaded, challenge, challenge.solution, server);
  if (solutionResult.kind !== 'won') return [withReason(challengeTexts.solutionLoses, solutionResult)];
  return checkTestSolutions(challenge, ({ schedule }) => gradeSchedule(loaded, challenge, schedule, server));
}
