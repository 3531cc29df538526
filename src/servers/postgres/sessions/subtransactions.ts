import { assert } from '../../../common/base/assert.js';
import type { BackendMemory } from '../pglite/backend-memory.js';

/** `CurrentTransactionState` is not exported. It is this far from `XactIsoLevel`, which is. */
const currentStateOffset = 8;

/** Offsets in `TransactionStateData`. */
const field = { xid: 0, nestingLevel: 28, childXids: 48, nChildXids: 52, maxChildXids: 56, parent: 80 };

/** 1 in a transaction, plus 1 for each open savepoint or PL/pgSQL block with an EXCEPTION clause. */
export function nestingLevel(memory: BackendMemory): number {
  return memory.call('GetCurrentTransactionNestLevel');
}

/**
 * Makes the writes and row locks of the open subtransactions above `level` survive their rollback. Their ids move to
 * the enclosing transaction, as they would in a RELEASE, so the rollback finds no id to abort. Returns the ids.
 */
export function keepSubtransactions(memory: BackendMemory, level: number): number[] {
  const childrenOf = (at: number) =>
    memory.readArray(memory.read(at + field.childXids), memory.read(at + field.nChildXids));
  let state = memory.read(memory.address('XactIsoLevel') + currentStateOffset);
  assert(memory.read(state + field.nestingLevel) === nestingLevel(memory), 'CurrentTransactionState has moved');
  const kept: number[] = [];
  for (; memory.read(state + field.nestingLevel) > level; state = memory.read(state + field.parent)) {
    const xid = memory.read(state + field.xid);
    // PostgreSQL needs the ids in ascending order.
    if (xid !== 0) kept.unshift(xid, ...childrenOf(state));
    memory.write(state + field.xid, 0);
    memory.write(state + field.nChildXids, 0);
  }
  if (kept.length === 0) return kept;
  const children = [...childrenOf(state), ...kept];
  memory.write(state + field.childXids, memory.allocateArray(children));
  memory.write(state + field.nChildXids, children.length);
  memory.write(state + field.maxChildXids, children.length);
  return kept;
}
