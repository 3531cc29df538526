import { toEscapedJson } from '../../../common/text/escaped-json.ts';
import type { Wording } from '../../messages/wordings.ts';
import { isAdvisory, listObsoleteNotes, type SuiteReporter } from './reporter.ts';

/** TAP version 14 (https://testanything.org/tap-version-14-specification.html), with findings in YAML blocks. */
export function tapReporter({ suite }: Wording): SuiteReporter {
  let caseNumber = 0;
  return {
    begin: (planned) => `TAP version 14\n1..${planned}\n`,
    caseEnded: ({ name, file, status, findings }) => {
      caseNumber++;
      if (status === 'passed') {
        const comments = findings.filter(isAdvisory).map(({ text }) => `${text.replace(/^/gm, '# ')}\n`);
        return `ok ${caseNumber} - ${escapeName(name)}\n${comments.join('')}`;
      }
      const details = findings.map(({ code, line, text }) => ({ code, line, text }));
      // JSON is valid YAML, and its escaping keeps a value from ending the block.
      return [
        `not ok ${caseNumber} - ${escapeName(name)}`,
        '  ---',
        `  message: ${toEscapedJson(suite.status[status])}`,
        `  severity: ${status === 'inconclusive' ? 'todo' : 'fail'}`,
        `  at: ${toEscapedJson({ file, line: findings[0]?.line ?? null })}`,
        `  findings: ${toEscapedJson(details)}`,
        '  ...',
        '',
      ].join('\n');
    },
    end: (summary) => {
      const { endedBy, notRun, skipped = [] } = summary;
      const lines = [
        ...skipped.map(
          ({ name, code }, index) => `ok ${caseNumber + index + 1} - ${escapeName(name)} # SKIP ${code}\n`,
        ),
        ...listObsoleteNotes(summary).map((name) => `# ${escapeName(name)}: ${suite.isObsolete}\n`),
      ].join('');
      return endedBy ? `${lines}Bail out! ${suite.notRun[endedBy](notRun.length)}\n` : lines;
    },
  };
}

/** Escapes a test name for TAP, where `#` starts a directive and a backslash starts an escape. */
function escapeName(name: string): string {
  const withoutQuotes = toEscapedJson(name).slice(1, -1);
  return withoutQuotes.replaceAll('\\"', '"').replaceAll('#', '\\#');
}
