import { unlessAborted } from '../../common/api/abort.ts';
import type { Language } from '../../common/model/text.ts';
import type { PostgresEngine } from '../../servers/engine.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { flagArguments, pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import { classifyError } from '../../simulator/commands/suite/classify-error.ts';
import { openSuiteOutputs, type SuiteOutputs } from '../../simulator/commands/suite/suite-outputs.ts';
import type { TestFlags } from '../../simulator/commands/suite/test-flags.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import { includedEntry } from '../../simulator/report/errors/included-location.ts';
import { linkedFindings } from '../../simulator/report/findings/causes.ts';
import { type SuiteSummary, worstStatus } from '../../simulator/report/reporters/reporter.ts';
import { type CaseResult, toCaseResult } from '../../simulator/report/reporters/result.ts';
import { listExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import { renderSnapshotAsync } from '../../simulator/stored/snapshot/snapshot.ts';
import { executeCase } from '../../simulator/suite/execute-case.ts';
import { runInOrder } from '../../simulator/suite/in-order.ts';
import { BranchesRefused } from '../../simulator/suite/run-all-branches.ts';
import { endAllSessions, usesServerWideState } from '../../simulator/suite/server-wide.ts';
import type { SnapshotPolicy } from '../../simulator/suite/snapshot.ts';
import { exitCodeByStatus } from '../../terminal/exit-codes.ts';
import { interruptSignal, withoutSignalHandlers } from '../../terminal/interrupt.ts';
import { isInCi } from '../../terminal/terminal.ts';
import type { CaseContext } from './challenge-case.ts';
import { findObsoleteSnapshots, type ObsoleteSnapshot, openSnapshotFile, removeSnapshots } from './snapshot-files.ts';
import { loadSuite, type SuiteEntry, singleLineFrame } from './suite-files.ts';

/** Runs the suite once, spreading its cases over `engines`. Returns the exit code. */
export async function runSuite(
  targets: readonly string[],
  flags: TestFlags,
  lang: Language,
  engines: readonly Promise<PostgresEngine>[],
): Promise<number> {
  const { entries, inputs } = await withoutSignalHandlers(() => loadSuite(targets, flags, lang));
  const outputs = openOutputs(inputs, flags, lang);
  const signal = interruptSignal();
  try {
    const startedEngines = (await unlessAborted(Promise.all(engines), signal)) ?? [];
    const servers = startedEngines.map(({ server }) => server);
    const summary = await runEntries(entries, flags, lang, servers, outputs, signal);
    await outputs.finish();
    return signal.aborted ? (signal.reason as number) : exitCodeByStatus[worstStatus(summary.results)];
  } finally {
    outputs.abandon();
  }
}

/** Opens the outputs of `--reporter`. @throws UsageError if a file cannot be written, or must not be replaced. */
export function openOutputs(inputs: readonly string[], { reporter, force }: TestFlags, lang: Language): SuiteOutputs {
  return openSuiteOutputs(reporter ?? [{ reporter: 'default', file: null }], { inputs, force }, lang);
}

/** Runs the entries and reports each result, then the summary. With `--prune`, removes obsolete snapshots. */
export async function runEntries(
  selected: readonly SuiteEntry[],
  flags: TestFlags,
  lang: Language,
  servers: readonly DatabaseServer[],
  outputs: SuiteOutputs,
  signal: AbortSignal,
): Promise<SuiteSummary> {
  const files = new Set(selected.flatMap((entry) => (entry.kind === 'case' ? [entry.source] : [])));
  const obsolete = flags.snapshots === false ? [] : findObsoleteSnapshots(flags.paths ?? [], [...files]);
  const entries = [...selected, ...listObsoleteFailures(obsolete, flags, lang)];
  const results: CaseResult[] = [];
  const isServerShared = flags.postgres !== undefined && servers.length > 1;
  const needsExclusiveServer = (entry: SuiteEntry) =>
    isServerShared && entry.kind === 'case' && usesServerWideState(entry.suiteCase);
  const mutantTester = flags.mutants
    ? new (await import('./mutant-tester.ts')).MutantTester(signal, flags.budget)
    : null;
  const partialResults = new Map<SuiteEntry, CaseResult>();
  const deliver = (result: CaseResult) => {
    results.push(result);
    mutantTester?.status.clear();
    outputs.caseEnded(result);
    return !(flags.bail && result.status !== 'passed');
  };
  outputs.begin(entries.length);
  await runInOrder(
    entries,
    servers,
    async (entry, server) => {
      if (needsExclusiveServer(entry)) await endAllSessions(servers);
      const start = performance.now();
      const withDuration = (result: CaseResult) => ({ ...result, durationMs: Math.round(performance.now() - start) });
      const onPartialResult = (result: CaseResult) => partialResults.set(entry, withDuration(result));
      const result = await runEntry(entry, flags, { lang, server, mutantTester, onPartialResult });
      return withDuration(withFileWarnings(result, entry));
    },
    deliver,
    signal,
    needsExclusiveServer,
  );
  const notRun: SuiteEntry[] = [];
  for (const entry of entries.slice(results.length)) {
    const partialResult = signal.aborted && partialResults.get(entry);
    if (partialResult) deliver(partialResult);
    else notRun.push(entry);
  }
  mutantTester?.status.end();
  const earlyEnd = notRun.length > 0 ? 'bail' : null;
  const endedBy = signal.aborted ? 'interrupted' : earlyEnd;
  const pruned = flags.prune === true && obsolete.length > 0;
  if (pruned) removeSnapshots(obsolete);
  const advice = obsolete.length > 0 && !pruned ? { pruneCommand: suggestRerunWith('--prune', flags) } : {};
  const summary = { results, notRun, endedBy, obsolete: obsolete.map(({ name }) => name), pruned, ...advice } as const;
  outputs.end(summary);
  return summary;
}

/** In CI, such a snapshot is the only sign that a scenario has dropped out of the suite. */
function listObsoleteFailures(obsolete: readonly ObsoleteSnapshot[], flags: TestFlags, lang: Language): SuiteEntry[] {
  if (!isInCi(process.env) || flags.prune) return [];
  const text = `${wordings[lang].suite.obsoleteInCi}\n$ ${suggestRerunWith('--prune', flags)}`;
  const findings = [{ code: 'obsolete', line: null, text, frame: [] }];
  return obsolete
    .filter(({ isUnderGivenPath }) => isUnderGivenPath)
    .map(({ name }) => ({
      kind: 'invalid',
      name,
      file: name,
      inputs: [],
      result: { name, file: name, status: 'failed', snapshot: null, findings },
    }));
}

async function runEntry(entry: SuiteEntry, flags: TestFlags, context: CaseContext): Promise<CaseResult> {
  const { lang, server } = context;
  if (entry.kind === 'invalid') return entry.result;
  const { name, file, source, suiteCase } = entry;
  const snapshotFile = openSnapshotFile(source, name, flags);
  const frame = (line: number) => singleLineFrame(source.lineIndex, line);
  const options = { render: renderSnapshotAsync, snapshotFile, policy: toSnapshotPolicy(flags), repeat: flags.repeat };
  try {
    const execution = await executeCase(suiteCase, server, options);
    const updateCommand = suggestRerunWith('-u', flags);
    const runArguments = [
      'run',
      pathArgument(source.target),
      ...flagArguments({ variant: suiteCase.variant ?? undefined }),
    ];
    const runCommand = suggestCommand(runArguments.join(' '), flags);
    const result = toCaseResult(
      { suiteCase, file, snapshot: snapshotFile.name, updateCommand, runCommand, frame, fullDiff: flags.fullDiff },
      execution,
      lang,
    );
    if (suiteCase.scenario.challenge && !flags.program) {
      const { withChallengeProblems } = await import('./challenge-case.ts');
      return await withChallengeProblems(result, entry, execution.runs, context);
    }
    return flags.program ? withRunCommand(result, entry, flags, lang) : result;
  } catch (error) {
    const line = (error as { readonly line?: number | null }).line ?? null;
    const included = includedEntry(error, suiteCase.scenario, file);
    const { status, code, text } = classifyError(error, file, lang, included);
    const otherBranchFindings =
      error instanceof BranchesRefused ? linkedFindings(error.runs, file, wordings[lang]) : [];
    const findings = [{ code, line, text, ...(included && { included }) }, ...otherBranchFindings].map((finding) => ({
      ...finding,
      frame: finding.line === null ? [] : frame(finding.line),
    }));
    return { name, file, status, snapshot: null, findings };
  }
}

/** A warning of `validate` often explains why a case did not pass. A passing case may still tell an untrue story. */
function withFileWarnings(result: CaseResult, entry: SuiteEntry): CaseResult {
  if (entry.kind === 'invalid') return result;
  const { warnings, effectWarnings } = entry.source;
  const needsExplanation =
    result.status !== 'passed' && result.findings.some(({ code }) => code !== 'snapshot' && code !== 'warning');
  const isFirstCase = entry.suiteCase.variant === null;
  if (!needsExplanation && !isFirstCase) return result;
  return { ...result, findings: [...result.findings, ...(needsExplanation ? warnings : effectWarnings)] };
}

/** Adds the `run` command that shows the timeline of an external handler's failure. */
function withRunCommand(
  result: CaseResult,
  { source, suiteCase }: SuiteEntry & { readonly kind: 'case' },
  flags: TestFlags,
  lang: Language,
): CaseResult {
  const [first, ...others] = result.findings;
  if (!first) return result;
  // The suite's flags may name processes of other scenarios.
  const program = [...listExternalHandlers(suiteCase.scenario)].map(([name, { command }]) => `${name}=${command}`);
  const branch = suiteCase.scenario.branches.length > 1 ? ' --branch all' : '';
  const command = suggestCommand(`run ${pathArgument(source.target)}${branch}`, { ...flags, program });
  const text = [first.text, wordings[lang].programReport.toSeeSteps, `$ ${command}`].join('\n');
  return { ...result, findings: [{ ...first, text }, ...others] };
}

/** The command that runs the same cases again, with one more flag. */
function suggestRerunWith(flag: string, flags: TestFlags): string {
  const { paths = [], filter, variant, repeat } = flags;
  const selectionFlags = flagArguments({ filter: filter?.source, variant, repeat: repeat > 1 ? repeat : undefined });
  return suggestCommand(['test', ...paths.map(pathArgument), flag, ...selectionFlags].join(' '), flags);
}

function toSnapshotPolicy({ update, snapshots }: TestFlags): SnapshotPolicy {
  if (snapshots === false) return 'ignore';
  if (update) return 'update';
  return isInCi(process.env) ? 'compare' : 'add';
}
