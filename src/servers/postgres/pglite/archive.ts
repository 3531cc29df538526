// The archive is a tar of a PostgreSQL data directory. The build creates it, because `initdb` takes seconds and loading
// the files does not.

import { PGlite } from '@electric-sql/pglite';
import { platform } from '#platform';
import { limits } from '../../../common/base/limits.ts';
import { Cluster } from '../backends/cluster.ts';
import { bootstrapSql, serverSettings } from './bootstrap.ts';
import { readTar } from './tar.ts';

const { files } = platform;

/** The name includes PGlite's version and a hash of the setup, so an outdated archive is never found. */
export function archivePath(): string {
  const hash = platform.sha256(bootstrapSql + serverSettings.join('\n')).slice(0, 8);
  return files.packagePath(`dist/postgres/data-${platform.pgliteVersion()}-${hash}.tar`);
}

/** Reads the archive for the installed PGlite version. Returns null if there is none. */
export function readArchive(): Uint8Array | null {
  const path = archivePath();
  return files.exists(path) ? files.read(path) : null;
}

/** Runs `initdb` and the bootstrap SQL in a plain PGlite, and dumps the data directory. */
export async function createArchive(): Promise<Uint8Array> {
  const postgresqlconf = [...serverSettings];
  const pglite = await PGlite.create({ postgresqlconf, initDbStartParams: ['--wal-segsize=1'] });
  const statements = [
    bootstrapSql,
    // The template databases are two thirds of a cluster, and this cluster never runs CREATE DATABASE.
    'UPDATE pg_database SET datistemplate = false',
    'DROP DATABASE template0',
    'DROP DATABASE template1',
    'VACUUM FULL',
    'VACUUM FREEZE',
    'CHECKPOINT',
  ];
  for (const statement of statements) await pglite.exec(statement);
  const archive = await pglite.dumpDataDir('none');
  await pglite.close();
  return new Uint8Array(await archive.arrayBuffer());
}

/** Starts PostgreSQL, which takes over the bytes of `archive`. `module` comes from `compilePostgres()`. */
export function startCluster(module: object, archive: Uint8Array): Promise<Cluster> {
  // One more backend serves the admin connection.
  const maxBackends = limits.backends + 1;
  return Cluster.start({ module, dataFiles: readTar(archive), settings: serverSettings, maxBackends });
}
