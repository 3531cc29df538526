// Describes a playground run as plain data. It is stored in the URL and sent with every worker call, so the worker can
// be terminated at any time without losing the user's work.

import type { Edit } from '../../explore/stepping/edit.ts';

/** A bundled lesson by its id, or the YAML of any scenario with the files that it reads. */
export type Source =
  { readonly lesson: string } | { readonly text: string; readonly files?: Readonly<Record<string, string>> };

export type { Edit };

export interface RunSpec {
  readonly source: Source;
  /** Null selects the scenario as written. */
  readonly variant: string | null;
  /** Null selects the first branch. */
  readonly branch: string | null;
  readonly edits: readonly Edit[];
}
