import { resolve } from 'node:path';
import { findNamedPaths, pathKind } from '../../common/launch/named-paths.ts';
import type { Command, Service } from '../service-file/service.ts';
import { fillTemplate } from '../service-file/template.ts';

/** A placeholder for values that are known only while a schedule runs. No path can contain it. */
const unknownValue = '\0';

export function listCommands({ setup, input, processes, helpers }: Service): Command[] {
  const steps = [...setup, ...input].filter((step) => step.kind === 'run');
  return [...steps, ...processes, ...helpers];
}

/** Returns the possible working directories of the service's commands, and the files that they mention. */
export function findCommandPaths(service: Service): { folders: string[]; files: string[] } {
  const { folder } = service;
  const lookup = (name: string) => {
    if (name === 'folder') return folder;
    if (name.startsWith('env.')) return process.env[name.slice('env.'.length)] ?? '';
    return service.envFileValues?.get(name) ?? unknownValue;
  };
  const folders = new Set([folder]);
  const files = new Set<string>();
  for (const { run, cwd, env } of listCommands(service)) {
    const workingFolder = resolve(folder, fillTemplate(cwd, lookup));
    // Templates are filled in word by word, because a substituted value always stays one word.
    const named = findNamedPaths(run, pathKind(workingFolder) === 'folder' ? workingFolder : folder, (word) =>
      fillWord(word, lookup),
    );
    for (const path of named.files) files.add(path);
    // Only files count here, because a variable such as HOME names a directory that the service does not work in.
    for (const value of Object.values({ ...service.env, ...env })) {
      const paths = named.folders.map((base) => resolve(base, fillTemplate(value, lookup)));
      for (const path of paths) if (pathKind(path) === 'file') files.add(path);
    }
    for (const base of named.folders) folders.add(base);
  }
  return { folders: [...folders], files: [...files] };
}

/** Fills in templates leniently. A word may contain an incomplete template, which `fillTemplate` would reject. */
function fillWord(word: string, lookup: (name: string) => string): string {
  return word.replace(/\$\{([^}]*)\}/g, (_, name: string) => lookup(name));
}
