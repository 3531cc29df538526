// A student cannot change the other processes of a challenge. If a solution makes their SQL invalid, that is a loss, and
// it is explained by what the solution did.

import { assertDefined } from '../../common/base/assert.ts';
import { type LossFeedback, listLineNumbers } from '../../explore/cause/loss.ts';
import { CachingServerPool } from '../../explore/reply-cache/caching-server-pool.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import { loadFile } from '../../simulator/load/load.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { type HiddenError, isHiddenCode, listInvalidStatements } from './code-errors.ts';
import { FailingSchedule, type Loss } from './culprit/screening.ts';
import type { EditedChallenge } from './edited-challenge.ts';
import { findIncompleteRecord } from './missing-value.ts';
import { challengeTexts, joinSentences } from './texts.ts';

/** Replaces the headline and the cause in `feedback`. An author's sentence would blame another failure. */
export function explainHiddenError(
  { operation, process, message }: HiddenError,
  { trace }: Run,
  scenario: Scenario,
  feedback: LossFeedback,
): LossFeedback {
  const what = challengeTexts.hiddenFails(process);
  const record = findIncompleteRecord(operation, trace, scenario);
  if (!record) {
    const why = joinSentences(challengeTexts.hiddenRejected(process), challengeTexts.postgres(message));
    return { ...feedback, what, why, lines: [] };
  }
  const { field, value, sender, send, query } = record;
  const isOwnSend = !isHiddenCode(sender, scenario);
  const ownLines = isOwnSend ? [query ?? [], send].flat() : [];
  const why = joinSentences(
    challengeTexts.sentWithout(sender, field, value),
    ...(isOwnSend && query ? [challengeTexts.sentColumns(send.instruction.line, query.instruction.line)] : []),
    challengeTexts.needsField(process),
  );
  const lines = ownLines.flatMap(({ instruction }) => listLineNumbers(instruction));
  return { ...feedback, what, why, lines: lines.map((line) => ({ part: `code:${sender}`, line })) };
}

/** Whether hidden code has invalid SQL in the same run with the author's solution. The student is then not to blame. */
export async function isAuthorsError(loss: Loss, { file }: EditedChallenge, server: DatabaseServer): Promise<boolean> {
  const loaded = loadFile(file, 'en');
  const { parts, isWithheld } = assertDefined(loaded.scenario.challenge, 'challenge');
  if (isWithheld) return false;
  const texts = Object.fromEntries(parts.map(({ id, start, solution }) => [id, solution ?? start]));
  const repeated = await new FailingSchedule(loaded, loss).repeat(texts, new CachingServerPool(server));
  const invalid = repeated ? listInvalidStatements(repeated.run, repeated.scenario) : [];
  return invalid.some(({ actor }) => isHiddenCode(actor, loaded.scenario));
}
