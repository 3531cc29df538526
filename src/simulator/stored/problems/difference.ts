import type { Expectation } from '../../trace/event.ts';
import { describeRebalance } from '../../trace/wait-event.ts';
import type { ShownCounts } from '../limits.ts';
import type { TraceWords } from '../words/trace-en.ts';
import { lineDifference } from './line-difference.ts';

/** Describes an unmet expectation: a sentence if each side has at most one line, otherwise a diff. */
export function differenceLines(expectation: Expectation, wording: TraceWords, shownCounts: ShownCounts): string[] {
  const { line } = expectation;
  const rebalancing = rebalancingText(expectation, wording);
  if (rebalancing !== null) return [wording.line(line, rebalancing)];
  const expected = expectation.expected.map(formatNulls);
  const found = expectation.found.map(formatNulls);
  if (expected.length <= 1 && found.length <= 1) {
    return [wording.line(line, unmetText(expectation, expected[0] ?? '-', found[0] ?? '-', wording))];
  }
  return [
    wording.unmetRows(line, subjectText(expectation.subject, wording)),
    ...lineDifference(expected, found, wording, shownCounts),
  ];
}

/** Describes an unmet expectation on one line. Long values are truncated. */
export function summarizeUnmet(expectation: Expectation, wording: TraceWords, { unmetChars }: ShownCounts): string {
  const shorten = (lines: readonly string[]) => joinAndTruncate(lines.map(formatNulls), unmetChars);
  return (
    rebalancingText(expectation, wording) ??
    unmetText(expectation, shorten(expectation.expected), shorten(expectation.found), wording)
  );
}

function unmetText(
  { subject, expected: [firstExpected] }: Expectation,
  expected: string,
  found: string,
  wording: TraceWords,
) {
  if (subject === 'error' && firstExpected === '-') return wording.unexpectedError(found);
  return wording.unmet(subjectText(subject, wording), expected, found);
}

/** Translates the subject of an expectation, which is always English in the trace. */
function subjectText(subject: string, { subjects }: TraceWords): string {
  const [, metric, group = '', partition = ''] = /^(offset|lag) of (.*) in (\S+)$/.exec(subject) ?? [];
  if (metric === 'offset' || metric === 'lag') return subjects[metric](group, partition);
  const [, database] = /^lsn of (.*)$/.exec(subject) ?? [];
  if (database !== undefined) return subjects.lsn(database);
  const [, key, owner = ''] = /^(paused|transactions) of (.*)$/s.exec(subject) ?? [];
  if (key !== undefined) return subjects.keyOf(key, owner);
  const [, fact, log = ''] =
    /^(last-stable-offset|high-watermark|leader|in-sync|log-end\.\d+) of (\S+)$/.exec(subject) ?? [];
  if (fact !== undefined) return subjects.keyOfPartition(fact, log);
  const [, membersGroup] = /^members of (.*)$/.exec(subject) ?? [];
  return membersGroup === undefined ? subject : subjects.members(membersGroup);
}

/** Expectations encode a missing value as JSON `null` and a missing event as `~`. Prints both as NULL. */
function formatNulls(line: string): string {
  if (line === '~') return 'NULL';
  const isJson = /^[[{]/.test(line);
  const stringOrNull = /("(?:[^"\\]|\\.)*")|\bnull\b/g;
  return isJson ? line.replace(stringOrNull, (_, quoted?: string) => quoted ?? 'NULL') : line;
}

function joinAndTruncate(lines: readonly string[], maxChars: number): string {
  const characters = Array.from(lines.join(', ') || '-');
  return characters.length <= maxChars ? characters.join('') : `${characters.slice(0, maxChars - 1).join('')}…`;
}

/** Explains an `assignment` that is unmet during a rebalance. Null for other expectations, and in stored output. */
export function rebalancingText(
  { rebalancing, remaining, expected, found, met }: Expectation,
  wording: TraceWords,
): string | null {
  if (met || rebalancing === undefined || !remaining || !wording.unmetInRebalance) return null;
  const owners = found.filter((member) => !member.endsWith(': -'));
  return wording.unmetInRebalance(
    describeRebalance(rebalancing, remaining),
    expected.join('; ') || '-',
    owners.join('; '),
  );
}
