// Finds the values of pglite-build.ts in pglite.wasm. Each rule starts at an export or a string, and follows the code of
// PostgreSQL's source. The probes then check the values.

import { emscriptenPid, offsets } from '../../src/servers/postgres/backends/c-definitions.ts';
import { Binary, required, type WasmFunction } from './binary.ts';
import { type Instruction, opcodes } from './instructions.ts';

/** Covers the variables that are written only through a pointer. It costs a longer copy at each context switch. */
const globalsMarginBytes = 8192;

export function deriveBuild(version: string, wasm: Uint8Array) {
  const binary = new Binary(wasm);
  const procSleep = binary.named('ProcSleep');
  const invalidateSystemCaches = binary.exported('AcceptInvalidationMessages').index - 1;
  const invalidateCachesPointer = binary.table.indexOf(invalidateSystemCaches);
  return {
    pgliteBuild: {
      version,
      wasmBytes: wasm.length,
      killFunction: findKill(binary, procSleep).index,
      invalidateCachesPointer: required(
        invalidateCachesPointer < 0 ? undefined : invalidateCachesPointer,
        'a pointer to InvalidateSystemCaches()',
      ),
      globalsStart: findLowestWrittenAddress(binary) - globalsMarginBytes,
    },
    privateVariables: findPrivateVariables(binary, procSleep),
  };
}

function findPrivateVariables(binary: Binary, procSleep: WasmFunction): Record<string, number> {
  const waitLatch = binary.exported('WaitLatch');
  const waitEventSetWait = required(binary.listCallees(waitLatch).at(-1), 'WaitEventSetWait()');
  // It calls palloc(), and then GetSafeSnapshotBlockingPids().
  const [, blockingPids] = binary.listCallees(binary.builtIn('pg_safe_snapshot_blocking_pids'));
  const setupLockInTable = binary.named('SetupLockInTable');
  const [lockTable, procLockTable] = new Set(listLoads(setupLockInTable.code));
  const [deadlockStartTime] = listLoads(procSleep.code, opcodes.loadLong);
  const addresses = {
    IsUnderPostmaster: listLoads(waitLatch.code, opcodes.loadByte)[0],
    LockMethodLockHash: lockTable,
    LockMethodProcLockHash: procLockTable,
    MyBEEntry: listLoads(binary.exported('pgstat_report_activity').code)[0],
    PredXact: blockingPids && listLoads(afterCall(blockingPids, binary.exported('LWLockAcquire')))[0],
    'all_timeouts[DEADLOCK_TIMEOUT]': deadlockStartTime && deadlockStartTime - offsets.timeout_params.start_time,
    got_deadlock_timeout: listLoads(afterCall(procSleep, binary.exported('ResetLatch')))[0],
    guc_hashtab: listLoads(binary.exported('find_option').code)[0],
    my_wait_event_info: listLoads(waitEventSetWait.code)[0],
  };
  return Object.fromEntries(Object.entries(addresses).map(([name, address]) => [name, required(address, name)]));
}

/** Emscripten's `kill()` first compares its argument with the only pid. */
function findKill(binary: Binary, procSleep: WasmFunction): WasmFunction {
  const comparesPid = ({ code: [, second] }: WasmFunction) =>
    second?.opcode === opcodes.constant && second.operand === emscriptenPid;
  return required(binary.listCallees(procSleep).find(comparesPid), 'kill()');
}

/** The variables that `code` reads at a constant address. */
function listLoads(code: readonly Instruction[], load: number = opcodes.loadWord): number[] {
  return code.flatMap((address, position) => {
    const next = code[position + 1];
    return address.opcode === opcodes.constant && next?.opcode === load ? address.operand + next.operand : [];
  });
}

function afterCall({ code }: WasmFunction, callee: WasmFunction): readonly Instruction[] {
  const position = code.findIndex(({ opcode, operand }) => opcode === opcodes.call && operand === callee.index);
  return position < 0 ? [] : code.slice(position);
}

/** Looks at each plain assignment of a constant or a local to a C global. */
function findLowestWrittenAddress(binary: Binary): number {
  let lowest = Number.POSITIVE_INFINITY;
  for (const { code } of binary.functions) {
    for (const [position, address] of code.entries()) {
      const value = code[position + 1];
      const store = code[position + 2];
      const isPlainValue = value?.opcode === opcodes.constant || value?.opcode === opcodes.localGet;
      if (address.opcode === opcodes.constant && isPlainValue && store?.opcode === opcodes.storeWord)
        lowest = Math.min(lowest, address.operand + store.operand);
    }
  }
  return lowest;
}
