// Chooses the schedules that the reader can step through.

import { packJson } from '../../../common/html/packed-json.ts';
import type { Picture } from '../../../simulator/picture/picture.ts';
import type { FoundBug } from '../../verdict/bugs.ts';
import { scheduleSeverity } from '../../verdict/severity.ts';
import { schedulePicture } from '../page.ts';
import type { ReportedVerification } from '../verdict.ts';
import type { ReportSubject } from '../view.ts';

/**
 * The size limit for embedded timelines, in characters of packed JSON. Each bug's representative timeline is always
 * included.
 */
export const maxTimelinesSize = 2_000_000;

export interface EmbeddedTimelines {
  /** The pictures, by schedule id. */
  readonly pictures: ReadonlyMap<string, Picture>;
  /** How many timelines did not fit into the file. */
  readonly omitted: number;
}

export function selectTimelines(
  { baselineSummary, results }: ReportedVerification,
  bugs: readonly FoundBug[],
  subject: ReportSubject,
): EmbeddedTimelines {
  const pictures = new Map<string, Picture>();
  if (!baselineSummary) return { pictures, omitted: 0 };
  const representatives = bugs.map((bug) => bug.representative);
  const notPassed = results.filter((result) => scheduleSeverity(result) !== 'passed');
  const byPriority = new Set([...representatives, ...bugs.flatMap(({ reproductions }) => reproductions), ...notPassed]);
  const candidates = [...byPriority].filter(({ start, timeline }) => start !== null && timeline.length > 0);
  let size = 0;
  for (const result of candidates) {
    const picture = schedulePicture(result, baselineSummary, subject);
    size += JSON.stringify(packJson(picture)).length;
    if (size > maxTimelinesSize && !representatives.includes(result)) break;
    pictures.set(result.schedule.id, picture);
  }
  return { pictures, omitted: candidates.length - pictures.size };
}
