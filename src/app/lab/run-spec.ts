// A run in the laboratory as plain data. A link holds it, and every call to the worker repeats it, so the worker can be
// ended at any moment without losing the reader's work.

import type { Edit } from '../../simulator/stepping/edit.js';

/** A bundled lesson by its id, or the YAML of any scenario with the files that it reads. */
export type Source =
  | { readonly lesson: string }
  | { readonly text: string; readonly files?: Readonly<Record<string, string>> };

export type { Edit };

export interface RunSpec {
  readonly source: Source;
  /** Null is the scenario as written. */
  readonly variant: string | null;
  /** Null is the first branch. */
  readonly branch: string | null;
  readonly edits: readonly Edit[];
}
