// Finds the faulty line of a losing solution by experiment: if an edit of one line wins, that line is the culprit. If none
// does, it looks for something that the author's solution does and this one lacks.

import { platform } from '#platform';
import { limits } from '../../../common/base/limits.ts';
import { CachingServerPool } from '../../../explore/reply-cache/caching-server-pool.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import type { Scenario } from '../../../simulator/scenario/scenario.ts';
import {
  type Culprit,
  isGap,
  type LossAdvice,
  listCulpritLines,
  type PartLine,
} from '../../messages/challenge-culprit.ts';
import type { PartTexts } from '../edited-challenge.ts';
import { gradeCode } from '../grade-code.ts';
import type { GradingOptions } from '../grading-record.ts';
import { normalizeTypography } from '../typography.ts';
import { type Candidate, listCandidates } from './candidates.ts';
import { linkToExplanation } from './link.ts';
import { findMissingPiece } from './missing-piece.ts';
import { BranchScreen, FailingSchedule, type Loss, listDeadStatements, runBranches } from './screening.ts';
import { toKey } from './words.ts';

interface SearchOptions extends Pick<GradingOptions, 'signal' | 'openServer'> {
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

/** Null if `signal` stops the search, or if it does not apply. Only counts bound the work, never a clock. */
export async function findAdvice(
  loaded: LoadedScenario,
  texts: PartTexts,
  loss: Loss,
  server: DatabaseServer,
  options: SearchOptions = {},
): Promise<LossAdvice | null> {
  if (!canFindCulprit(loaded.scenario, texts)) return null;
  const schedule = new FailingSchedule(loaded, loss);
  const servers = new CachingServerPool(server);
  const winner = await findWinningEdit(schedule, texts, servers, options);
  if (options.signal?.aborted) return null;
  // Such code survives the faults, so another design in the author's solution explains nothing.
  if (!winner && loss.isGenerated) return { kind: 'no-line', missing: null };
  if (!winner) return { kind: 'no-line', missing: await findMissingPiece(schedule, texts, servers) };
  const culprit = winner.toCulprit();
  const edited = { ...texts, [winner.part.id]: winner.text };
  const link = isNamed(culprit, loss) ? null : await linkToExplanation(culprit, schedule, texts, edited, servers);
  return { kind: 'culprit', culprit, link };
}

/** A missing line is not among those that an explanation names. */
function isNamed(culprit: Culprit, { lines }: Loss): boolean {
  const isInExplanation = ({ part, line }: PartLine) =>
    lines.some((named) => named.part === part && named.line === line);
  return !isGap(culprit) && listCulpritLines(culprit).some(isInExplanation);
}

/** Each round has its own budget, so none of them can crowd out another. */
async function findWinningEdit(
  schedule: FailingSchedule,
  texts: PartTexts,
  servers: CachingServerPool,
  options: SearchOptions,
): Promise<Candidate | null> {
  const { loaded, loss } = schedule;
  const schedules = [schedule];
  const branches = new BranchScreen(loaded, listDeadStatements(await runBranches(loaded, texts, servers)));
  const isRejected = async (edited: PartTexts) => {
    for (const failing of schedules)
      if (options.signal?.aborted || (await failing.rejects(edited, servers))) return true;
    return branches.rejects(edited, servers);
  };
  const rounds = [
    { ...limits.culprit.namedLines, isWanted: (candidate: Candidate) => isNamed(candidate.toCulprit(), loss) },
    { ...limits.culprit.anyLine, isWanted: ({ kind }: Candidate) => kind !== 'key' },
    { ...limits.culprit.keys, isWanted: ({ kind }: Candidate) => kind === 'key' },
  ];
  const triedTexts = new Set<string>();
  const onProgress = () => options.onProgress?.(triedTexts.size);
  for (const { tried, graded, isWanted } of rounds) {
    const lastCount = triedTexts.size + tried;
    let gradedCount = 0;
    for (const candidate of listCandidates(loaded.scenario, texts, isWanted)) {
      await platform.host.nextTurn();
      if (triedTexts.size === lastCount || gradedCount === graded || options.signal?.aborted) break;
      const key = `${candidate.part.id} ${toKey(candidate.text)}`;
      if (triedTexts.has(key)) continue;
      triedTexts.add(key);
      onProgress();
      const edited = { ...texts, [candidate.part.id]: candidate.text };
      if (await isRejected(edited)) continue;
      gradedCount++;
      servers.release();
      const result = await gradeCode(loaded, edited, servers.server, {
        ...options,
        onProgress,
        openServer: openLate(options),
      });
      if (result.kind === 'won') return candidate;
      if (result.kind === 'lost') schedules.push(new FailingSchedule(loaded, result));
    }
  }
  return null;
}

function openLate({ openServer }: SearchOptions): SearchOptions['openServer'] {
  let offerCount = 0;
  return (serverCount) => (++offerCount > limits.culprit.declinedServers ? (openServer?.(serverCount) ?? null) : null);
}
