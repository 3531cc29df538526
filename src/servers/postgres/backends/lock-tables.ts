// Since version 19, PostgreSQL's lock tables have a fixed size. A checkpoint copies all shared memory in use, so large
// tables would slow down every statement that may wait. This module starts them small, and lets them grow.

import { assume } from './assumptions.ts';
import { offsets } from './c-definitions.ts';
import type { Memory } from './memory.ts';

/** The name of each table, by its C variable. */
const lockTables = { LockMethodLockHash: 'LOCK hash', LockMethodProcLockHash: 'PROCLOCK hash' };

/** Call this in each new backend. `allocator` is a C function that returns shared memory, or NULL if none is left. */
export function letLockTablesGrow(memory: Memory, allocator: number): void {
  for (const [variable, name] of Object.entries(lockTables)) {
    const table = memory.get(variable);
    assume(memory.readString(memory.read(table + offsets.HTAB.tabname)) === name, `${variable} is the table "${name}"`);
    memory.write(table + offsets.HTAB.alloc, allocator);
    memory.bytes[memory.read(table + offsets.HTAB.hctl) + offsets.HASHHDR.isfixed] = 0;
  }
}
