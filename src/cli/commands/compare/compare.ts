import { startCommand } from '../scenario-command.js';
import type { CompareFlags } from './compare-flags.js';

/** Plays a scenario on two variants and writes what they do differently. Returns the exit code. */
export async function compare(wanted: string, left: string, right: string, flags: CompareFlags): Promise<number> {
  const command = startCommand(wanted, flags);
  const { compareVariants } = await import('./compare-variants.js');
  return compareVariants(command, [left, right]);
}
