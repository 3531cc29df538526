import type { FileRequest } from '../../common/launch/isolation/file-plan.ts';
import { CannotIsolate } from '../../common/launch/isolation/programs.ts';
import type { Launcher } from '../../common/launch/launcher.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Service } from '../service-file/service.ts';
import { findCommandPaths, listCommands } from './command-paths.ts';

export function listFilesToProtect(service: Service): FileRequest {
  return {
    folders: findCommandPaths(service).folders,
    keptPaths: service.keptPaths ?? [],
    commands: listCommands(service).map(({ run }) => run),
  };
}

/**
 * The CLI already checked that isolation works, so a failure here means that the OS ran out of resources or killed the
 * holder process.
 */
export function throwAsSetupError(error: unknown): never {
  if (!(error instanceof CannotIsolate)) throw error;
  throw new CannotVerify({ kind: 'setup-failed', step: 'isolate', detail: error.message });
}

/** @throws CannotVerify if a folder has lost its protection since the user was told which ones lack it. */
export function requireProtection({ files }: Launcher, { unprotectedFolders }: Service): void {
  const folder = files?.unprotected.find((path) => unprotectedFolders?.includes(path) === false);
  if (folder !== undefined)
    throw new CannotVerify({ kind: 'setup-failed', step: 'isolate', detail: `mount ${folder}` });
}
