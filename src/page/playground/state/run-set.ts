import { canonicalJson } from '../../../common/base/canonical.ts';
import type { PlaygroundRunResult } from '../../../course/playground/play.ts';
import type { RunSpec, Source } from '../../../course/playground/run-spec.ts';
import type { TraceDocument } from '../../../simulator/json-trace/document.ts';
import type { PageData } from '../../../simulator/json-trace/page-data.ts';
import { extractRuns, type Run } from '../../player/runs.ts';

export type ExecuteRun = (spec: RunSpec) => Promise<PlaygroundRunResult>;
export type PlaygroundData = PageData & Required<Pick<PageData, 'lab'>>;

export interface PlaygroundRun extends Run {
  readonly spec: RunSpec;
}

/** The loaded runs of one scenario source: complete variants, and at most one edited run. */
export interface RunSet {
  readonly source: Source;
  readonly runs: readonly PlaygroundRun[];
  /** All variant names, including those not run yet. */
  readonly variants: readonly string[];
}

const CHANGED_SUFFIX = '.changed';

export function storedRuns({ traces, lab: playground }: PlaygroundData): RunSet {
  const { source, variants, asWritten: startsWithoutVariant } = playground;
  const runs = traces.flatMap((trace, index) =>
    toPlaygroundRuns(trace, {
      source,
      variant: index === 0 && startsWithoutVariant ? null : trace.options.variant,
      edits: [],
    }),
  );
  return { source, variants, runs: withoutRepeats(runs) };
}

/**
 * Runs `spec`, and adds the result to `loadedSet` if the source is the same. For an edited run, the original is added too.
 */
export async function addRun(loadedSet: RunSet, spec: RunSpec, execute: ExecuteRun) {
  const runResult = await execute(spec);
  const addedRuns = toPlaygroundRuns(runResult.trace, spec);
  const { id, original } = addedRuns.find(({ branch }) => branch === spec.branch) ?? (addedRuns[0] as PlaygroundRun);
  let keptRuns: typeof loadedSet.runs = [];
  if (isSameSource(loadedSet.source, spec.source)) keptRuns = original ? withoutChange(loadedSet).runs : loadedSet.runs;
  const uneditedSpec = { ...spec, edits: [] };
  const lacksOriginal = original && !keptRuns.some((run) => run.id === original.id);
  const runs = withoutRepeats([
    ...keptRuns,
    ...(lacksOriginal ? toPlaygroundRuns((await execute(uneditedSpec)).trace, uneditedSpec) : []),
    ...addedRuns,
  ]);
  const set: RunSet = { source: spec.source, runs, variants: runResult.variants.map(({ name }) => name) };
  return { set, runResult, run: findRun(set, id) };
}

export function withoutChange(set: RunSet): RunSet {
  return { ...set, runs: set.runs.filter(({ original }) => !original) };
}

/** Finds a run by id. As in the player, an unknown id falls back to the first run. */
export function findRun({ runs }: RunSet, id?: string): PlaygroundRun {
  return runs.find((run) => run.id === id) ?? (runs[0] as PlaygroundRun);
}

export function hasRun({ runs }: RunSet, id?: string): boolean {
  return runs.some((run) => run.id === id);
}

/**
 * Returns the variants not run yet that the run `ids` may belong to. Variant names can contain dots, so several may
 * match one id.
 */
export function missingVariants({ runs, variants }: RunSet, ids: readonly string[]): string[] {
  return variants.filter(
    (name) => ids.some((id) => `${id}.`.startsWith(`${name}.`)) && !runs.some(({ variant }) => variant === name),
  );
}

/**
 * Whether `ids` refers to an edited run that is not loaded. The suffix alone is not enough, because a branch may be
 * named `changed`.
 */
export function lacksChangedRun(set: RunSet, ids: readonly string[]): boolean {
  return ids.some((id) => id.endsWith(CHANGED_SUFFIX) && !hasRun(set, id));
}

export function changedRun({ runs }: RunSet): PlaygroundRun | undefined {
  return runs.find(({ original }) => original);
}

export function textOf(source: Source): string | null {
  return 'text' in source ? source.text : null;
}

export function isSameSource(one: Source, other: Source): boolean {
  return one === other || canonicalJson(one) === canonicalJson(other);
}

function toPlaygroundRuns(trace: TraceDocument, spec: Omit<RunSpec, 'branch'>): PlaygroundRun[] {
  return extractRuns([trace]).map((run) => ({
    ...run,
    ...(spec.edits.length > 0 && { id: run.id + CHANGED_SUFFIX, original: { id: run.id } }),
    spec: { ...spec, branch: run.branch || null },
  }));
}

function withoutRepeats(runs: readonly PlaygroundRun[]): PlaygroundRun[] {
  return runs.filter((run) => run === runs.find(({ id }) => id === run.id));
}
