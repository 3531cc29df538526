import type { Language } from '../../../common/model/text.ts';
import { type Cell, renderCsv, type Separator } from '../../../common/text/csv.ts';
import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import { padEnd, truncateToWidth, widthOf } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { block, type Formatter } from '../../../simulator/report/formatter.ts';
import { describeSolutionError, solutionMessages } from '../../challenge/solution-texts.ts';
import type { GradeRecord } from './grade.ts';
import type { ReportHeader } from './report-header.ts';

const RESULTS = ['won', 'lost', 'error', 'undecided'] as const;

const marks = {
  won: { sign: '✓', color: 'good' },
  lost: { sign: '✗', color: 'bad' },
  error: { sign: '✗', color: 'bad' },
  undecided: { sign: '○', color: 'warning' },
} as const;

/** With fewer free columns, the message is omitted instead of truncated. */
const minMessageColumns = 10;

export interface ClassReport {
  readonly challenges: readonly {
    readonly header: ReportHeader;
    /** The challenge's id or path, as `run` takes it. */
    readonly target: string;
    readonly records: readonly GradeRecord[];
  }[];
  /** Present if a whole course is graded. `unassigned` are the solutions whose challenge is unknown. */
  readonly course?: { readonly id: string; readonly unassigned: readonly GradeRecord[] };
}

export function listRecords({ challenges, course }: ClassReport): GradeRecord[] {
  return [...challenges.flatMap(({ records }) => records), ...(course?.unassigned ?? [])];
}

interface LineLayout {
  readonly format: Formatter;
  /** Whether to cut the message at the width of the terminal. A path is never cut. */
  readonly isTruncated: boolean;
}

export function renderGradeLine(record: GradeRecord, { format, isTruncated }: LineLayout): string {
  const { language, paint, columns } = format;
  const names = solutionMessages.results[language];
  const { sign, color } = marks[record.result];
  const nameWidth = Math.max(...Object.values(names).map(widthOf));
  const label = `${sign} ${padEnd(names[record.result], nameWidth)}`;
  const path = escapeControlChars(record.solution);
  const text = withHint(record.result === 'won' ? record.warning : summarize(record, language), record, language);
  const message = ` · ${escapeControlChars(format.truncate(toOneLine(text)))}`;
  const freeColumns = isTruncated ? columns - widthOf(`${label}  ${path}`) : Infinity;
  const shownMessage =
    text === '' || freeColumns < minMessageColumns ? '' : paint.quiet(truncateToWidth(message, freeColumns));
  return `${paint[color](label)}  ${path}${shownMessage}\n`;
}

/** `reportCommand` prints the full report of one file. */
export function renderClassTotals(
  records: readonly GradeRecord[],
  format: Formatter,
  reportCommand: string | null,
): string {
  const { language, paint } = format;
  const totals = countResults(records);
  const names = solutionMessages.results[language];
  const counts = RESULTS.filter((result) => totals[result] > 0).map((result) => `${names[result]}: ${totals[result]}`);
  const lines = format.item(solutionMessages.totals(records.length, counts.join(', '))[language], 0);
  if (reportCommand !== null)
    lines.push(solutionMessages.toSeeReport[language], paint.code(`$ ${escapeControlChars(reportCommand)}`));
  return block(lines);
}

/** A course's report has a class report for each challenge. */
export function renderClassJson(report: ClassReport): string {
  const { course } = report;
  const challenges = report.challenges.map(({ header, records }) => ({
    format: 'inbox-sim/solutions',
    ...header,
    totals: countResults(records),
    solutions: records,
  }));
  if (!course) return `${toEscapedJson(challenges[0], 2)}\n`;
  const totals = countResults(listRecords(report));
  const document = { format: 'inbox-sim/grades', version: 1, course: course.id, totals, challenges };
  return `${toEscapedJson({ ...document, unassigned: course.unassigned }, 2)}\n`;
}

/** A course's report starts each row with the challenge. */
export function renderClassCsv({ challenges, course }: ClassReport, lang: Language, separator: Separator): string {
  const toRow = (record: GradeRecord, challenge: string | null): Cell[] => [
    ...(course ? [challenge] : []),
    record.solution,
    solutionMessages.results[lang][record.result],
    record.result === 'undecided' ? null : Number(record.result === 'won'),
    toOneLine(summarize(record, lang)),
    toOneLine(withHint(record.reason ?? record.warning, record, lang)) || null,
  ];
  const heading = [...(course ? [solutionMessages.challengeColumn[lang]] : []), ...solutionMessages.columns[lang]];
  const rows = challenges.flatMap(({ header, records }) => records.map((record) => toRow(record, header.challenge)));
  const unassignedRows = course?.unassigned.map((record) => toRow(record, null)) ?? [];
  return renderCsv([heading, ...rows, ...unassignedRows], separator);
}

function countResults(records: readonly GradeRecord[]): Record<GradeRecord['result'], number> {
  const totals = { won: 0, lost: 0, error: 0, undecided: 0 };
  for (const { result } of records) totals[result]++;
  return totals;
}

/** The message, or the first error of a solution that cannot run. */
function summarize({ message, errors = [] }: GradeRecord, lang: Language): string {
  const [error] = errors;
  return error ? describeSolutionError(error, lang) : message;
}

function withHint(text: string | null | undefined, { hints: [hint] = [] }: GradeRecord, lang: Language): string {
  return [text, hint && describeSolutionError(hint, lang)].filter(Boolean).join(' · ');
}

function toOneLine(text: string): string {
  return text.trim().replace(/\s+/g, ' ');
}
