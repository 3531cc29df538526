import { limits } from '../../common/base/limits.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { normalizeSource } from '../../common/yaml/normalize-source.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import { describeSqlError } from '../../simulator/report/errors/sql-error.ts';
import { runFindings } from '../../simulator/stored/problems/run-findings.ts';
import { eventsOf } from '../../simulator/trace/steps.ts';
import { type FailureLocation, findFailureSpan, inBothLanguages, type TextProblem } from './text-problem.ts';

/** The editor annotations for a scenario after it has run. */
export interface RunMarks {
  /** The line of each step in each branch. The extra step at the end has none. */
  readonly steps: readonly { readonly branch: string | null; readonly lines: readonly (number | null)[] }[];
  readonly problems: readonly TextProblem[];
}

type Finding = FailureLocation & Omit<TextProblem, 'span'>;

export function runMarks({ file }: Pick<LoadedScenario, 'file'>, runs: readonly Run[]): RunMarks {
  const text = normalizeSource(file.text);
  return {
    steps: runs.map(({ branch, trace }) => ({
      branch: branch.name,
      lines: eventsOf(trace, 'step-began').map(({ line }) => line),
    })),
    problems: collectFindings(runs)
      .slice(0, limits.diagnostics)
      .map(({ severity, message, ...place }) => ({ severity, message, span: findFailureSpan(text, place) })),
  };
}

/**
 * Collects the findings from all branches. A failure in a shared step is listed once, and other findings name their
 * branch.
 */
function collectFindings(runs: readonly Run[]): Finding[] {
  const keyOf = ({ line, message }: Finding) => `${line} ${message.en}`;
  const findingsByBranch = runs.map(
    (run) => new Map([...sqlErrors(run), ...unexpectedResults(run)].map((finding) => [keyOf(finding), finding])),
  );
  return findingsByBranch.flatMap((findings, index) =>
    [...findings].flatMap(([key, finding]) => {
      if (findingsByBranch.every((other) => other.has(key))) return index === 0 ? [finding] : [];
      const withBranchName = (lang: Language) =>
        wordings[lang].atEnd.inBranch(runs[index]?.branch.name ?? '', finding.message[lang]);
      return [{ ...finding, message: { en: withBranchName('en'), ru: withBranchName('ru') } }];
    }),
  );
}

function sqlErrors({ notes }: Run): Finding[] {
  return notes.map((note) => {
    const { line, statement, position } = note;
    const sentence = (lang: Language) => escapeControlChars(describeSqlError(note, wordings[lang]));
    return {
      severity: 'error',
      message: { en: sentence('en'), ru: sentence('ru') },
      line,
      statement: statement === null ? null : { text: statement, position },
    };
  });
}

function unexpectedResults(run: Run): Finding[] {
  const runWithoutBranchName = { ...run, branch: { ...run.branch, name: null } };
  const findings = inBothLanguages((wording) => runFindings([runWithoutBranchName], wording, limits.report));
  return findings.en.flatMap(({ code, line }, index) => {
    // PostgreSQL's message says more than "no error expected".
    if (code === 'expectation' && run.notes.some((note) => note.line === line)) return [];
    // The editor shows the line itself.
    const sentence = (lang: Language) =>
      findings[lang][index]?.text.replace(wordings[lang].line(line ?? 0, ''), '') ?? '';
    const isError = code === 'expectation' || code === 'invariant' || code === 'stopped';
    return { severity: isError ? 'error' : 'warning', message: { en: sentence('en'), ru: sentence('ru') }, line };
  });
}
