// What main.mjs was asked to run.

import { globSync } from 'tinyglobby';

export const selection = JSON.parse(process.env.INBOX_SIM_SERVICES!) as {
  folder: string;
  names: string[];
  repeat: number;
  isBuildOnly: boolean;
  flags: string[];
};

/** Returns the folders that match `pattern`, and that a name such as `labelled/2` selects. The name must start with `prefix`. */
export function selectFolders(pattern: string, prefix = ''): string[] {
  const folders = globSync(pattern, { cwd: import.meta.dirname, onlyDirectories: true, expandDirectories: false });
  return folders.filter((folder) => selection.names.some((name) => (prefix + folder).startsWith(name))).sort();
}
