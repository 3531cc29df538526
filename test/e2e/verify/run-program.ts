import type { SpawnOptions } from 'node:child_process';
import { type CliResult, program } from '../../support/cli.ts';
import { testBudget } from '../../support/verify/shop.ts';

/** Like `program`, but kills a command that hangs and fails with its output, which a test timeout would not show. */
export async function runProgram(args: readonly string[], options: SpawnOptions): Promise<CliResult> {
  const result = await program(args, { timeout: testBudget, killSignal: 'SIGKILL', ...options });
  if (result.signal === null) return result;
  throw new Error(`inbox-sim ${args.join(' ')} did not finish (${result.signal}):\n${result.out}\n${result.err}`);
}
