// A run in the laboratory as plain data. A link holds it, and every call to the worker repeats it, so the worker can be
// ended at any moment without losing the reader's work.

import type { FaultKind } from '../../model/fault.js';

/** A bundled lesson by its id, or the YAML of any scenario. */
export type Source = { readonly lesson: string } | { readonly text: string };

/** A change by hand. `stop` is an index into the stops of the run that the earlier edits give. */
export type Edit = { readonly stop: number } & (
  | { readonly kind: 'fault'; readonly fault: FaultKind }
  | { readonly kind: 'run' | 'crash' | 'restart'; readonly process: string }
);

export interface RunSpec {
  readonly source: Source;
  /** Null is the scenario as written. */
  readonly variant: string | null;
  /** Null is the first branch. */
  readonly branch: string | null;
  readonly edits: readonly Edit[];
}
