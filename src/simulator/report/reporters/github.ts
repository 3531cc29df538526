import { escapeMultiline } from '../../../common/text/visible.ts';
import type { Wording } from '../../messages/wordings.ts';
import { type Cause, causeText, groupByCause, postgresFirst } from '../findings/causes.ts';
import { isAdvisory, listObsoleteNotes, type SuiteReporter } from './reporter.ts';
import type { CaseResult, Finding } from './result.ts';

/**
 * Prints GitHub Actions annotations that mark the failing scenario line
 * (https://docs.github.com/actions/reference/workflow-commands-for-github-actions). GitHub shows only ten errors per
 * step, so there is one annotation per cause, and PostgreSQL errors come first. `toRepositoryPath` makes a path
 * relative to the repository root.
 */
export function githubReporter(wording: Wording, toRepositoryPath = (file: string) => file): SuiteReporter {
  const { suite } = wording;
  return {
    begin: () => '',
    caseEnded: () => '',
    end: (summary) => {
      const { results, pruned, pruneCommand, endedBy, notRun, skipped = [] } = summary;
      const obsolete = listObsoleteNotes(summary);
      const errors = mergeIncluded(collectCauses(results)).map((cause) => {
        const { included, result } = cause.finding;
        const { file, line } = included ?? { file: result.file, line: cause.finding.line };
        const names = new Set(cause.findings.map((finding) => finding.result.name));
        const title = `${[...names].join(', ')}: ${suite.status[result.status]}`;
        const place = { file: toRepositoryPath(file), line: line === null ? null : String(line) };
        return formatCommand('error', { ...place, title }, causeText(cause, wording));
      });
      const advisories = results.flatMap(({ file, findings }) =>
        findings.filter(isAdvisory).map(({ code, line, text }) => {
          const place = { file: toRepositoryPath(file), line: line === null ? null : String(line) };
          return formatCommand(code === 'mutant-totals' ? 'notice' : 'warning', place, text);
        }),
      );
      const obsoleteMessage = suite.isObsolete + (pruneCommand ? `\n$ ${pruneCommand}` : '');
      return [
        ...errors,
        ...new Set(advisories),
        ...skipped.map(({ name, file, text, code }) =>
          formatCommand(
            code === 'no-occasion' ? 'notice' : 'warning',
            { file: toRepositoryPath(file), title: name },
            text,
          ),
        ),
        ...(pruned
          ? []
          : obsolete.map((file) => formatCommand('warning', { file: toRepositoryPath(file) }, obsoleteMessage))),
        ...(endedBy ? [formatCommand('warning', {}, suite.notRun[endedBy](notRun.length))] : []),
      ].join('');
    },
  };
}

type CaseCause = Cause<Finding & { readonly result: CaseResult }>;

/** Merges an error in an included file into one cause for all scenarios. Each consequence then names its scenario. */
function mergeIncluded(causes: readonly CaseCause[]): CaseCause[] {
  const merged = new Map<string | CaseCause, CaseCause>();
  for (const cause of causes) {
    const { included, causeKey, text, result } = cause.finding;
    const key = included ? JSON.stringify([included, causeKey ?? text]) : cause;
    const mergedCause = merged.get(key) ?? { finding: cause.finding, findings: [], consequences: [] };
    const consequences = cause.consequences.map((consequence) =>
      included ? `${result.file}: ${consequence}` : consequence,
    );
    merged.set(key, {
      finding: mergedCause.finding,
      findings: [...mergedCause.findings, ...cause.findings],
      consequences: [...mergedCause.consequences, ...consequences],
    });
  }
  return [...merged.values()];
}

function collectCauses(results: readonly CaseResult[]): CaseCause[] {
  const findings = results
    .filter(({ status }) => status !== 'passed')
    .flatMap((result) => result.findings.map((finding) => ({ ...finding, result })))
    .filter((finding) => !isAdvisory(finding));
  const files = new Set(findings.map(({ result }) => result.file));
  return [...files]
    .flatMap((file) => groupByCause(findings.filter(({ result }) => result.file === file)))
    .sort(postgresFirst);
}

function formatCommand(
  kind: 'error' | 'warning' | 'notice',
  properties: Readonly<Record<string, string | null>>,
  text: string,
): string {
  const parts = Object.entries(properties).flatMap(([name, value]) =>
    value === null ? [] : [`${name}=${escapeData(value).replaceAll(':', '%3A').replaceAll(',', '%2C')}`],
  );
  return `::${kind}${parts.length > 0 ? ` ${parts.join(',')}` : ''}::${escapeData(text)}\n`;
}

function escapeData(text: string): string {
  return escapeMultiline(text).replaceAll('%', '%25').replaceAll('\n', '%0A');
}
