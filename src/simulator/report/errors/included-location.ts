import { type FileLine, pathBeside } from '../../../common/model/file-line.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import { ScenarioFailed } from '../../engine/scenario-failed.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { branchInVariant } from '../../scenario/variants.ts';

/** Returns the source location of a step's SQL if it comes from a file that the scenario includes. */
export function includedStatement({ branch, variant }: Run, step: number, file: string): FileLine | undefined {
  return resolveRelativeTo(file, branchInVariant(branch, variant).steps[step - 1]?.included);
}

/**
 * Returns the source location of a rejected database or invariant if it comes from a file that the scenario includes.
 */
export function includedEntry(error: unknown, { sharedSetup }: Scenario, file: string): FileLine | undefined {
  if (!(error instanceof ScenarioFailed)) return undefined;
  // The subject starts with the section and the name of the entry, as in `databases: shop`.
  const entryKey = error.subject.split(': ', 2).join(': ');
  return resolveRelativeTo(file, sharedSetup?.places.get(entryKey));
}

function resolveRelativeTo(file: string, place: FileLine | undefined): FileLine | undefined {
  return place && { file: pathBeside(file, place.file), line: place.line };
}

export function locationPrefix(place: FileLine | undefined): string {
  return place ? `${escapeControlChars(place.file)}:${place.line}: ` : '';
}
