// The archive is a tar of a PostgreSQL data directory. The build creates it, because `initdb` takes seconds and loading
// the files does not.

import { platform } from '#platform';
import { Backend } from './backend.js';
import { bootstrapSql, serverSettings } from './bootstrap.js';

const { files } = platform;

/** Stored as JSON next to the archive. */
interface ArchiveMetadata {
  /** The offset of `PGPROC.waitLock`, which the detection of lock waits needs. */
  readonly waitOffset: number | null;
}

/** The name includes PGlite's version and a hash of the setup, so an outdated archive is never found. */
export function archivePath(): string {
  const hash = platform.sha256(bootstrapSql + serverSettings.join('\n')).slice(0, 8);
  return files.packagePath(`dist/postgres/data-${platform.pgliteVersion()}-${hash}.tar`);
}

export function archiveMetadataPath(): string {
  return archivePath().replace(/tar$/, 'json');
}

/** The offset of `PGPROC.waitLock` in the installed PGlite; null if the build did not find it. */
export function readWaitOffset(): number | null {
  const path = archiveMetadataPath();
  if (!files.exists(path)) return null;
  return (JSON.parse(new TextDecoder().decode(files.read(path))) as ArchiveMetadata).waitOffset;
}

/** Reads the archive for the installed PGlite version. Returns null if there is none. */
export function readArchive(): Uint8Array<ArrayBuffer> | null {
  const path = archivePath();
  return files.exists(path) ? files.read(path) : null;
}

/** Runs `initdb` and the bootstrap SQL, and dumps the data directory. */
export async function createArchive(): Promise<{ readonly archive: Uint8Array; readonly metadata: ArchiveMetadata }> {
  const backend = await Backend.start(null, null);
  backend.runInternal(bootstrapSql);
  // The template databases are two thirds of a cluster, and this cluster never runs CREATE DATABASE.
  backend.runInternal('UPDATE pg_database SET datistemplate = false');
  backend.runInternal('DROP DATABASE template0');
  backend.runInternal('DROP DATABASE template1');
  backend.runInternal('VACUUM FULL');
  backend.runInternal('VACUUM FREEZE');
  backend.runInternal('CHECKPOINT');
  const archive = await backend.dump();
  const found = backend.waitDetector.selfTest((text) => void backend.script(text));
  await backend.close();
  return { archive, metadata: { waitOffset: found ? backend.waitDetector.offset : null } };
}
