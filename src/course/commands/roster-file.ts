import { readFileSync, statSync } from 'node:fs';
import { decodeText } from '../../common/base/encoding.ts';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { mayBeFormula } from '../../common/text/csv.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { GradeSummary } from '../gradebook/grade-summary.ts';
import { parseRoster, type Roster, type RosterStudent } from '../gradebook/roster.ts';
import { courseLimits } from '../limits.ts';
import { courseMessages } from '../messages/course-messages.ts';

/** @throws UsageError */
export function readRoster(path: string): Roster {
  const texts = courseMessages().results.roster;
  const invalid = (reason: string) => new UsageError(texts.invalid(escapeControlChars(path), reason));
  let bytes: Buffer | null;
  try {
    const stats = statSync(path);
    bytes = stats.isFile() && stats.size <= courseLimits.reportBytes ? readFileSync(path) : null;
  } catch (error) {
    throw invalid(fileErrorText(error));
  }
  const text = bytes && decodeText(bytes);
  if (text === null) throw invalid(bytes === null || bytes.includes(0) ? texts.notCsv : texts.notUtf8);
  const roster = parseRoster(text);
  if ('problem' in roster) throw invalid('row' in roster ? texts[roster.problem](roster.row) : texts[roster.problem]);
  return roster;
}

export function collectRosterWarnings({ idHeadings, rows, unlisted, unlistedFolders }: GradeSummary): string[] {
  const { roster: texts, severalFiles } = courseMessages().results;
  const describe = ({ name, ids }: RosterStudent) => [name, ...ids.filter(Boolean)].join(', ');
  const warnings = unlisted.map(({ file, assignment, candidates }) =>
    candidates.length === 0
      ? texts.unlisted(file, assignment)
      : texts.uncertain(file, assignment, candidates.map(describe)),
  );
  warnings.push(...unlistedFolders.map(texts.unlistedFolder));
  for (const { name, grades } of rows)
    for (const { assignment, file, otherFiles } of grades)
      if (otherFiles.length > 0) warnings.push(severalFiles(name, assignment, file, otherFiles.join(', ')));
  if (idHeadings.length === 0) warnings.push(texts.noIds);
  for (const [column, heading] of idHeadings.entries()) {
    const distinctIds = new Set(rows.flatMap(({ ids }) => ids[column] || []));
    if (distinctIds.size < rows.length) warnings.push(texts.unusableIds(heading));
    else if ([...distinctIds].some(mayBeFormula)) warnings.push(texts.formulaIds(heading));
  }
  const absentNames = rows.filter(({ hasFiles, isInDoubt }) => !hasFiles && !isInDoubt).map(({ name }) => name);
  if (absentNames.length > 0) warnings.push(texts.nothingFrom(absentNames.join('; ')));
  return warnings.map(escapeControlChars);
}
