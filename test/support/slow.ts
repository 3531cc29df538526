import { describe, test } from 'vitest';

/** `npm test` passes `--mode quick`, and allows a file with no test left. Without that mode, the slow tests run too. */
const isQuick = process.env.MODE === 'quick';

const leaveOut = () => {};

/**
 * Marks the tests that `npm test` leaves out: exhaustive searches, a suite repeated on a second engine, and further cases
 * that each start a process or PostgreSQL. Keep a quick test of the same kind next to them. They are left undefined
 * instead of skipped, so that a skipped test always means a mistake.
 */
export const slow = {
  test: (isQuick ? leaveOut : test) as (name: string, run: () => unknown, timeout?: number) => void,
  describe: (isQuick ? leaveOut : describe) as (name: string, define: () => void) => void,

  /** The rows of a table test. A row stays in `npm test` if it is in `except`, or if one of its fields is. */
  rows<const Row>(rows: readonly Row[], { except = [] }: { readonly except?: readonly unknown[] } = {}): Row[] {
    const has = (row: Row, value: unknown) =>
      row === value || (typeof row === 'object' && row !== null && Object.values(row).includes(value));
    const unused = except.filter((value) => !rows.some((row) => has(row, value)));
    if (unused.length > 0) throw new Error(`no row has ${unused.join(', ')}`);
    return rows.filter((row) => !isQuick || except.some((value) => has(row, value)));
  },
};
