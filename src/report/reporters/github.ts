import { visibleLines } from '../text/visible.js';
import type { Wording } from '../wording/wordings.js';
import type { SuiteReporter } from './reporter.js';

/**
 * GitHub Actions annotations: workflow commands that mark the failing line of the scenario
 * (https://docs.github.com/actions/reference/workflow-commands-for-github-actions).
 */
export function githubReporter({ suite }: Wording): SuiteReporter {
  return {
    begin: () => '',
    caseEnded: ({ name, file, status, findings }) =>
      status === 'passed'
        ? ''
        : findings
            .map(({ line, text }) => {
              const title = `${name}: ${suite.status[status]}`;
              return formatCommand('error', { file, line: line === null ? null : String(line), title }, text);
            })
            .join(''),
    end: ({ obsolete, pruned, endedBy, notRun }) => {
      const warnings = pruned ? [] : obsolete.map((file) => formatCommand('warning', { file }, suite.isObsolete));
      return [
        ...warnings,
        ...(endedBy ? [formatCommand('warning', {}, suite.notRun[endedBy](notRun.length))] : []),
      ].join('');
    },
  };
}

function formatCommand(
  kind: 'error' | 'warning',
  properties: Readonly<Record<string, string | null>>,
  text: string,
): string {
  const parts = Object.entries(properties).flatMap(([name, value]) =>
    value === null ? [] : [`${name}=${escapeData(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`],
  );
  return `::${kind}${parts.length > 0 ? ` ${parts.join(',')}` : ''}::${escapeData(text)}\n`;
}

function escapeData(text: string): string {
  return visibleLines(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}
