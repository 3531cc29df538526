// Describes the searches that `check` runs on a fix challenge.

import { limits } from '../../../common/base/limits.ts';
import { faultTexts } from '../../../common/model/fault-descriptions.ts';
import type { Language } from '../../../common/model/text.ts';
import { excerpt } from '../../../common/text/excerpt.ts';
import { wordings } from '../../../simulator/messages/wordings.ts';
import { renderList } from '../../../simulator/report/findings/external-handler.ts';
import { sqlText } from '../../../simulator/report/narration/sql.ts';
import type { SearchResult } from '../../../simulator/report/reporters/search-result.ts';
import { eventsOf } from '../../../simulator/trace/steps.ts';
import type { ChallengeSearches, Failure } from '../../check/grade.ts';
import { gradeMessages } from './grade-messages.ts';

const maxScheduleLines = 24;

/** For example, `reordered, cache ×2, no faults`. */
export function nameSearch({ kind, branch, instances, maxFaults }: SearchResult, lang: Language): string {
  if (kind !== 'race' && kind !== 'faults') return kind;
  const counts = Object.entries(instances).map(([process, count]) => `${process} ×${count}`);
  return [...(branch === null ? [] : [branch]), ...counts, gradeMessages[lang].searches.faults(maxFaults)].join(', ');
}

export function describeSearch(search: SearchResult, lang: Language): string {
  return `${nameSearch(search, lang)}: ${gradeMessages[lang].searches.status[search.status](search.schedules)}`;
}

/** Says what the searches left out, and why. */
export function searchNotes(challenge: ChallengeSearches, failure: Failure | null, lang: Language): string[] {
  const { searches, unsolvable, fixedSchemas, skipsInnerRaces } = challenge;
  const texts = gradeMessages[lang].searches;
  if (unsolvable) return [texts.unsolvable[unsolvable.reason](unsolvable.processes.join(', '))];
  if (failure) {
    const mayNeedSchema = failure.kind === 'violation' && fixedSchemas.length > 0;
    return mayNeedSchema ? [texts.starterSchema(fixedSchemas.join(', '))] : [];
  }
  const notes: string[] = [];
  if (searches.some(({ status }) => status === 'out-of-budget')) notes.push(texts.raiseBudget);
  if (searches.some(({ status }) => status === 'not-run')) notes.push(texts.conditions);
  if (skipsInnerRaces) notes.push(texts.innerRaces);
  return notes;
}

/** Lists the statements and faults of a schedule that a search found. The user has no file to read it in. */
export function scheduleLines({ run, token }: Failure, lang: Language): string[] {
  if (token === undefined) return [];
  const texts = gradeMessages[lang].searches;
  const lines = eventsOf(run.trace, 'operation').flatMap(({ actor, name, sql, fault, arrived, blockedBy }) => {
    const statement = sql && excerpt(sqlText(sql), limits.report.valueChars, wordings[lang]);
    return [
      ...(statement ? [`${actor}: ${statement}${blockedBy ? ` (${texts.waits})` : ''}`] : []),
      ...(fault && !arrived ? [`✗ ${faultTexts[fault.kind].sentence(actor, name)[lang]}`] : []),
    ];
  });
  const shownLines = lines.length > maxScheduleLines ? [...lines.slice(0, maxScheduleLines), '…'] : lines;
  return renderList(texts.schedule, shownLines);
}
