import { availableParallelism } from 'node:os';
import type { LocalText } from '../../common/model/text.ts';
import { reduceOptimization } from '../../common/platform/node/compiler-flags.ts';
import type { WorkerSettings } from '../../library/explore/workers/search-workers.ts';
import { findWorkerObstacle } from '../../library/explore/workers/worker-count.ts';
import type { ScenarioCommand } from '../../simulator/commands/scenario-command.ts';
import { ownsProcess } from '../../terminal/interrupt.ts';
import type { ExploreFlags } from './explore-flags.ts';

/** Calls `onNote` if the search cannot have as many workers as `--workers` asks for. */
export function chooseWorkers(
  { file, flags }: ScenarioCommand<ExploreFlags>,
  onNote: (note: LocalText) => void,
): WorkerSettings | undefined {
  const { workers: asked, module: modules = [], entry: entries = [], postgres } = flags;
  const obstacle = findWorkerObstacle({ hasOwnCode: modules.length + entries.length > 0, postgres });
  if (obstacle && asked !== undefined && asked > 1)
    onNote({
      en: `the search had one worker, because ${obstacle.en}`,
      ru: `перебор шёл на одном воркере: ${obstacle.ru}`,
    });
  if (obstacle) return undefined;
  const onShortage = (count: number) =>
    onNote({
      en: `there was memory for ${count} of ${asked} workers; --memory-limit covers all of them together`,
      ru: `памяти хватило на ${count} из ${asked} воркеров; --memory-limit действует на всех вместе`,
    });
  // The top-level code of a module is promised to run once.
  const count = asked ?? (modules.length > 0 ? 1 : availableParallelism());
  const onStart = ownsProcess() ? reduceOptimization : undefined;
  return { count, file, modules, entries, limits: flags, onStart, ...(asked !== undefined && { onShortage }) };
}
