// A page has no file system, so the files that its scenario reads are embedded in it.

import type { ReadFile } from '../../common/yaml/read-file.js';
import { loadScenario } from '../scenario/load.js';
import { relativeFileReader, type ScenarioFile } from './scenario-files.js';

type AttachedFiles = NonNullable<ScenarioFile['attached']>;

/** Reads the included files and SQL files that the scenario references. */
export function filesToAttach({ path, text }: ScenarioFile): AttachedFiles {
  const fromDisk = relativeFileReader(path);
  const textsByPath = new Map<string, string>();
  const read: ReadFile = (name) => {
    const file = fromDisk(name);
    if ('text' in file) textsByPath.set(splitPath(name).join('/'), file.text);
    return file;
  };
  loadScenario(text, Object.assign(read, { list: fromDisk.list }));
  return Object.fromEntries(textsByPath);
}

export function readAttached(attached: AttachedFiles): ReadFile {
  const texts = new Map(Object.entries(attached));
  const read: ReadFile = (name) => {
    const text = texts.get(splitPath(name).join('/'));
    return text === undefined ? { problem: 'missing' } : { text };
  };
  const list: ReadFile['list'] = (name) => {
    const prefix = [...splitPath(name), ''].join('/');
    const pathsInFolder = [...texts.keys()].filter((path) => path.startsWith(prefix));
    const names = new Set(pathsInFolder.flatMap((path) => path.slice(prefix.length).split('/', 1)));
    return names.size > 0 ? { names: [...names] } : null;
  };
  return Object.assign(read, { list });
}

function splitPath(path: string): string[] {
  return path.split('/').filter((segment) => segment !== '' && segment !== '.');
}
