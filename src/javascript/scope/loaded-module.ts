import { AsyncLocalStorage } from 'node:async_hooks';
import { withoutInstanceNumber } from '../../common/model/instance-name.ts';
import { setModuleLookup } from '../../common/model/program-module.ts';
import type { ExplorableModule } from '../../explore/free-run/module-loop.ts';
import type { ProcessLoop } from '../../explore/free-run/process-loop.ts';
import type { World } from '../../simulator/engine/world/world.ts';
import { isInlineProgram } from '../../simulator/report/narration/inline-program.ts';
import { trackQueryOrigins } from '../postgres/query-origins.ts';
import { FreeModuleLoop } from '../process/module-loop.ts';
import { WorldModules } from '../process/runtime.ts';
import { patchBuiltInModules } from '../sandbox/turn.ts';
import { ObservedModule } from './observed-module.ts';

class LoadedModule extends ObservedModule implements ExplorableModule {
  readonly isEntry = this.entry !== null;

  createRuntime(world: World): WorldModules {
    return new WorldModules(world);
  }

  createLoop(...parameters: ConstructorParameters<typeof ProcessLoop>): FreeModuleLoop {
    return new FreeModuleLoop(...parameters);
  }
}

interface ModuleScope {
  readonly modules: ReadonlyMap<string, LoadedModule>;
  readonly seenProcesses: Map<string, string>;
}

const currentScope = new AsyncLocalStorage<ModuleScope>();

/** The export `orderApi` also matches the process `order-api`. */
export function toExportName(process: string): string {
  return process.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
}

export function acceptsEntry(program: string): boolean {
  return program === 'handler' || program === 'poller';
}

function findCurrentModule(process: string, program: string): LoadedModule | undefined {
  const scope = currentScope.getStore();
  scope?.seenProcesses.set(process, program);
  const module = [process, withoutInstanceNumber(process)]
    .flatMap((name) => [name, toExportName(name)])
    .map((name) => scope?.modules.get(name))
    .find((candidate) => candidate && (candidate.isEntry ? acceptsEntry(program) : isInlineProgram(program)));
  if (module) module.isUsed = true;
  return module;
}

/** The `program` of each process in the scenarios that were loaded so far. */
export function listSeenProcesses(): ReadonlyMap<string, string> {
  return currentScope.getStore()?.seenProcesses ?? new Map();
}

export function listCurrentModules(): ObservedModule[] {
  return [...(currentScope.getStore()?.modules.values() ?? [])];
}

/** The programs for which no scenario that was loaded so far has a process. */
export function listUnusedPrograms(): string[] {
  return listCurrentModules().flatMap(({ name, isUsed }) => (isUsed ? [] : name));
}

/**
 * Every scenario that `work` loads runs these programs. With `isQuiet`, their `console` output is dropped. With
 * `keepsEntries`, the entries can be used again afterwards.
 */
export async function withModules<T>(
  programs: Readonly<Record<string, ObservedModule['program']>>,
  isQuiet: boolean,
  work: () => Promise<T>,
  { keepsEntries = false } = {},
): Promise<T> {
  const entries = Object.entries(programs).map(
    ([name, program]) => [name, new LoadedModule(name, program, isQuiet)] as const,
  );
  setModuleLookup(findCurrentModule);
  const revert = patchBuiltInModules();
  const stopTracking = trackQueryOrigins(entries.map(([, { driver }]) => driver.pg));
  try {
    return await currentScope.run({ modules: new Map(entries), seenProcesses: new Map() }, work);
  } finally {
    for (const [, module] of entries) {
      module.close();
      if (!keepsEntries) module.entry?.close();
    }
    stopTracking();
    revert();
  }
}
