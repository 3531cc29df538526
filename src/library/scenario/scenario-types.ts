import type { Programs } from '../../javascript/program-types.ts';
import type { DocumentVerdict, TraceDocument } from '../../simulator/json-trace/document.ts';

/**
 * The path of a YAML file; the id of a lesson; a file URL, such as `new URL('./my.yaml', import.meta.url)`; or the text
 * of a scenario, as `{ yaml }`. A path, and the paths inside `yaml`, are relative to the current directory.
 */
export type ScenarioSource = string | URL | { readonly yaml: string };

/** Options for a run. The limits are the same as for `inbox-sim run`. A run that exceeds one is `inconclusive`. */
export interface ScenarioOptions {
  /** The program variant to run instead of the one that the scenario names. */
  readonly variant?: string | undefined;
  /** Functions that replace the `code` of the handlers, endpoints and pollers with the same names. */
  readonly programs?: Programs | undefined;
  /**
   * The main files of unchanged Node services, which replace the `code` of the handlers and pollers with these names.
   * Each is a path relative to the current directory, or a file URL.
   */
  readonly entries?: Readonly<Record<string, string | URL>> | undefined;
  /** A counterexample's token, whose schedule replaces the scenario's steps. */
  readonly replay?: string | undefined;
  /** Time limit per statement, in milliseconds. Default: 5000. */
  readonly statementTimeout?: number | undefined;
  /** Limit on PostgreSQL's total work for the scenario, in milliseconds. Default: 30,000. */
  readonly scenarioTimeout?: number | undefined;
  /** Memory limit for the whole process, in MiB. Default: 1536. */
  readonly memoryLimit?: number | undefined;
  /** Limit on the rows that a statement returns. Default: 10,000. */
  readonly maxRows?: number | undefined;
  /** Runs on a real server instead of the embedded PostgreSQL: `local` for a temporary one, or a connection URL. */
  readonly postgres?: string | undefined;
  /** Stops the work. The promise rejects with the signal's reason after the cleanup. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The result is the same on every machine. `trace` and `notes` are not enumerable, so snapshots, `toEqual` and copies
 * ignore them.
 */
export interface ScenarioResult {
  readonly id: string;
  /** The `variant` option; null if it was not given. */
  readonly variant: string | null;
  /** The combined verdict of all branches. */
  readonly verdict: DocumentVerdict;
  /**
   * Why the run did not end as expected, with scenario line numbers if available. Empty if and only if `verdict` is
   * `as-announced`.
   */
  readonly problems: readonly string[];
  /** The English report of each step and its changes, exactly as `inbox-sim test` stores it in a snapshot. */
  readonly text: string;
  /** The output of `inbox-sim run --format json`. */
  readonly trace: TraceDocument;
  /**
   * The stderr of `inbox-sim run`: warnings about the scenario, and PostgreSQL's messages for unexpected errors. Empty
   * if there are none.
   */
  readonly notes: string;
}
