import type { FileProblem } from '../model/diagnostic.ts';

/** Reads a text file by its path relative to the scenario. */
export interface ReadFile {
  (name: string): { readonly text: string } | { readonly problem: FileProblem };
  /** The names in a folder, in any order; null if `name` is not a folder. `realPath` has no symlinks. */
  readonly list?: (
    name: string,
  ) => { readonly names: readonly string[]; readonly realPath?: string } | { readonly problem: FileProblem } | null;
}
