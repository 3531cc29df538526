import { existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { Service } from '../../service/service.js';
import { fillTemplate } from '../../service/template.js';
import { isListenedOn } from './ports.js';

/** Something that could lead the service to the user's real data. */
export type Danger =
  /** A library such as dotenv may take addresses from this file. The path is absolute. */
  | { readonly kind: 'env-file'; readonly path: string }
  /** A service that ignores our addresses would reach this program. */
  | { readonly kind: 'listener'; readonly server: 'postgres' | 'kafka'; readonly port: number };

/** `.env`, `.env.local`, `.env.production`, `app.env` and `.flaskenv`. */
const envFile = /^\.env(?:[.-].+)?$|\.env$|^\.flaskenv$/;
/** No program reads these. */
const sample = /(?:^|[._-])(?:examples?|sample|template|tmpl|tpl|dist|schema|bak|orig)(?:$|[._-])/i;

/** Stands for a value that exists only in a schedule. No path contains it. */
const unknown = '\0';

/** Reads no file and connects to nothing. */
export async function findDangers(
  service: Service,
  ports: Readonly<Record<'postgres' | 'kafka', number>> = { postgres: 5432, kafka: 9092 },
): Promise<Danger[]> {
  const folders = new Set(workingFolders(service).flatMap(upToProjectRoot));
  const dangers = [...folders].flatMap(envFilesIn).map((path): Danger => ({ kind: 'env-file', path }));
  for (const server of ['postgres', 'kafka'] as const) {
    if (await isListenedOn(ports[server])) dangers.push({ kind: 'listener', server, port: ports[server] });
  }
  return dangers;
}

/** The service's own folder always counts, because dotenv for Python searches from the source file. */
function workingFolders({ folder, setup, processes }: Service): string[] {
  const lookup = (name: string) => {
    if (name === 'folder') return folder;
    return name.startsWith('env.') ? (process.env[name.slice('env.'.length)] ?? '') : unknown;
  };
  const commands = [...setup.filter((step) => step.kind === 'run'), ...processes];
  const written = commands.map(({ cwd }) => fillTemplate(cwd, lookup)).filter((cwd) => !cwd.includes(unknown));
  return [folder, ...written.map((cwd) => resolve(folder, cwd))];
}

const projectFiles =
  /^(?:go\.(?:mod|work)|package\.json|pom\.xml|(?:settings|build)\.gradle(?:\.kts)?|pyproject\.toml|requirements\.txt|Cargo\.toml|.*\.sln|(?:docker-)?compose\.ya?ml)$/;

/** The root is the nearest folder with `.git`, or else the farthest one below the home folder with a project's file. */
function upToProjectRoot(folder: string): string[] {
  const chain = [folder];
  for (let at = folder; dirname(at) !== at; at = dirname(at)) chain.push(dirname(at));
  const repository = chain.findIndex((each) => existsSync(join(each, '.git')));
  if (repository >= 0) return chain.slice(0, repository + 1);
  const belowHome = chain.slice(0, chain.indexOf(homedir()));
  const project = belowHome.findLastIndex((each) => namesIn(each).some((name) => projectFiles.test(name)));
  return chain.slice(0, Math.max(0, project) + 1);
}

function envFilesIn(folder: string): string[] {
  return namesIn(folder)
    .filter((name) => envFile.test(name) && !sample.test(name))
    .map((name) => join(folder, name))
    .filter(hasContent);
}

/** A Python virtual environment is often a folder named `.env`. A password manager may put a pipe there. */
function hasContent(path: string): boolean {
  try {
    const stats = statSync(path);
    return stats.isFIFO() || (stats.isFile() && stats.size > 0);
  } catch {
    return false;
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}
