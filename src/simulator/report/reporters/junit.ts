import { escapeXml } from '../../../common/text/xml.ts';
import type { Wording } from '../../messages/wordings.ts';
import { isAdvisory, type SuiteReporter, type SuiteSummary, statusCounts, totalDurationMs } from './reporter.ts';
import type { CaseResult } from './result.ts';

/**
 * Prints JUnit XML in the Ant format that CI servers read, with one suite per file. A failed case is a `failure`; a
 * case without a verdict (inconclusive, invalid or an internal error) is an `error`.
 */
export function junitReporter({ suite }: Wording): SuiteReporter {
  return {
    begin: () => '',
    caseEnded: () => '',
    end: (summary) => {
      const files = new Set(
        [...summary.results, ...(summary.skipped ?? []), ...summary.notRun].map(({ file }) => file),
      );
      return [
        '<?xml version="1.0" encoding="UTF-8"?>',
        element(
          'testsuites',
          { name: 'inbox-sim', ...countAttributes(summary) },
          [...files].map((file) => renderSuite(file, summary, suite.status)),
        ),
        '',
      ].join('\n');
    },
  };
}

type StatusLabels = Wording['suite']['status'];

function renderSuite(file: string, summary: SuiteSummary, words: StatusLabels): string {
  const results = summary.results.filter((result) => result.file === file);
  const notRun = summary.notRun.filter((notRun) => notRun.file === file);
  const skipped = summary.skipped?.filter((skipped) => skipped.file === file) ?? [];
  return element('testsuite', { name: file, ...countAttributes({ results, notRun, skipped }) }, [
    ...results.map((result) => renderCase(result, words)),
    ...skipped.map(({ name, text }) =>
      element('testcase', { name, classname: file, file, time: formatSeconds(0) }, [
        `<skipped${attributesText({ message: text.split('\n')[0] ?? '' })}>${escapeXml(text)}</skipped>`,
      ]),
    ),
    ...notRun.map(({ name }) =>
      element('testcase', { name, classname: file, file, time: formatSeconds(0) }, [element('skipped', {})]),
    ),
  ]);
}

function countAttributes({
  results,
  notRun,
  skipped = [],
}: Pick<SuiteSummary, 'results' | 'notRun' | 'skipped'>): Record<string, string> {
  const { failed, inconclusive, invalid, bug } = statusCounts(results);
  return {
    tests: String(results.length + skipped.length + notRun.length),
    failures: String(failed),
    errors: String(inconclusive + invalid + bug),
    skipped: String(skipped.length + notRun.length),
    time: formatSeconds(totalDurationMs(results)),
  };
}

function formatSeconds(milliseconds: number): string {
  return (milliseconds / 1000).toFixed(3);
}

function renderCase({ name, file, status, durationMs = 0, findings }: CaseResult, words: StatusLabels): string {
  const attributes = { name, classname: file, file, time: formatSeconds(durationMs) };
  if (status === 'passed') {
    const output = findings
      .filter(isAdvisory)
      .map(({ text }) => text)
      .join('\n\n');
    return element('testcase', attributes, output ? [`<system-out>${escapeXml(output)}</system-out>`] : []);
  }
  const kind = status === 'failed' ? 'failure' : 'error';
  const lines = findings.flatMap(({ line, text, frame }) => [
    line === null ? file : `${file}:${line}`,
    ...frame,
    ...text.split('\n'),
    '',
  ]);
  const [firstFinding] = findings;
  const line = firstFinding?.line == null ? {} : { line: String(firstFinding.line) };
  const message = firstFinding?.text.split('\n')[0] ?? words[status];
  return element('testcase', { ...attributes, ...line }, [
    `<${kind}${attributesText({ type: status, message })}>${escapeXml(lines.join('\n').trimEnd())}</${kind}>`,
  ]);
}

function element(name: string, attributes: Readonly<Record<string, string>>, children: readonly string[] = []): string {
  const head = `<${name}${attributesText(attributes)}`;
  if (children.length === 0) return `${head}/>`;
  return `${head}>\n${children.join('\n')}\n</${name}>`;
}

function attributesText(attributes: Readonly<Record<string, string>>): string {
  return Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${escapeXml(value)}"`)
    .join('');
}
