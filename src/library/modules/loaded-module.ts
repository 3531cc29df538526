import { AsyncLocalStorage } from 'node:async_hooks';
import { withoutInstanceNumber } from '../../common/model/instance-name.js';
import { setModuleLookup } from '../../common/model/program-module.js';
import type { World } from '../../simulator/engine/world/world.js';
import type { ExplorableModule } from '../../simulator/explore/free-run/module-loop.js';
import type { ProcessLoop } from '../../simulator/explore/free-run/process-loop.js';
import { FreeModuleLoop } from './module-loop.js';
import { ObservedModule } from './observed-module.js';
import { trackQueryOrigins } from './postgres/query-origins.js';
import { WorldModules } from './runtime.js';
import { patchBuiltInModules } from './sandbox/turn.js';

class LoadedModule extends ObservedModule implements ExplorableModule {
  createRuntime(world: World): WorldModules {
    return new WorldModules(world);
  }

  createLoop(...parameters: ConstructorParameters<typeof ProcessLoop>): FreeModuleLoop {
    return new FreeModuleLoop(...parameters);
  }
}

const currentModules = new AsyncLocalStorage<ReadonlyMap<string, LoadedModule>>();

/** The export `orderApi` also matches the process `order-api`. */
function findCurrentModule(process: string): LoadedModule | undefined {
  const modules = currentModules.getStore();
  const module = [process, withoutInstanceNumber(process)]
    .flatMap((name) => [name, name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())])
    .map((name) => modules?.get(name))
    .find(Boolean);
  if (module) module.isUsed = true;
  return module;
}

/** The programs for which no scenario that was loaded so far has a process. */
export function listUnusedPrograms(): string[] {
  return [...(currentModules.getStore()?.values() ?? [])].flatMap(({ name, isUsed }) => (isUsed ? [] : name));
}

/** Every scenario that `work` loads runs these programs. With `isQuiet`, their `console` output is dropped. */
export async function withModules<T>(
  programs: Readonly<Record<string, ObservedModule['program']>>,
  isQuiet: boolean,
  work: () => Promise<T>,
): Promise<T> {
  const entries = Object.entries(programs).map(
    ([name, program]) => [name, new LoadedModule(name, program, isQuiet)] as const,
  );
  setModuleLookup(findCurrentModule);
  const revert = patchBuiltInModules();
  const stopTracking = trackQueryOrigins(entries.map(([, { driver }]) => driver.pg));
  try {
    return await currentModules.run(new Map(entries), work);
  } finally {
    for (const [, module] of entries) module.close();
    stopTracking();
    revert();
  }
}
