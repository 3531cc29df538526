/** The options and their defaults match the flags of `inbox-sim verify`. */
export interface VerifyOptions {
  /** The connection URL of your server. Default: `local`, a temporary server. */
  readonly postgres?: string | undefined;
  /** The `host:port` of a real Kafka cluster. Default: the simulated broker. */
  readonly kafka?: string | undefined;
  /** Runs one schedule of each kind, and those that expose the most common bugs. */
  readonly quick?: boolean | undefined;
  /** Runs only the schedules with these ids or kinds, such as `['1a', 'race']`. Excludes `quick` and `shard`. */
  readonly replay?: readonly string[] | undefined;
  /** Runs one of `count` parts of the schedules. `index` starts at 1. */
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  /** Limits the total time. Unlike `signal`, it gives a result for the finished schedules. Default: 30 minutes plus `stress`. */
  readonly budget?: { readonly milliseconds: number } | undefined;
  /** Tries new stress seeds for this long; 0 turns stress off. Default: one seed, and none with `quick`. Excludes `replay`. */
  readonly stress?: { readonly milliseconds: number } | undefined;
  /** Overrides the recovery timeout of the service file, in milliseconds. */
  readonly recoveryTimeout?: number | undefined;
  /** The maximum number of schedules that run in parallel. */
  readonly workers?: number | undefined;
  /** Starts a new instance for every schedule. */
  readonly fresh?: boolean | undefined;
  /** Treats warnings as failures. */
  readonly strict?: boolean | undefined;
  /**
   * Whether each instance gets its own network and a protected view of the files, as by default on Linux.
   * `true` requires that.
   * `false` does not override `isolate: true` in the service file.
   */
  readonly isolate?: boolean | undefined;
  /**
   * Like `--yes`: starts a service that is not isolated, although it could reach real servers. Set it only if the
   * service uses just the addresses that it is given.
   */
  readonly allowDataRisks?: boolean | undefined;
  /** Stops the verification. The promise rejects with the signal's reason after the cleanup. */
  readonly signal?: AbortSignal | undefined;
}

/** Secrets are masked in every property. Codes and schedule ids are stable, but the wording may change. */
export interface VerificationResult {
  /** Corresponds to the exit codes 0, 1 and 3. */
  readonly verdict: 'passed' | 'failed' | 'inconclusive';
  /** The schedules' findings, grouped by probable cause. A verification can also fail without one, so check `verdict`. */
  readonly bugs: readonly {
    /** For example, `Duplicated in stock`. */
    readonly name: string;
    /** A finding code, such as `lost` or `doubled`. */
    readonly code: string;
    /** `inconclusive` if the bug is only suspected, and `known` if the service file accepts it. */
    readonly severity: 'failed' | 'warning' | 'inconclusive' | 'known';
    /** The ids of the schedules that show the bug, for the `replay` option. */
    readonly schedules: readonly string[];
  }[];
  /** As in `--reporter json`: the schedules that are not in `skipped`, and any failures outside a schedule. */
  readonly cases: readonly {
    readonly name: string;
    readonly status: 'passed' | 'failed' | 'inconclusive';
    readonly durationMs: number;
    readonly findings: readonly { readonly code: string; readonly text: string }[];
  }[];
  /** As in `--reporter json`: the warnings, the schedules of known bugs, and those that cannot apply or are undecided. */
  readonly skipped: readonly { readonly name: string; readonly code: string; readonly text: string }[];
  /** The English report that the command prints. */
  readonly text: string;
  /** Warnings about the service file, and SQL statements that did not run as written; empty if there are none. */
  readonly notes: string;
}
