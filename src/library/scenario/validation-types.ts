export interface ValidateOptions {
  /** If it is aborted, the promise rejects with its reason. */
  readonly signal?: AbortSignal | undefined;
}

/** One file in the output of `inbox-sim validate --format json`. */
export interface ValidationResult {
  /** The file's name; `<inline>` for `{ yaml }`. */
  readonly file: string;
  /** Whether the file is readable and has no errors. It may have warnings. */
  readonly valid: boolean;
  /** Why the file cannot be read; null if it can. */
  readonly problem: string | null;
  /** Positions are 1-based, columns count UTF-16 code units, and the end is exclusive. */
  readonly diagnostics: readonly {
    /** A stable code, which `inbox-sim explain` describes. */
    readonly code: string;
    readonly severity: 'error' | 'warning';
    readonly line: number;
    readonly column: number;
    readonly endLine: number;
    readonly endColumn: number;
    readonly message: string;
  }[];
}
