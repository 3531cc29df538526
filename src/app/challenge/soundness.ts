// What `test` checks in a challenge: the starting state does not win, and the author's solution does.

import { present } from '../../common/base/assert.js';
import type { LocalText } from '../../common/model/text.js';
import type { DatabaseServer } from '../../servers/postgres/database.js';
import type { Challenge } from '../../simulator/scenario/challenge.js';
import { withEdit } from '../../simulator/stepping/edited-run.js';
import type { LoadedScenario } from '../load.js';
import { type AttackResult, attack } from './attack.js';
import type { PartTexts } from './edited-challenge.js';
import { type BreakChallenge, moveToEdit, runWithoutMoves, scoreMoves, violatesGoal, winningMoves } from './moves.js';
import { challengeTexts } from './texts.js';

export function solutionTexts({ parts }: Challenge): PartTexts {
  return Object.fromEntries(parts.flatMap(({ id, solution }) => (solution === null ? [] : [[id, solution]])));
}

/** Returns the challenge's problems, or an empty list if it is valid. */
export async function validateChallenge(loaded: LoadedScenario, server: DatabaseServer): Promise<LocalText[]> {
  const challenge = present(loaded.scenario.challenge, 'challenge');
  if (challenge.kind === 'break') return validateBreakChallenge(loaded, challenge, server);
  const [start, solved] = [await attack(loaded, {}, server), await attack(loaded, solutionTexts(challenge), server)];
  const ofStart = start.kind === 'won' ? challengeTexts.startWins : challengeTexts.startCannotRun;
  return [
    ...(start.kind === 'lost' ? [] : [withReason(ofStart, start)]),
    ...(solved.kind === 'won' ? [] : [withReason(challengeTexts.solutionLoses, solved)]),
  ];
}

function withReason(text: LocalText, end: AttackResult): LocalText {
  if (!('why' in end)) return text;
  const place = end.kind === 'mistake' && end.part ? `${end.part}${end.line === null ? '' : `:${end.line}`}: ` : '';
  return { en: `${text.en}\n${place}${end.why.en}`, ru: `${text.ru}\n${place}${end.why.ru}` };
}

async function validateBreakChallenge(loaded: LoadedScenario, challenge: BreakChallenge, server: DatabaseServer) {
  const start = await runWithoutMoves(loaded, server);
  if (violatesGoal(start.run, challenge)) return [challengeTexts.startWins];
  let solved = start;
  for (const move of challenge.solution) solved = await withEdit(solved, moveToEdit(move), server);
  const isWhole = solved.edits.every(({ leftOut }) => leftOut === null);
  if (!isWhole || !scoreMoves(solved, challenge).isWon) return [challengeTexts.solutionLoses];
  const shorter = await winningMoves(start, challenge, challenge.solution.length - 1, server);
  const written = shorter?.map(
    ({ at, fault }) => `{ step: ${at.step}, operation: ${at.operation}, occurrence: ${at.nth}, fault: ${fault} }`,
  );
  return written ? [challengeTexts.shorter(written.join(', '))] : [];
}
