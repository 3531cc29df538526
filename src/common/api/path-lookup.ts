import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const firstWord = /^\S+/;

/** PowerShell prefers `npx.ps1` to `npx.cmd`, and the default execution policy of Windows PowerShell 5.1 blocks it. */
export function withCmdShim(command: string, env = process.env): string {
  if (process.platform !== 'win32') return command;
  return command.replace(firstWord, (program) =>
    findOnPath(`${program}.ps1`, env) && findOnPath(`${program}.cmd`, env) ? `${program}.cmd` : program,
  );
}

export function findOnPath(file: string, env = process.env): string | undefined {
  // Windows spells it `Path`, and a copy of `process.env` is case-sensitive.
  const folders = (env.PATH ?? env.Path ?? '').split(delimiter);
  const paths = folders.map((folder) => join(folder, file));
  // An entry such as `.` leaves the bare file name, which is skipped.
  return paths.find((path) => path !== file && existsSync(path));
}
