// Writes the PostgreSQL archive into `dist/postgres`, and checks the assumptions about PGlite.

import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { archivePath, createArchive } from '../servers/postgres/pglite/archive.ts';
import { checkPglite } from './pglite-check.ts';

export async function buildPostgres(): Promise<void> {
  await writeArchive();
  await checkPglite();
}

/** Creates the archive if it is missing, and removes outdated ones. */
async function writeArchive(): Promise<void> {
  const path = archivePath();
  const folder = dirname(path);
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) {
    const file = join(folder, name);
    if (file !== path) rmSync(file);
  }
  if (existsSync(path)) return;
  const archive = await createArchive();
  // Write, then rename, so that an interrupted build never leaves a partial archive under the final name.
  writeFileSync(`${path}.part`, archive);
  renameSync(`${path}.part`, path);
}
