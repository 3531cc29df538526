import { type Dirent, existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { databaseCount } from '../model/database-names.ts';
import type { Service } from '../service-file/service.ts';
import { findCommandPaths } from './command-paths.ts';
import { hasListener } from './ports.ts';

/** Something that could make the service connect to the user's real data. */
export type DataRisk =
  /** A library such as dotenv may take addresses from this file. The path is absolute. */
  | { readonly kind: 'env-file'; readonly path: string }
  /** This folder was too large to search completely for env files. */
  | { readonly kind: 'too-large'; readonly path: string }
  /** A service that ignores our addresses would reach this program. */
  | { readonly kind: 'listener'; readonly server: 'postgres' | 'kafka'; readonly port: number };

/** `.env`, `.env.local`, `.env.production`, `app.env` and `.flaskenv`. */
const envFile = /^\.env(?:[.-].+)?$|\.env$|^\.flaskenv$/;
/** Sample and backup files, which no program reads. */
const sampleFile = /(?:^|[._-])(?:examples?|sample|template|tmpl|tpl|dist|schema|bak|orig)(?:$|[._-])/i;

/** Folders with third-party or generated code. */
const thirdPartyFolder = /^(?:node_modules|vendor|site-packages|__pycache__|\.git|\.hg)$/;
const thirdPartyMarker = /^(?:pyvenv\.cfg|CACHEDIR\.TAG)$/;

/** Looks for env files and for listeners on the default ports, without reading those files or opening connections. */
export async function findDataRisks(
  service: Service,
  ports: Readonly<Record<'postgres' | 'kafka', number>> = { postgres: 5432, kafka: 9092 },
  maxFolders = 20_000,
): Promise<DataRisk[]> {
  const { folders, files } = findCommandPaths(service);
  // dotenv for Python searches upwards from the source file, and a program may change to any folder below.
  const ancestors = [...folders, ...files.map((file) => dirname(file))].flatMap(upToProjectRoot);
  const subtrees = folders.map((path) => ({ path, ...foldersBelow(path, maxFolders) }));
  const searchedFolders = new Set([...ancestors, ...subtrees.flatMap(({ found }) => found)]);
  const risks = [...searchedFolders].flatMap(envFilesIn).map((path): DataRisk => ({ kind: 'env-file', path }));
  for (const { path, isComplete } of subtrees) if (!isComplete) risks.push({ kind: 'too-large', path });
  for (const server of ['postgres', 'kafka'] as const) {
    if (await hasListener(ports[server])) risks.push({ kind: 'listener', server, port: ports[server] });
  }
  return risks;
}

/** Whether the first input may be sent before a database login, because nothing points to a real database. */
export async function mayAssumeLazyLogin(service: Service): Promise<boolean> {
  const { connects, mustConnectFirst } = service.postgres;
  if (connects !== 'at-start' || mustConnectFirst || databaseCount(service) > 1) return false;
  return service.isolate === true || (await findDataRisks(service)).length === 0;
}

/** Lists folders breadth-first. A symbolic link is listed, but the search does not descend into it. */
function foldersBelow(root: string, limit: number): { found: string[]; isComplete: boolean } {
  const queue = [root];
  const found: string[] = [];
  for (const folder of queue) {
    if (found.length >= limit) return { found, isComplete: false };
    const entries = entriesIn(folder);
    if (folder !== root && entries.some(({ name }) => thirdPartyMarker.test(name))) continue;
    found.push(folder);
    for (const entry of entries.filter(({ name }) => !thirdPartyFolder.test(name))) {
      if (entry.isDirectory()) queue.push(join(folder, entry.name));
      else if (entry.isSymbolicLink()) found.push(join(folder, entry.name));
    }
  }
  return { found, isComplete: true };
}

const projectFiles =
  /^(?:go\.(?:mod|work)|package\.json|pom\.xml|(?:settings|build)\.gradle(?:\.kts)?|pyproject\.toml|requirements\.txt|Cargo\.toml|.*\.sln|(?:docker-)?compose\.ya?ml)$/;

/**
 * Returns the folder and its ancestors up to the project root. The root is the nearest folder with `.git`, or else the
 * topmost one below the home folder that has a project file.
 */
function upToProjectRoot(folder: string): string[] {
  const chain = [folder];
  for (let current = folder; dirname(current) !== current; current = dirname(current)) chain.push(dirname(current));
  const repositoryIndex = chain.findIndex((directory) => existsSync(join(directory, '.git')));
  if (repositoryIndex >= 0) return chain.slice(0, repositoryIndex + 1);
  const belowHome = chain.slice(0, chain.indexOf(homedir()));
  const projectIndex = belowHome.findLastIndex((directory) =>
    namesIn(directory).some((name) => projectFiles.test(name)),
  );
  return chain.slice(0, Math.max(0, projectIndex) + 1);
}

function envFilesIn(folder: string): string[] {
  return namesIn(folder)
    .filter((name) => envFile.test(name) && !sampleFile.test(name))
    .map((name) => join(folder, name))
    .filter(hasContent);
}

/**
 * Whether the path is a non-empty file or a named pipe, which password managers use. A `.env` directory is usually a
 * Python virtual environment.
 */
function hasContent(path: string): boolean {
  try {
    const stats = statSync(path);
    return stats.isFIFO() || (stats.isFile() && stats.size > 0);
  } catch {
    return false;
  }
}

function namesIn(folder: string): string[] {
  return entriesIn(folder).map(({ name }) => name);
}

function entriesIn(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((one, other) => (one.name < other.name ? -1 : 1));
  } catch {
    return [];
  }
}
