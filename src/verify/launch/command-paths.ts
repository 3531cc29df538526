import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Service } from '../service-file/service.js';
import { fillTemplate } from '../service-file/template.js';

/** Stands for a value that exists only in a schedule. No path contains it. */
const unknown = '\0';

/** A quoted text, which may be a path with blanks, or the command of a second shell. */
const quoted = /(?<=")[^"]+(?=")|(?<=')[^']+(?=')/g;
const bare = /[^\s"'`;&|()<>=,]+/g;

/**
 * The folders in which the commands of a service may work, and the files that they name. Any word of a command counts if
 * it is an existing path, so no list of forms such as `cd api` or `make -C api` is needed.
 */
export function pathsOfCommands(service: Service): { folders: string[]; files: string[] } {
  const { folder, setup, processes, helpers, input } = service;
  const steps = [...setup, ...input].filter((step) => step.kind === 'run');
  const lookup = (name: string) => {
    if (name === 'folder') return folder;
    return name.startsWith('env.') ? (process.env[name.slice('env.'.length)] ?? '') : unknown;
  };
  const [folders, files] = [new Set([folder]), new Set<string>()];
  for (const { run, cwd, env } of [...steps, ...processes, ...helpers]) {
    const start = resolve(folder, fillTemplate(cwd, lookup));
    const bases = new Set([kindOf(start) === 'folder' ? start : folder]);
    // The words are found before the templates are filled in, because a value stays one word.
    for (const word of [...(run.match(bare) ?? []), ...(run.match(quoted) ?? [])]) {
      for (const path of [...bases].map((base) => resolve(base, fillWord(word, lookup)))) {
        if (kindOf(path) === 'folder' && path !== '/') bases.add(path);
        if (kindOf(path) === 'file') files.add(path);
      }
    }
    // A variable such as HOME names a folder in which the service does not work, so only files count.
    for (const value of Object.values({ ...service.env, ...env })) {
      const paths = [...bases].map((base) => resolve(base, fillTemplate(value, lookup)));
      for (const path of paths) if (kindOf(path) === 'file') files.add(path);
    }
    for (const base of bases) folders.add(base);
  }
  return { folders: [...folders], files: [...files] };
}

/** A word may be a part of a template, which `fillTemplate` would refuse. */
function fillWord(word: string, lookup: (name: string) => string): string {
  return word.replace(/\$\{([^}]*)\}/g, (_, name: string) => lookup(name));
}

function kindOf(path: string): 'folder' | 'file' | null {
  try {
    return statSync(path).isDirectory() ? 'folder' : 'file';
  } catch {
    return null;
  }
}
