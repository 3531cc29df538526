// A page has no file system, so the files that its scenario reads are embedded in it.

import type { ReadFile } from '../../common/yaml/read-file.ts';
import { isSql } from '../../servers/postgres/migrations/tool.ts';
import { loadScenario } from '../scenario/load.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { relativeFileReader, type ScenarioFile } from './scenario-files.ts';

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
  const loaded = loadScenario(text, Object.assign(read, { list: fromDisk.list }));
  const readFiles = Object.fromEntries(textsByPath);
  return loaded.kind === 'scenario' ? withoutSkippedSql(readFiles, text, loaded.scenario) : readFiles;
}

/** The search for a folder's tool also reads files that do not run. A page needs them only if they identify the tool. */
function withoutSkippedSql(files: AttachedFiles, text: string, scenario: Scenario): AttachedFiles {
  const databases = [scenario, ...scenario.branches].flatMap((owner) => owner.databases ?? []);
  const schemaFiles = databases.flatMap(({ schema }) => (schema.kind === 'custom' ? schema.files : []));
  const applied = new Set(schemaFiles.map(({ name }) => splitPath(name).join('/')));
  const used = Object.fromEntries(Object.entries(files).filter(([path]) => !isSql(path) || applied.has(path)));
  if (Object.keys(used).length === Object.keys(files).length) return files;
  const reloaded = loadScenario(text, readAttached(used));
  const isSame = reloaded.kind === 'scenario' && JSON.stringify(reloaded.scenario) === JSON.stringify(scenario);
  return isSame ? used : files;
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
