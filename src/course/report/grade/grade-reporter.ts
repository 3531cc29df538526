import { limits } from '../../../common/base/limits.ts';
import type { Language } from '../../../common/model/text.ts';
import { wrapDiffLine, wrapHanging, wrapParagraph } from '../../../common/text/layout.ts';
import { createPalette, type Palette } from '../../../common/text/paint.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { wordings } from '../../../simulator/messages/wordings.ts';
import type { TextOptions } from '../../../simulator/report/formatter.ts';
import { signs, statusColor } from '../../../simulator/report/reporters/default.ts';
import { type SuiteReporter, type SuiteSummary, worstStatus } from '../../../simulator/report/reporters/reporter.ts';
import { gradeMessages } from './grade-messages.ts';
import type { LessonResult } from './lesson-result.ts';
import { describeSearch } from './search-lines.ts';

interface Layout {
  readonly lang: Language;
  readonly paint: Palette;
  readonly columns: number;
}

/**
 * Prints a line for each lesson as soon as it ends. The details follow at the end, once for each cause. `testCases` names
 * the cases that are not lessons.
 */
export function gradeReporter(
  lang: Language,
  { columns, color }: Pick<TextOptions, 'columns' | 'color'>,
  testCases: readonly string[],
): SuiteReporter {
  const layout = { lang, paint: createPalette(color), columns: Math.max(limits.minimumColumns, columns) };
  return {
    begin: () => '',
    caseEnded: (result) => `${lessonLines(result, layout).join('\n')}\n`,
    end: (summary) => {
      const parts = [causeLines(summary, layout), remarkLines(summary, layout), totalLines(summary, testCases, layout)];
      return `${parts.flatMap((lines) => (lines.length > 0 ? ['', ...lines] : [])).join('\n')}\n`;
    },
  };
}

function lessonLines({ name, title, status, findings, searches = [] }: LessonResult, layout: Layout): string[] {
  const { lang, paint, columns } = layout;
  const statusLabel = status === 'invalid' ? gradeMessages[lang].notRun : wordings[lang].suite.status[status];
  const note = status === 'passed' || status === 'failed' ? title : statusLabel;
  const sign = signs[status === 'invalid' ? 'inconclusive' : status];
  const label = note === undefined || note === name ? name : `${name} · ${note}`;
  const line = `${sign} ${escapeControlChars(label)}`;
  return [
    ...wrapHanging(line, 0, columns).map(statusColor(status, paint)),
    ...searches.flatMap((search) =>
      wrapHanging(escapeControlChars(describeSearch(search, lang)), 4, columns).map(paint.quiet),
    ),
    ...findings.flatMap(({ code, text }) => (code === 'note' ? textLines(text, 4, layout).map(paint.warning) : [])),
  ];
}

/** In the JSON output, a detected bug has the code `mistake`. */
function isBugAdvice({ code }: LessonResult['findings'][number]): boolean {
  return code === 'mistake';
}

function causeLines({ results }: SuiteSummary, layout: Layout): string[] {
  const { suggestedFix, noVerdict, seenIn } = gradeMessages[layout.lang];
  const resultsByCause = new Map<string, LessonResult[]>();
  for (const result of results.filter(({ status }) => status !== 'passed')) {
    const { causeKey, text = '' } = result.findings[0] ?? {};
    const key = causeKey ?? text;
    resultsByCause.set(key, [...(resultsByCause.get(key) ?? []), result]);
  }
  if (resultsByCause.size === 0) return [];
  const reportedAdvice = new Set<string>();
  const lines = [...resultsByCause.values()].flatMap(([firstResult, ...others]) => {
    const [reason, ...rest] = firstResult?.findings ?? [];
    const advice = new Set(rest.filter(isBugAdvice).map(({ text }) => text));
    const newAdvice = [...advice].filter((text) => !reportedAdvice.has(text));
    for (const text of newAdvice) reportedAdvice.add(text);
    return [
      ...newAdvice.flatMap((text) => ['', ...textLines(text, 2, layout)]),
      '',
      ...textLines(seenIn(escapeControlChars(firstResult?.name ?? ''), others.length), 2, layout).map(
        layout.paint.quiet,
      ),
      ...textLines(reason?.brief ?? reason?.text ?? '', 4, layout),
    ];
  });
  return [layout.paint.heading(results.some(({ status }) => status === 'failed') ? suggestedFix : noVerdict), ...lines];
}

/**
 * Renders warnings about bugs that failed no lesson. They are omitted if any lesson failed, to keep the focus on the
 * failure.
 */
function remarkLines({ results }: SuiteSummary, layout: Layout): string[] {
  if (results.some(({ status }) => status === 'failed')) return [];
  const findings = results.flatMap((result) => result.findings).filter(isBugAdvice);
  const texts = findings
    .filter(({ text }, index) => findings.findIndex((finding) => finding.text === text) === index)
    .map(({ text, brief }) => (brief ? `${text}\n${brief}` : text));
  if (texts.length === 0) return [];
  const heading = layout.paint.heading(gradeMessages[layout.lang].warningsHeading);
  return [heading, ...texts.flatMap((text) => ['', ...textLines(text, 2, layout)])];
}

function totalLines(summary: SuiteSummary, testCases: readonly string[], { lang, paint, columns }: Layout): string[] {
  const { results, notRun, endedBy } = summary;
  const { totals, notTested } = gradeMessages[lang];
  const countPassed = ({ isTestCase }: { isTestCase: boolean }) => {
    const isSameKind = ({ file }: { file: string }) => testCases.includes(file) === isTestCase;
    const passed = results.filter((result) => isSameKind(result) && result.status === 'passed').length;
    return { passed, all: [...results, ...notRun].filter(isSameKind).length };
  };
  const schedules = results.reduce((sum, result: LessonResult) => sum + (result.schedules ?? 0), 0);
  const lessonCounts = countPassed({ isTestCase: false });
  const testCaseCounts = countPassed({ isTestCase: true });
  return [
    ...wrapParagraph(totals(lessonCounts, testCaseCounts, schedules), 0, columns).map(
      statusColor(worstStatus(results), paint),
    ),
    ...(endedBy
      ? wrapParagraph(wordings[lang].suite.notRun[endedBy](notRun.length), 0, columns).map(paint.warning)
      : []),
    ...(endedBy === 'no-start' || endedBy === 'not-written'
      ? []
      : wrapParagraph(notTested, 0, columns).map(paint.quiet)),
  ];
}

function textLines(text: string, indent: number, { paint, columns }: Layout): string[] {
  return text.split('\n').flatMap((line) => {
    // Never wrap a command, so that the user can copy it.
    if (line.startsWith('$ ')) return [paint.code(' '.repeat(indent) + line)];
    // Wrap long log lines at word boundaries.
    if (line.startsWith('  ') && indent + line.length > columns) return wrapHanging(line.trim(), indent + 2, columns);
    const isDiffLine = /^[-+ ] /.test(line);
    return isDiffLine ? wrapDiffLine(line, indent, columns) : wrapParagraph(line, indent, columns);
  });
}
