import type { Operation } from './names.ts';

/** An operation, and the line of inline code that sends it, counted from 1. */
export interface OperationSite {
  readonly operation: Operation;
  readonly codeLine?: number | undefined;
}

/** Whether a fault or a pause at `target` counts the operation `sent`. A target without a line counts every line. */
export function matchesSite(target: OperationSite, sent: OperationSite): boolean {
  return target.operation === sent.operation && (target.codeLine === undefined || target.codeLine === sent.codeLine);
}

export function countAtSite(target: OperationSite, sent: readonly OperationSite[]): number {
  return sent.filter((site) => matchesSite(target, site)).length;
}

/** Such as `commit` or `line 4`. Snapshots hold this text. */
export function siteText({ operation, codeLine }: OperationSite): string {
  return codeLine === undefined ? operation : `line ${codeLine}`;
}
