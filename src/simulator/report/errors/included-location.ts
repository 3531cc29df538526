import { type FileLine, pathBeside } from '../../../common/model/file-line.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import type { Run } from '../../engine/run.js';
import { ScenarioFailed } from '../../engine/scenario-failed.js';
import type { Scenario } from '../../scenario/scenario.js';
import { branchInVariant } from '../../scenario/variants.js';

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
