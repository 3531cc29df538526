import type { EngineLimits } from './watchdog.ts';

/** The user's overrides of `limits.engine`. */
export interface LimitOptions {
  /** In milliseconds. */
  readonly statementTimeout?: number | undefined;
  /** In milliseconds. */
  readonly scenarioTimeout?: number | undefined;
  /** In MiB. */
  readonly memoryLimit?: number | undefined;
  readonly maxRows?: number | undefined;
}

const maxMilliseconds = 24 * 3_600_000;

/** Each limit is an integer in its range, both ends included. */
export const limitRanges: Readonly<Record<keyof LimitOptions, readonly [min: number, max: number]>> = {
  statementTimeout: [1, maxMilliseconds],
  scenarioTimeout: [1, maxMilliseconds],
  // PGlite alone needs about 256 MiB.
  memoryLimit: [256, 65_536],
  maxRows: [1, 10_000_000],
};

const bytesPerMebibyte = 1024 * 1024;

export function toEngineLimits(options: LimitOptions): Partial<EngineLimits> {
  const { statementTimeout, scenarioTimeout, memoryLimit, maxRows } = options;
  return {
    ...(statementTimeout === undefined ? {} : { statementMilliseconds: statementTimeout }),
    ...(scenarioTimeout === undefined ? {} : { scenarioMilliseconds: scenarioTimeout }),
    ...(memoryLimit === undefined ? {} : { residentBytes: memoryLimit * bytesPerMebibyte }),
    ...(maxRows === undefined ? {} : { rowsPerAnswer: maxRows }),
  };
}

/** Raises the timeout to 24 hours. `explore` has its own budget, and an interactive run ends when the user quits. */
export function withoutScenarioTimeout<T extends LimitOptions>(options: T): T {
  return { ...options, scenarioTimeout: maxMilliseconds };
}

/** @throws RangeError if a limit is outside its range. */
export function checkLimits(options: LimitOptions): void {
  for (const [name, [min, max]] of Object.entries(limitRanges)) {
    const value = options[name as keyof LimitOptions];
    if (value === undefined || (Number.isInteger(value) && value >= min && value <= max)) continue;
    throw new RangeError(`${name} is ${String(value)}; it is a whole number from ${min} to ${max}`);
  }
}
