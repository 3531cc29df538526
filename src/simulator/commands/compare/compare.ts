import { withCommand } from '../scenario-command.ts';
import type { CompareFlags } from './compare-flags.ts';

/** Starts PostgreSQL, then loads and runs the rest of the command. Returns the exit code. */
export async function compare(
  target: string,
  left: string,
  right: string | undefined,
  flags: CompareFlags,
): Promise<number> {
  return withCommand(target, flags, async (command) => {
    const { compareVariants } = await import('./compare-variants.ts');
    return compareVariants(command, [left, right]);
  });
}
