// The menu runs each command in a child process, and marks that process with an environment variable.

import { spawn } from 'node:child_process';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { ignoreCtrlCDuring } from '../../terminal/interrupt.ts';

/** The rows that a report leaves free for the menu's question about what comes next. */
export const rowsForNextStep = 7;

export function isMenuChild(): boolean {
  return Boolean(process.env.INBOX_SIM_MENU);
}

/** Returns the exit code. For a lesson or a challenge, success means that the student finished it and goes on. */
export async function runMenuChild(args: readonly string[]): Promise<number> {
  // Leave the input to the child process.
  process.stdin.pause();
  const code = await ignoreCtrlCDuring(
    () =>
      new Promise<number>((resolve, reject) => {
        const child = spawn(process.execPath, [process.argv[1] ?? '', ...args], {
          stdio: 'inherit',
          env: { ...process.env, INBOX_SIM_MENU: '1' },
        });
        child.on('error', reject);
        child.on('close', (exitCode) => resolve(exitCode ?? exitCodes.interrupted));
      }),
  );
  process.stdin.resume();
  return code;
}
