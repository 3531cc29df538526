import { limits } from '../../../common/base/limits.ts';
import type { CaseStatus } from '../../../common/model/case-status.ts';
import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { overallVerdict, type Run } from '../../engine/run.ts';
import { type Wording, wordings } from '../../messages/wordings.ts';
import { listExternalHandlers } from '../../scenario/external-handlers.ts';
import { scenarioLine } from '../../stored/snapshot/snapshot.ts';
import { storedWords } from '../../stored/words/en.ts';
import type { SuiteCase } from '../../suite/cases.ts';
import type { ExecutedCase } from '../../suite/execute-case.ts';
import type { SnapshotResult } from '../../suite/snapshot.ts';
import { eventsOf } from '../../trace/steps.ts';
import { hintText } from '../errors/failures.ts';
import { type LinkedFinding, linkedFindings } from '../findings/causes.ts';
import { comparisonNotes } from '../findings/external-handler.ts';
import { describeFailureHints, describeRunWarning, listRunWarnings } from '../findings/run-warnings.ts';
import { snapshotDiff } from '../snapshot-diff/snapshot-diff.ts';
import type { SearchResult } from './search-result.ts';

/** The result of one case, or of a file that could not be loaded. */
export interface CaseResult {
  /** The case's name, such as `duplicate-900.no-inbox`, or the file name if the file could not be loaded. */
  readonly name: string;
  /** The scenario's file as the user named it, with `/` between folders. */
  readonly file: string;
  readonly status: CaseStatus;
  /** Null if no snapshot was compared: the case failed before that, or snapshots are off. */
  readonly snapshot: SnapshotResult['kind'] | null;
  readonly findings: readonly Finding[];
  /** Advice for a failed case, shown only in human-readable reports. */
  readonly hint?: string;
  /** Wall-clock time; absent if nothing ran. */
  readonly durationMs?: number;
  /** Present if `check` graded a fix challenge. */
  readonly searches?: readonly SearchResult[];
  /** Present if `--mutants` tested a fix challenge. */
  readonly mutants?: MutantTotals;
}

export interface MutantTotals {
  /** A number of mutants or a duration, as `--budget` takes it. */
  readonly budget: string;
  readonly total: number;
  readonly graded: number;
  readonly won: number;
  readonly lost: number;
  /** The mutants that cannot run. */
  readonly error: number;
  readonly undecided: number;
}

/** The codes are part of the JSON output. `mistake` is a bug in the user's handler, and `bug` is one in inbox-sim. */
export interface Finding extends LinkedFinding<string> {
  /** The source line, optionally with a caret below it. */
  readonly frame: readonly string[];
}

/** The files of a case, used to locate its findings. */
export interface CaseSource {
  readonly suiteCase: SuiteCase;
  readonly file: string;
  /** The name of the snapshot file. */
  readonly snapshot: string;
  /** The shell command that stores the snapshot. */
  readonly updateCommand: string;
  /** The shell command that shows the case's steps. */
  readonly runCommand: string;
  /** Whether to print a snapshot diff of any length. */
  readonly fullDiff?: boolean | undefined;
  /** Renders a source line of the scenario. */
  readonly frame: (line: number) => readonly string[];
}

export function toCaseResult(source: CaseSource, executed: ExecutedCase, language: Language): CaseResult {
  const wording = wordings[language];
  const { suiteCase, file, frame } = source;
  const { runs, snapshot, mismatch } = executed;
  const findings: Omit<Finding, 'frame'>[] = linkedFindings(runs, file, wording);
  if (mismatch) {
    const text = [wording.suite.repeatDiffers(mismatch.run), `- ${mismatch.first}`, `+ ${mismatch.other}`].join('\n');
    const line = mismatch.line === null ? null : scenarioLine(suiteCase, runs, mismatch.line);
    findings.push({ code: 'unlike-runs', line, text, causeKey: `unlike-runs ${line}` });
  }
  const snapshotProblem = snapshotFinding(source, executed, findings[0], wording);
  if (snapshotProblem) findings.push(snapshotProblem);
  const [note] = runs.flatMap(({ invariants }) => comparisonNotes(invariants, wording));
  if (note) findings.push({ code: 'note', line: null, text: escapeControlChars(note) });
  findings.push(...invalidSqlWarnings(executed, wording));
  const runHints = executed.acceptedFailures?.length ? [] : runs.flatMap((run) => run.hints ?? []);
  for (const text of new Set(runHints.map((runHint) => hintText(runHint, wording))))
    findings.push({ code: 'note', line: null, text });
  findings.push(...describeIneffectiveParts(runs, language));
  const hint = violatesHint(suiteCase, executed, wording);
  return {
    ...(hint && { hint }),
    name: suiteCase.name,
    file,
    status: determineStatus(executed),
    snapshot: snapshot.kind === 'ignored' ? null : snapshot.kind,
    findings: findings.map((finding) => ({ ...finding, frame: finding.line === null ? [] : frame(finding.line) })),
  };
}

/** The warnings of the runs, and the settings that made no difference in those that failed. */
function describeIneffectiveParts(runs: readonly Run[], language: Language): Omit<Finding, 'frame'>[] {
  const inBranch = (branch: string | null, text: string) =>
    branch === null ? text : wordings[language].atEnd.inBranch(escapeControlChars(branch), text);
  const warnings = listRunWarnings(runs).map(
    (warning) =>
      ({
        code: 'warning',
        line: warning.line,
        text: inBranch(warning.branch, describeRunWarning(warning, language)),
      }) as const,
  );
  const hintsByRun = runs.map((run) => describeFailureHints(run, language));
  const sentences = runs.flatMap(({ branch }, index) =>
    (hintsByRun[index] ?? []).map((text) => {
      const isInEveryBranch = hintsByRun.every((texts) => texts.includes(text));
      return inBranch(isInEveryBranch ? null : branch.name, text);
    }),
  );
  const hints = [...new Set(sentences)].map((text) => ({ code: 'note', line: null, text }) as const);
  return [...warnings, ...hints];
}

function invalidSqlWarnings({ acceptedFailures = [] }: ExecutedCase, wording: Wording): Omit<Finding, 'frame'>[] {
  const warnings = acceptedFailures.flatMap(({ trace, notes }) =>
    eventsOf(trace, 'expectation')
      .filter(({ isInvalidSql }) => isInvalidSql)
      .map(({ line, found: [code = ''] }) => {
        const message = notes.find((note) => note.line === line)?.message ?? code;
        const text = escapeControlChars(wording.suite.invalidSqlAccepted(line, message, code));
        return { code: 'note', line, text } as const;
      }),
  );
  return [...new Map(warnings.map((warning) => [warning.text, warning])).values()];
}

/**
 * Suggests how to declare violations as expected. External handlers get no hint, because their violations must be
 * fixed.
 */
function violatesHint({ scenario, variant }: SuiteCase, { runs }: ExecutedCase, { suite }: Wording): string | null {
  const violated = runs
    .map(({ invariants }) => invariants.filter(({ verdict }) => verdict === 'violated'))
    .find((invariants) => invariants.some(({ expectsViolation: isExpected }) => !isExpected));
  if (!violated || listExternalHandlers(scenario).size > 0) return null;
  const yamlList = `[${violated.map(({ name }) => name).join(', ')}]`;
  const yamlValue = variant === null ? yamlList : `{${variant}: ${yamlList}}`;
  return escapeControlChars(suite.violatesHint(`violates: ${yamlValue}`));
}

function determineStatus({ runs, snapshot, mismatch }: ExecutedCase): CaseStatus {
  if (snapshot.kind === 'unreadable' || snapshot.kind === 'unwritable') return 'invalid';
  const verdict = overallVerdict(runs);
  const snapshotFails = ['differs', 'conflict', 'missing'].includes(snapshot.kind);
  if (verdict === 'not-as-expected' || snapshotFails || mismatch) return 'failed';
  return verdict === 'inconclusive' ? 'inconclusive' : 'passed';
}

function snapshotFinding(
  { suiteCase, snapshot: name, updateCommand, runCommand, fullDiff }: CaseSource,
  { runs, text, snapshot, mismatch }: ExecutedCase,
  cause: LinkedFinding | undefined,
  wording: Wording,
): Omit<Finding, 'frame'> | null {
  const { differs, missing, conflict, unreadable, unwritable, alsoDiffers, toUpdate } = wording.suite;
  // -u stores only a run that ends as expected.
  const canUpdate = overallVerdict(runs) === 'as-expected' && !mismatch;
  const advice = canUpdate ? [toUpdate, `$ ${updateCommand}`] : [];
  const toFinding = (sentence: string, ...rest: string[]) =>
    ({
      code: 'snapshot',
      line: null,
      text: [sentence, ...rest].join('\n'),
      causeKey: `snapshot ${snapshot.kind}`,
      brief: sentence,
    }) as const;
  switch (snapshot.kind) {
    case 'differs': {
      const stored = splitSnapshot(snapshot.stored);
      const actual = splitSnapshot(text);
      const firstDifferentIndex = actual.findIndex((line, index) => line !== stored[index]);
      const diff = snapshotDiff(stored, actual, wording, fullDiff ? Infinity : limits.report.differences);
      const lines = [
        differs(name),
        ...diff,
        ...(canUpdate ? advice : [wording.programReport.toSeeSteps, `$ ${runCommand}`]),
      ];
      const snapshotLine = firstDifferentIndex < 0 ? actual.length : firstDifferentIndex + 1;
      const line = scenarioLine(suiteCase, runs, snapshotLine);
      // After an SQL error, the diff would distract from PostgreSQL's message.
      const hidesDiff = cause?.code === 'postgres' && !canUpdate && !fullDiff;
      return {
        code: 'snapshot',
        line,
        text: lines.join('\n'),
        causeKey: cause?.causeKey ?? `snapshot ${line}`,
        ...(hidesDiff && { brief: alsoDiffers(name) }),
      };
    }
    case 'missing':
      return toFinding(missing(name), `$ ${updateCommand}`);
    case 'conflict':
      return toFinding(conflict(name, snapshot.line), ...advice);
    case 'unreadable':
      return toFinding(unreadable(name, snapshot.reason));
    case 'unwritable':
      return toFinding(unwritable(name, snapshot.reason));
    case 'matched':
    case 'written':
    case 'updated':
    case 'ignored':
    case 'none':
      return null;
  }
}

/** Omits the command that ends the text of a failed run. It names the scenario by id, which works only for a lesson. */
function splitSnapshot(text: string): string[] {
  const lines = text.replace(/\n$/, '').split('\n');
  return lines.at(-1)?.startsWith(`${storedWords.again} `) ? lines.slice(0, -1) : lines;
}
