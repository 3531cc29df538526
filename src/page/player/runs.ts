import type { Language } from '../../common/model/text.ts';
import type { TraceDocument } from '../../simulator/json-trace/document.ts';
import { extractPictures } from '../../simulator/json-trace/pictures.ts';
import type { Picture } from '../../simulator/picture/picture.ts';
import { labels } from './labels.ts';

/** One branch of one variant. A name is empty if the scenario has no branches or no variants. */
export interface Run {
  readonly id: string;
  readonly lesson: string;
  readonly variant: string;
  readonly branch: string;
  readonly picture: Picture;
  /** Present if the user edited the run manually. */
  readonly original?: { readonly id: string };
}

export function extractRuns(traces: readonly TraceDocument[]): Run[] {
  const runs: Run[] = [];
  for (const trace of traces) {
    for (const [index, picture] of extractPictures(trace).entries()) {
      const variant = trace.options.variant ?? '';
      // The first branch is at the top level of the trace, and `branches` holds the others.
      const branch = (trace.branches[index - 1] ?? trace).branch ?? '';
      const id = [variant, branch].filter(Boolean).join('.') || 'main';
      if (!runs.some((run) => run.id === id)) runs.push({ id, lesson: trace.scenario.id, variant, branch, picture });
    }
  }
  return runs;
}

export function siblingBranches(runs: readonly Run[], run: Run): Run[] {
  return runs.filter(({ variant, original }) => variant === run.variant && !original);
}

/** Returns the branch `distance` positions after this one. An edited run has no neighbors. */
export function branchAfter(runs: readonly Run[], run: Run, distance = 1): Run | undefined {
  const branches = siblingBranches(runs, run);
  return branches.includes(run) ? branches[branches.indexOf(run) + distance] : undefined;
}

export function siblingVariants(runs: readonly Run[], run: Run): Run[] {
  return runs.filter(({ branch, original }) => branch === run.branch && !original);
}

export function branchName(run: Run, lang: Language): string {
  return run.picture.branchTitle?.[lang] ?? run.branch;
}

/** Names a run using only what distinguishes it from the page's other runs. */
export function runName(runs: readonly Run[], run: Run, lang: Language): string {
  const hasVariants = runs.some(({ variant }) => variant !== run.variant);
  const { changed, unchanged } = labels[lang];
  const hasEditedCopy = runs.some(({ original }) => original?.id === run.id);
  const state = run.original ? changed : hasEditedCopy && unchanged;
  return [state, hasVariants && run.variant, branchName(run, lang)].filter(Boolean).join(' · ');
}
