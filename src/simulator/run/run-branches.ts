import { UsageError } from '../../common/model/errors.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../engine/run.ts';
import type { LoadedScenario } from '../load/load.ts';
import { wordings } from '../messages/wordings.ts';
import { hintText, notesText } from '../report/errors/failures.ts';
import { includedEntry, includedStatement } from '../report/errors/included-location.ts';
import { rebalancingNotes } from '../report/findings/rebalancing.ts';
import { describeRunWarning, listRunWarnings } from '../report/findings/run-warnings.ts';
import { isExperiment } from '../report/narration/experiment.ts';
import { BranchesRefused, type BranchRunOptions, runAllBranches } from '../suite/run-all-branches.ts';
import { explainError } from './error-texts.ts';

/**
 * Runs every branch.
 * @throws UsageError or SetupAborted if the scenario cannot run.
 */
export async function runLoadedScenario(
  loaded: LoadedScenario,
  server: DatabaseServer,
  options: BranchRunOptions = {},
): Promise<readonly Run[]> {
  try {
    return await runAllBranches(loaded.scenario, server, options);
  } catch (error) {
    throw explainRunError(error, loaded);
  }
}

export interface BranchResults {
  readonly runs: readonly Run[];
  /** The reason why some branches are missing from `runs`, or null. Throw it after reporting the other branches. */
  readonly unsupported: UsageError | null;
}

/** Like {@link runLoadedScenario}, but skips unsupported branches. Throws only if no branch could run. */
export async function runSupportedBranches(
  loaded: LoadedScenario,
  server: DatabaseServer,
  options: BranchRunOptions = {},
): Promise<BranchResults> {
  try {
    const runs = await runAllBranches(loaded.scenario, server, { forReport: true, explainsSettings: true, ...options });
    return { runs, unsupported: null };
  } catch (error) {
    const explained = explainRunError(error, loaded);
    const runs = error instanceof BranchesRefused ? error.runs : [];
    if (runs.length === 0 || !(explained instanceof UsageError)) throw explained;
    return { runs, unsupported: explained };
  }
}

/** Returns the runs that an experiment is compared with, or undefined for a variant that the scenario declares. */
export async function runAsWritten(
  loaded: LoadedScenario,
  server: DatabaseServer,
  variant: string | null,
): Promise<readonly Run[] | undefined> {
  if (!isExperiment(loaded.scenario, { variant })) return undefined;
  // The experiment has its own report, even if the default variant cannot run.
  return runAllBranches(loaded.scenario, server, {}).catch((error) => {
    if (error instanceof BranchesRefused) return error.runs;
    if (explainRunError(error, loaded) instanceof UsageError) return undefined;
    throw explainRunError(error, loaded);
  });
}

function explainRunError(error: unknown, { scenario, file, lang }: LoadedScenario): unknown {
  return explainError(error, file.name, lang, includedEntry(error, scenario, file.name));
}

/** PostgreSQL's messages for unexpected errors, and notes on unfinished rebalances; empty if there are none. */
export function renderStoredNotes(loaded: LoadedScenario, runs: readonly Run[]): string {
  const withServerMessages = (run: Run) => ({ ...run, notes: run.notes.map(({ missingValue, ...note }) => note) });
  return renderErrorNotes(loaded, runs.map(withServerMessages));
}

function renderErrorNotes({ file, lang }: LoadedScenario, runs: readonly Run[]): string {
  const notes = runs.flatMap((run) =>
    run.notes.map((note) => ({ ...note, included: includedStatement(run, note.step, file.name) })),
  );
  const errors = notesText(notes, file.name, wordings[lang]);
  return errors + rebalancingNotes(runs, file.name, wordings[lang]);
}

/** Like {@link renderStoredNotes}, but with causes and advice whose wording may change. */
export function renderNotes(loaded: LoadedScenario, runs: readonly Run[]): string {
  const hints = runs.flatMap((run) => run.hints ?? []);
  const lines = hints.map((hint) => `${loaded.file.name}:${hint.line}: ${hintText(hint, wordings[loaded.lang])}\n`);
  return renderErrorNotes(loaded, runs) + [...new Set(lines)].join('');
}

/** The warnings of the runs, for a report that does not show them at their steps. */
export function renderRunWarnings({ file, lang }: LoadedScenario, runs: readonly Run[]): string {
  const lines = listRunWarnings(runs).map(
    (warning) => `${file.name}:${warning.line} ${describeRunWarning(warning, lang)}\n`,
  );
  return lines.join('');
}
