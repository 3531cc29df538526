import { assertDefined } from '../../common/base/assert.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { maxEdits, readEdits, renameInEdit } from '../../explore/stepping/edit.ts';
import { type EditedRun, uneditedRun, withEdit } from '../../explore/stepping/edited-run.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import type { Run } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { checkVariant } from '../../simulator/load/variants.ts';
import type { Report } from '../../simulator/report/report.ts';
import { explainError } from '../../simulator/run/error-texts.ts';
import { runAsWritten, runLoadedScenario } from '../../simulator/run/run-branches.ts';
import { toCurrentName } from '../../simulator/scenario/former-names.ts';
import type { PlaygroundContext } from './context.ts';
import { editMessages } from './edit-texts.ts';
import type { RunSpec } from './run-spec.ts';
import { loadSource } from './source.ts';

export interface SpecResult {
  readonly loaded: LoadedScenario;
  /** Every branch without the edits. */
  readonly report: Report;
  /** The chosen branch without the edits. */
  readonly original: Run;
  readonly edited: EditedRun;
  readonly server: DatabaseServer;
}

/** Caches the run after each edit of the latest spec, so that a new edit costs one run and an undo costs none. */
let cache: {
  readonly key: string;
  readonly runs: readonly Run[];
  readonly runsAfterEdits: readonly EditedRun[];
} | null = null;

/** @throws UsageError or SetupAborted */
export async function executeSpec(spec: RunSpec, context: PlaygroundContext): Promise<SpecResult> {
  const { source, variant } = spec;
  const { lang, signal } = context;
  const words = editMessages[lang];
  const edits = readEdits(spec.edits);
  if (!edits) throw new UsageError(words.invalid(maxEdits));
  const loaded = loadSource(source, lang);
  const { scenario, file } = loaded;
  checkVariant(scenario, variant ?? undefined);
  const branchIndex = spec.branch === null ? 0 : scenario.branches.findIndex(({ name }) => name === spec.branch);
  // Without edits the result has every branch anyway.
  if (branchIndex < 0 && edits.length > 0)
    throw new UsageError(words.noBranch(escapeControlChars(String(spec.branch))));
  const { server, description } = await context.engine();
  const key = JSON.stringify([scenario.hash, variant]);
  const matchingCache = cache?.key === key ? cache : null;
  const runs =
    matchingCache?.runs ??
    (await runLoadedScenario(loaded, server, { variant: variant ?? undefined, withPicture: true }));
  const original = assertDefined(runs[Math.max(0, branchIndex)], 'run');
  const base = { source: file.text, scenario, branch: original.branch.name, variant, processes: 1 };
  let edited = uneditedRun(base, original);
  const runsAfterEdits: EditedRun[] = [];
  let isPrefixCached = matchingCache?.runsAfterEdits[0]?.base.branch === base.branch;
  for (const [editIndex, storedEdit] of edits.entries()) {
    const edit = renameInEdit(storedEdit, (name) => toCurrentName(name, scenario));
    if (signal.aborted) throw new UsageError(words.cancelled);
    const cached = matchingCache?.runsAfterEdits[editIndex];
    isPrefixCached &&= JSON.stringify(cached?.edits[editIndex]?.edit) === JSON.stringify(edit);
    if (isPrefixCached && cached) edited = cached;
    else edited = await withExplainedErrors(withEdit(edited, edit, server), loaded);
    runsAfterEdits.push(edited);
  }
  // Do not cache a run that hit a time or memory limit, because it may succeed next time.
  const allRuns = [...runs, ...runsAfterEdits.map(({ run }) => run)];
  if (!isPrefixCached && !allRuns.some(isStopped)) cache = { key, runs, runsAfterEdits };
  const writtenRuns = edits.length === 0 ? await runAsWritten(loaded, server, variant) : undefined;
  const report = { scenario, runs, writtenRuns, options: { target: file.target, variant, lang, server: description } };
  return { loaded, report, original, edited, server };
}

export function isStopped({ trace }: Run): boolean {
  return trace.some(({ kind }) => kind === 'run-stopped');
}

/** Turns the engine's errors into messages for the user. */
export function withExplainedErrors<T>(work: Promise<T>, { file, lang }: LoadedScenario): Promise<T> {
  return work.catch((error) => {
    throw explainError(error, file.name, lang);
  });
}
