import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Service } from '../service-file/service.ts';
import { fillTemplate } from '../service-file/template.ts';

/** A placeholder for values that are known only while a schedule runs. No path can contain it. */
const unknownValue = '\0';

/** Matches a quoted string, which may be a path with spaces or a nested shell command. */
const quotedString = /(?<=")[^"]+(?=")|(?<=')[^']+(?=')/g;
const unquotedWord = /[^\s"'`;&|()<>=,]+/g;

/**
 * Returns the possible working directories of the service's commands, and the files that they mention. Any word that is
 * an existing path counts, so forms such as `cd api` or `make -C api` need no special handling.
 */
export function findCommandPaths(service: Service): { folders: string[]; files: string[] } {
  const { folder, setup, processes, helpers, input } = service;
  const steps = [...setup, ...input].filter((step) => step.kind === 'run');
  const lookup = (name: string) => {
    if (name === 'folder') return folder;
    if (name.startsWith('env.')) return process.env[name.slice('env.'.length)] ?? '';
    return service.envFileValues?.get(name) ?? unknownValue;
  };
  const folders = new Set([folder]);
  const files = new Set<string>();
  for (const { run, cwd, env } of [...steps, ...processes, ...helpers]) {
    const workingFolder = resolve(folder, fillTemplate(cwd, lookup));
    const baseFolders = new Set([pathKind(workingFolder) === 'folder' ? workingFolder : folder]);
    // Split into words before filling in templates, because a substituted value always stays one word.
    for (const word of [...(run.match(unquotedWord) ?? []), ...(run.match(quotedString) ?? [])]) {
      for (const path of [...baseFolders].map((base) => resolve(base, fillWord(word, lookup)))) {
        if (pathKind(path) === 'folder' && path !== '/') baseFolders.add(path);
        if (pathKind(path) === 'file') files.add(path);
      }
    }
    // Only files count here, because a variable such as HOME names a directory that the service does not work in.
    for (const value of Object.values({ ...service.env, ...env })) {
      const paths = [...baseFolders].map((base) => resolve(base, fillTemplate(value, lookup)));
      for (const path of paths) if (pathKind(path) === 'file') files.add(path);
    }
    for (const base of baseFolders) folders.add(base);
  }
  return { folders: [...folders], files: [...files] };
}

/** Fills in templates leniently. A word may contain an incomplete template, which `fillTemplate` would reject. */
function fillWord(word: string, lookup: (name: string) => string): string {
  return word.replace(/\$\{([^}]*)\}/g, (_, name: string) => lookup(name));
}

function pathKind(path: string): 'folder' | 'file' | null {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch {
    return null;
  }
}
