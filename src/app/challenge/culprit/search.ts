// Finds the faulty line of a losing solution by experiment: if an edit of one line wins, that line is the culprit.

import { platform } from '#platform';
import { limits } from '../../../common/base/limits.js';
import type { Culprit } from '../../../output/wording/challenge-culprit.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { LoadedScenario } from '../../load.js';
import { attack } from '../attack.js';
import type { AttackOptions } from '../attack-record.js';
import type { PartTexts } from '../edited-challenge.js';
import { normalizeTypography } from '../typography.js';
import { listCandidates } from './candidates.js';
import { FailingSchedule, failsBranch, type Loss } from './screening.js';
import { toKey } from './words.js';

interface SearchOptions extends Pick<AttackOptions, 'signal' | 'openServer'> {
  /** Called often, with the number of the candidate that is being tried. */
  onProgress?(candidateCount: number): void;
}

/** The search needs the author's solution and inline code. Finding the bug of the starter code is the student's task. */
export function canFindCulprit({ challenge, processes }: Scenario, texts: PartTexts): boolean {
  if (!challenge || challenge.isWithheld || processes.some(({ module }) => module)) return false;
  const normalize = (text: string) => toKey(normalizeTypography(text));
  return challenge.parts.some(
    ({ id, start, solution }) => solution !== null && normalize(texts[id] ?? start) !== normalize(start),
  );
}

/** Returns null if no candidate wins, or if `signal` stops the search. Only counts bound the work, never a clock. */
export async function findCulprit(
  loaded: LoadedScenario,
  texts: PartTexts,
  loss: Loss,
  server: DatabaseServer,
  options: SearchOptions = {},
): Promise<Culprit | null> {
  if (!canFindCulprit(loaded.scenario, texts)) return null;
  const schedules = [new FailingSchedule(loaded, loss)];
  const isRejected = async (edited: PartTexts) => {
    for (const schedule of schedules)
      if (options.signal?.aborted || (await schedule.rejects(edited, server))) return true;
    return failsBranch(loaded, edited, server);
  };
  let candidateCount = 0;
  let gradedCount = 0;
  const onProgress = () => options.onProgress?.(candidateCount);
  for (const candidate of listCandidates(loaded.scenario, texts)) {
    await platform.host.nextTurn();
    const isSpent = candidateCount === limits.culprit.candidates || gradedCount === limits.culprit.gradedCandidates;
    if (isSpent || options.signal?.aborted) break;
    candidateCount++;
    onProgress();
    const edited = { ...texts, [candidate.part.id]: candidate.text };
    if (await isRejected(edited)) continue;
    gradedCount++;
    const result = await attack(loaded, edited, server, { ...options, onProgress });
    if (result.kind === 'won') return candidate.toCulprit();
    if (result.kind === 'lost') schedules.push(new FailingSchedule(loaded, result));
  }
  return null;
}
