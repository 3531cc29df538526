import { availableParallelism } from 'node:os';
import { limits } from '../../../common/base/limits.ts';
import { type EngineOptions, startPglite } from '../../../servers/engine.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { toEngineLimits } from '../../../servers/postgres/limit-options.ts';

/** Starts another embedded PostgreSQL if a core is free for it, and the memory limit leaves room. */
export function openExtraServer(flags: EngineOptions, serverCount: number): DatabaseServer | null {
  const engineLimits = toEngineLimits(flags);
  const { residentBytes = limits.engine.residentBytes } = engineLimits;
  const hasMemory = (serverCount + 1) * limits.grading.bytesPerServer <= residentBytes;
  const hasRoom = hasMemory && serverCount < availableParallelism();
  return hasRoom && flags.postgres === undefined ? startPglite(engineLimits) : null;
}
