import type { Run } from '../../engine/run.js';
import { ScenarioFailed } from '../../engine/scenario-failed.js';
import { type FileLine, pathBeside } from '../../model/file-line.js';
import type { Scenario } from '../../scenario/scenario.js';
import { branchInVariant } from '../../scenario/variants.js';
import { visible } from '../../text/visible.js';

/** Where a step's SQL is written, if the scenario `file` includes it. */
export function includedStatement({ branch, variant }: Run, step: number, file: string): FileLine | undefined {
  return beside(file, branchInVariant(branch, variant).steps[step - 1]?.included);
}

/** Where a rejected database or invariant is written, if the scenario `file` includes it. */
export function includedEntry(error: unknown, { sharedSetup }: Scenario, file: string): FileLine | undefined {
  if (!(error instanceof ScenarioFailed)) return undefined;
  return beside(file, sharedSetup?.places.get(error.subject.split(': ', 2).join(': ')));
}

function beside(file: string, place: FileLine | undefined): FileLine | undefined {
  return place && { file: pathBeside(file, place.file), line: place.line };
}

export function placePrefix(place: FileLine | undefined): string {
  return place ? `${visible(place.file)}:${place.line}: ` : '';
}
