import type { Arrival } from '../../../common/model/fault.ts';
import type { PostgresState, SlotOperation } from '../../../common/model/names.ts';
import type { Slot, SlotStream, Slots } from '../world/slots.ts';
import { replicationDriver } from './client-library.ts';
import { type ClientLibrary, failureResult, type ServerCall, type ServerResult, successResult } from './server-call.ts';

interface SlotWorld {
  readonly slots: Slots;
  readonly postgresState: PostgresState;
}

/** A request on a replication connection. */
abstract class SlotCall implements ServerCall {
  readonly world: SlotWorld;
  readonly owner: string;
  readonly stream: SlotStream;
  abstract readonly name: SlotOperation;
  readonly subject = null;
  readonly client = replicationDriver;

  constructor(world: SlotWorld, owner: string, stream: SlotStream) {
    this.world = world;
    this.owner = owner;
    this.stream = stream;
  }

  abstract execute(slot: Slot): ServerResult;

  isServerDown(): boolean {
    return this.world.postgresState !== 'up';
  }

  async apply(): Promise<ServerResult> {
    const slot = this.world.slots.slotOf(this.owner);
    if (this.stream.slot !== slot) {
      this.stream.slot = slot;
      this.stream.position = slot.confirmedPosition;
    }
    return this.execute(slot);
  }

  async refuse(code: string): Promise<ServerResult> {
    this.stream.slot = null;
    return failureResult({ code, constraint: null, position: null, message: 'injected' });
  }

  async loseConnection(_noticed: Arrival | undefined): Promise<void> {
    this.stream.slot = null;
  }

  async setInFlight(): Promise<void> {}
}

export class ReadChangesCall extends SlotCall {
  readonly maxRows: number;
  readonly name = 'read-changes';
  override readonly client: ClientLibrary = {
    ...replicationDriver,
    receive: (transactions: readonly { readonly position: number }[]) => {
      this.stream.position = transactions.at(-1)?.position ?? this.stream.position;
      return transactions;
    },
  };

  constructor(world: SlotWorld, owner: string, stream: SlotStream, maxRows: number) {
    super(world, owner, stream);
    this.maxRows = maxRows;
  }

  execute({ database }: Slot): ServerResult {
    const transactions = this.world.slots.commitsAfter(database, this.stream.position, this.maxRows);
    const position = transactions.at(-1)?.position ?? null;
    return successResult({ kind: 'changes', transactions: transactions.length, position }, transactions);
  }
}

/** Confirms a position, so that the slot can discard everything up to it. The position never moves back. */
export class ConfirmCall extends SlotCall {
  readonly position: number;
  readonly name = 'confirm';

  constructor(world: SlotWorld, owner: string, stream: SlotStream, position: number) {
    super(world, owner, stream);
    this.position = position;
  }

  execute(slot: Slot): ServerResult {
    slot.confirmedPosition = Math.max(slot.confirmedPosition, this.position);
    return successResult({ kind: 'position', position: slot.confirmedPosition });
  }
}
