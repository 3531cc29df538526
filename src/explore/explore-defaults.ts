// Shared by `explore` and the playground's search. Keep it light: the page and `--help` load this file.

export const defaultBudget = { schedules: 10_000 } as const;

/** When to stop an unfinished search. */
export type Budget = { readonly schedules: number } | { readonly milliseconds: number };

/** With `--program` or `--postgres`, a schedule may take milliseconds or seconds. */
export const defaultStatelessBudget = { milliseconds: 60_000 } as const;

/** The maximum or the range of each numeric option. */
export const exploreBounds = {
  faults: 9,
  depth: [1, 99],
  processes: [1, 8],
  workers: [1, 64],
  samples: 1_000_000,
  seed: 999_999_999,
} as const;
