import { limits } from '../../base/limits.js';
import type { Language } from '../../model/text.js';
import { colourOf, signs } from '../reporters/default.js';
import { type SuiteReporter, type SuiteSummary, statusCounts, worstStatus } from '../reporters/reporter.js';
import type { TextOptions } from '../story/formatter.js';
import { differenceLine, hanging, paragraph } from '../text/layout.js';
import { type Paint, paintFor } from '../text/paint.js';
import { wordings } from '../wording/wordings.js';
import { gradeWords } from './grade-words.js';
import type { LessonResult } from './lesson-result.js';

interface Layout {
  readonly lang: Language;
  readonly paint: Paint;
  readonly columns: number;
}

/** Prints each lesson with its reason as soon as it ends, then each mistake once. */
export function gradeReporter(
  lang: Language,
  { columns, color }: Pick<TextOptions, 'columns' | 'color'>,
): SuiteReporter {
  const layout = { lang, paint: paintFor(color), columns: Math.max(limits.minimumColumns, columns) };
  return {
    begin: () => '',
    caseEnded: (result) => `${lessonLines(result, layout).join('\n')}\n`,
    end: (summary) => `${[...adviceLines(summary, layout), '', ...totalLines(summary, layout)].join('\n')}\n`,
  };
}

function lessonLines({ name, title, status, findings }: LessonResult, layout: Layout): string[] {
  const { lang, paint, columns } = layout;
  const note = status === 'passed' || status === 'failed' ? title : wordings[lang].suite.status[status];
  return [
    ...hanging(`${signs[status]} ${name} · ${note}`, 0, columns).map(colourOf(status, paint)),
    ...findings.flatMap(({ code, text }) => (code === 'mistake' ? [] : textLines(text, 4, layout))),
  ];
}

function adviceLines({ results }: SuiteSummary, layout: Layout): string[] {
  const { toChange, remarks } = gradeWords[layout.lang];
  const failed = results.filter(({ status }) => status === 'failed');
  const findings = (failed.length > 0 ? failed : results).flatMap((result) => result.findings);
  const texts = [...new Set(findings.filter(({ code }) => code === 'mistake').map(({ text }) => text))];
  if (texts.length === 0) return [];
  const heading = layout.paint.heading(failed.length > 0 ? toChange : remarks);
  return ['', heading, ...texts.flatMap((text) => ['', ...textLines(text, 2, layout)])];
}

function totalLines({ results, notRun, endedBy }: SuiteSummary, { lang, paint, columns }: Layout): string[] {
  const schedules = results.reduce((sum, result: LessonResult) => sum + (result.schedules ?? 0), 0);
  const totals = gradeWords[lang].totals(statusCounts(results).passed, results.length + notRun.length, schedules);
  return [
    ...paragraph(totals, 0, columns).map(colourOf(worstStatus(results), paint)),
    ...(endedBy ? paragraph(wordings[lang].suite.notRun[endedBy](notRun.length), 0, columns).map(paint.warning) : []),
  ];
}

function textLines(text: string, indent: number, { paint, columns }: Layout): string[] {
  return text.split('\n').flatMap((line) => {
    // Never wrap a command, so that the user can copy it.
    if (line.startsWith('$ ')) return [paint.code(' '.repeat(indent) + line)];
    return (/^[-+ ] /.test(line) ? differenceLine : paragraph)(line, indent, columns);
  });
}
