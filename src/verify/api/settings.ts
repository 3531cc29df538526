// Keep the imports light: `--help` loads this file.

import type { Address } from '../../servers/wire/kafka/cluster.ts';

/** The options of a verification, named like the flags of `verify`. */
export interface VerifySettings {
  readonly postgres?: string | undefined;
  readonly lang?: string | undefined;
  readonly send?: readonly string[] | undefined;
  readonly schema?: readonly string[] | undefined;
  readonly setup?: readonly string[] | undefined;
  readonly kafka?: Address | undefined;
  /** The recovery timeout as typed. The loader validates it like the value in a service file. */
  readonly recoveryTimeout?: string | undefined;
  /** The total time limit, in milliseconds. */
  readonly budget: number;
  /** How long to try new stress seeds, in milliseconds; 0 for none. */
  readonly stress?: number | undefined;
  readonly workers?: number | undefined;
  readonly shard?: { readonly index: number; readonly count: number } | undefined;
  readonly list?: boolean | undefined;
  readonly quick?: boolean | undefined;
  readonly failed?: boolean | undefined;
  /** The ids or kinds of the schedules to replay. */
  readonly replay?: readonly string[] | undefined;
  readonly verbose?: boolean | undefined;
  readonly fresh?: boolean | undefined;
  readonly strict?: boolean | undefined;
  readonly isolate?: boolean | undefined;
  readonly keepWrites?: readonly string[] | undefined;
}

/** In milliseconds. The `stress` time is added to it. */
export const defaultBudget = 30 * 60_000;
export const verifyLimits = { budget: 24 * 3_600_000, workers: 64, shards: 1000 };
