// Decides which tool a folder belongs to, and so which of its files run, and in what order.

import type { SkipReason } from '../../../common/model/diagnostic.ts';
import { rejectForeignMigrations } from './foreign.ts';
import { planByName } from './plain.ts';
import { downName, type Folder, InvalidMigration, isSql, padNumbers, sortBy, type Tool } from './tool.ts';
import { dbmate } from './tools/dbmate.ts';
import { drizzle } from './tools/drizzle.ts';
import { flyway } from './tools/flyway.ts';
import { goose, sqlMigrate } from './tools/goose.ts';
import { liquibase, liquibaseChangelog } from './tools/liquibase.ts';
import { myBatis, nodePgMigrate, tern } from './tools/one-section.ts';
import { golangMigrate, postgrator, prisma } from './tools/whole-file.ts';
import { yoyo } from './tools/yoyo.ts';

/** The strongest signs come first. For example, people name Liquibase files as Flyway does, but not the reverse. */
const tools: readonly Tool[] = [
  drizzle,
  liquibaseChangelog,
  prisma,
  golangMigrate,
  postgrator,
  goose,
  dbmate,
  sqlMigrate,
  liquibase,
  flyway,
  tern,
  myBatis,
  yoyo,
  nodePgMigrate,
];

export const detectTool = (folder: Folder): Tool | undefined => tools.find((tool) => tool.recognizes(folder));

export interface SkippedFile {
  readonly file: string;
  readonly why: SkipReason;
  readonly tool?: string;
}

export interface FolderPlan {
  /** The files that build a new database, in the order in which they run. */
  readonly applied: readonly { readonly path: string; readonly tool: Tool | undefined }[];
  /** The skipped files, except those that are clearly not meant to run. */
  readonly skipped: readonly SkippedFile[];
}

/** @throws InvalidMigration */
export function planFolder(folder: Folder): FolderPlan {
  rejectForeignMigrations(folder);
  return planWithTool(folder) ?? planWithoutTool(folder);
}

function planWithTool(folder: Folder): FolderPlan | null {
  const tool = detectTool(folder);
  if (!tool) return null;
  const selected = tool.select(folder);
  const applied = selected.map((path) => ({ path, tool }));
  if (tool === liquibase) return { applied, skipped: planPlainFiles(folder.paths, folder).skipped };
  const selectedPaths = new Set(selected);
  const skipped = folder.paths
    .filter((path) => isSql(path) && !selectedPaths.has(path) && !downName.test(path) && !tool.omits?.(path))
    .map(
      (file): SkippedFile =>
        tool === flyway ? { file, why: 'not-flyway' } : { file, why: 'not-read', tool: tool.name },
    );
  return { applied, skipped };
}

/** The files run in natural order. A subfolder that belongs to a tool takes its place in that order as a whole. */
function planWithoutTool(folder: Folder): FolderPlan {
  const toolPlans = findToolFolders(folder, '');
  const plainPaths = folder.paths.filter((path) => !toolPlans.some(({ prefix }) => path.startsWith(prefix)));
  const plain = planPlainFiles(plainPaths, folder);
  const items = [...plain.applied.map((file) => ({ prefix: file.path, applied: [file] })), ...toolPlans];
  return {
    applied: sortBy(items, ({ prefix }) => padNumbers(prefix)).flatMap(({ applied }) => applied),
    skipped: [...plain.skipped, ...toolPlans.flatMap(({ skipped }) => skipped)],
  };
}

function planPlainFiles(paths: readonly string[], folder: Folder): FolderPlan {
  const { applied, likelyDown } = planByName(paths.filter(isSql), folder);
  return {
    applied: applied.map((path) => ({ path, tool: undefined })),
    skipped: likelyDown.map((file) => ({ file, why: 'looks-down' })),
  };
}

/** `folder` is at `outerPrefix`, with which the paths in the result start. */
function findToolFolders(folder: Folder, outerPrefix: string): (FolderPlan & { readonly prefix: string })[] {
  const groups = Map.groupBy(folder.paths, (path) => path.slice(0, path.indexOf('/') + 1));
  return [...groups].flatMap(([name, paths]) => {
    if (name === '' || downFolder.test(name)) return [];
    const prefix = outerPrefix + name;
    const subfolder: Folder = {
      paths: paths.map((path) => path.slice(name.length)),
      text: (path) => folder.text(name + path),
    };
    return planSubfolder(subfolder, prefix) ?? findToolFolders(subfolder, prefix);
  });
}

const downFolder = /^(?:down|undo|rollback|revert)\/$/i;

function planSubfolder(folder: Folder, prefix: string): (FolderPlan & { readonly prefix: string }) | null {
  try {
    const plan = planWithTool(folder);
    if (!plan) return null;
    return {
      prefix,
      applied: plan.applied.map((file) => ({ ...file, path: prefix + file.path })),
      skipped: plan.skipped.map((skipped) => ({ ...skipped, file: prefix + skipped.file })),
    };
  } catch (error) {
    if (!(error instanceof InvalidMigration)) throw error;
    throw new InvalidMigration(error.why, { ...error.place, path: prefix + (error.place.path ?? '') });
  }
}
