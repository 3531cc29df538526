import type { Socket } from 'node:net';
import type { FileRequest } from '../../common/launch/isolation/file-plan.ts';
import { CannotIsolate } from '../../common/launch/isolation/programs.ts';
import type { Launcher } from '../../common/launch/launcher.ts';
import { CannotVerify } from '../model/setup-error.ts';
import type { Service } from '../service-file/service.ts';
import { bridge } from './bridge.ts';
import { findCommandPaths, listCommands } from './command-paths.ts';
import type { Routes } from './routes.ts';

export function listFilesToProtect(service: Service): FileRequest {
  return {
    folders: findCommandPaths(service).folders,
    keptPaths: service.keptPaths ?? [],
    commands: listCommands(service).map(({ run }) => run),
  };
}

/** Forwards the ports of an isolated instance to the test servers. */
export class ServerBridges {
  readonly #closers: (() => void)[] = [];
  /** The client's port inside the namespace, for each open connection to a test server. */
  readonly #innerPorts = new Map<Socket, number | undefined>();

  /** @throws CannotIsolate */
  async open(launcher: Launcher, routes: Routes): Promise<void> {
    for (const [port, target] of routes)
      this.#closers.push(bridge(await launcher.listen(port), target, (inner, outer) => this.#track(inner, outer)));
  }

  /** Translates the client port that a test server sees. */
  findInnerPort(outerPort: number): number | undefined {
    return [...this.#innerPorts].find(([outer]) => outer.localPort === outerPort)?.[1];
  }

  close(): void {
    for (const close of this.#closers.splice(0)) close();
  }

  #track(inner: Socket, outer: Socket): void {
    this.#innerPorts.set(outer, inner.remotePort);
    outer.on('close', () => this.#innerPorts.delete(outer));
  }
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
