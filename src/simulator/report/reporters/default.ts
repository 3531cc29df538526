import { limits } from '../../../common/base/limits.ts';
import type { CaseStatus } from '../../../common/model/case-status.ts';
import type { DiagnosticLayout } from '../../../common/text/diagnostic-layout.ts';
import { wrapDiffLine, wrapHanging, wrapParagraph } from '../../../common/text/layout.ts';
import { createPalette, type Palette } from '../../../common/text/paint.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Wording } from '../../messages/wordings.ts';
import { type Cause, groupByCause } from '../findings/causes.ts';
import type { TextOptions } from '../formatter.ts';
import { isHunkLabel } from '../snapshot-diff/snapshot-diff.ts';
import { listObsoleteNotes, type SuiteReporter, type SuiteSummary, statusCounts, worstStatus } from './reporter.ts';
import type { CaseResult, Finding } from './result.ts';

export const signs: Readonly<Record<CaseStatus, string>> = {
  passed: '✓',
  failed: '✗',
  inconclusive: '○',
  invalid: '✗',
  bug: '✗',
};

/** The human-readable report: a line per case, then the failures in detail, then totals. */
export function defaultReporter(
  wording: Wording,
  { columns: requestedColumns, color, wraps }: Pick<TextOptions, 'columns' | 'color'> & Pick<DiagnosticLayout, 'wraps'>,
): SuiteReporter {
  const paint = createPalette(color);
  const columns = Math.max(limits.minimumColumns, requestedColumns);
  // A pipe has no width limit, and a diff is easier to read unwrapped.
  const layout: Layout = { wording, paint, columns, differenceColumns: wraps ? columns : Infinity };
  return {
    begin: () => '',
    caseEnded: (result) => joinLines([caseLine(result, wording, paint), ...noteLines(result, layout)]),
    end: (summary) => joinLines(endLines(summary, layout)),
  };
}

function caseLine({ name, status, snapshot }: CaseResult, { suite }: Wording, paint: Palette): string {
  const snapshotNote = snapshot === 'written' || snapshot === 'updated' ? suite[snapshot] : '';
  const note = status === 'passed' ? snapshotNote : suite.status[status];
  const line = `${signs[status]} ${escapeControlChars(name)}`;
  return statusColor(status, paint)(line) + (note === '' ? '' : paint.quiet(` · ${note}`));
}

/** Renders the notes of a passed case. For other cases, the notes are printed with the failure. */
function noteLines({ status, file, findings }: CaseResult, layout: Layout): string[] {
  if (status !== 'passed') return [];
  return findings.flatMap(({ code, line, text }) => {
    if (code === 'mutant') return ['', ...messageLines(text, 4, layout)];
    const location = code === 'warning' && line !== null ? `${escapeControlChars(file)}:${line} ` : '';
    const lines = wrapParagraph(location + text, 4, layout.columns);
    return code === 'mutant-totals' ? ['', ...lines] : lines.map(layout.paint.warning);
  });
}

export function statusColor(status: CaseStatus, paint: Palette): (text: string) => string {
  const colors = {
    passed: paint.good,
    inconclusive: paint.warning,
    failed: paint.bad,
    invalid: paint.bad,
    bug: paint.bad,
  };
  return colors[status];
}

interface Layout {
  readonly wording: Wording;
  readonly paint: Palette;
  readonly columns: number;
  readonly differenceColumns: number;
}

function endLines(summary: SuiteSummary, layout: Layout): string[] {
  const { wording, paint, columns } = layout;
  const { suite } = wording;
  const { results, notRun, endedBy, pruned, pruneCommand } = summary;
  const obsolete = listObsoleteNotes(summary);
  const failures = results.filter(({ status }) => status !== 'passed');
  const counts = statusCounts(results);
  const writtenCount = results.filter(({ snapshot }) => snapshot === 'written').length;
  const updatedCount = results.filter(({ snapshot }) => snapshot === 'updated').length;
  const obsoleteLines = obsolete.map((name) => `  ${escapeControlChars(name)}`);
  const color = statusColor(worstStatus(results), paint);
  const failureSection = [
    '',
    paint.heading(suite.failures),
    ...failures.flatMap((result) => ['', ...failureLines(result, layout)]),
  ];
  const describeObsolete = pruned ? suite.pruned : suite.obsolete;
  const obsoleteSection = ['', ...wrapParagraph(describeObsolete(obsolete.length), 0, columns), ...obsoleteLines];
  return [
    ...(failures.length > 0 ? failureSection : []),
    ...(obsolete.length > 0 ? obsoleteSection : []),
    ...(pruneCommand && obsolete.length > 0 ? [paint.code(`$ ${pruneCommand}`)] : []),
    '',
    ...wrapParagraph(suite.totals(counts, notRun.length), 0, columns).map(color),
    ...(writtenCount + updatedCount > 0 ? [suite.snapshots(writtenCount, updatedCount)] : []),
    ...(endedBy ? wrapParagraph(suite.notRun[endedBy](notRun.length), 0, columns).map(paint.warning) : []),
  ];
}

function failureLines(result: CaseResult, layout: Layout): string[] {
  const { wording, paint, columns } = layout;
  const { name, file, status, findings, hint } = result;
  const heading = `${signs[status]} ${escapeControlChars(name)} · ${wording.suite.status[status]}`;
  return [
    ...wrapParagraph(heading, 0, columns).map(statusColor(status, paint)),
    ...groupByCause(findings).flatMap((cause) => causeLines(cause, file, layout)),
    ...(hint ? wrapParagraph(hint, 2, columns).map(paint.quiet) : []),
  ];
}

/** The location, the source line, the message and its consequences. */
function causeLines({ finding, consequences }: Cause<Finding>, file: string, layout: Layout): string[] {
  const { line, text, frame } = finding;
  const { wording, paint, columns } = layout;
  const location = line === null ? escapeControlChars(file) : `${escapeControlChars(file)}:${line}`;
  return [
    // Never wrap the location, so that it stays clickable in a terminal.
    `  ${location}`,
    ...frame.map((row) => paint.quiet(`  ${row}`.trimEnd())),
    ...messageLines(text, 4, layout),
    ...(consequences.length > 0 ? wrapParagraph(wording.suite.consequences, 4, columns).map(paint.quiet) : []),
    ...consequences.flatMap((consequence) => messageLines(consequence, 6, layout)),
  ];
}

const diffSign = /^[-+ ](?= )/;

function messageLines(text: string, indent: number, { paint, columns, differenceColumns }: Layout): string[] {
  const [first = '', ...rest] = text.split('\n');
  const paintBySign = { '-': paint.removed, '+': paint.added, ' ': paint.quiet };
  return [
    ...wrapHanging(first, indent, columns),
    ...rest.flatMap((line) => {
      // Never wrap a command, so that the user can copy it.
      if (line.startsWith('$ ')) return [paint.code(' '.repeat(indent) + escapeControlChars(line))];
      if (isHunkLabel(line)) return wrapHanging(line, indent, differenceColumns).map(paint.heading);
      const [sign = ''] = diffSign.exec(line) ?? [];
      const lines = wrapDiffLine(line, indent, sign === '' ? columns : differenceColumns).map((part) => part.trimEnd());
      return sign === '' ? lines : lines.map(paintBySign[sign as keyof typeof paintBySign]);
    }),
  ];
}

function joinLines(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
