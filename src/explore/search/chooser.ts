/**
 * Makes every choice of what happens next in a run. Options come in a fixed order, and `choose` returns an index into
 * them. It may return a promise, so that it can ask the user.
 */
export interface Chooser {
  choose(label: string, options: readonly string[]): number | Promise<number>;
}
