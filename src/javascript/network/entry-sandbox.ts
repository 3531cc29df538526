import type { ModuleFailed, ProgramModule } from '../../common/model/program-module.ts';
import type { KafkaConnection, KafkaPeer, Seek } from '../kafka/peer.ts';
import type { SocketOwner } from '../postgres/socket.ts';
import type { Culprit } from '../problems/problems.ts';
import { type Patch, wrapFunction } from '../sandbox/patches.ts';
import { running, type Sandbox } from '../sandbox/sandbox.ts';

/** One start of a whole service. */
export interface EntrySandbox extends Sandbox, SocketOwner {
  /** The same for every start. */
  readonly module: ProgramModule;
  readonly caller: Culprit;
  /** Whether a server would keep its Node process alive. */
  isListening: boolean;
  openKafka(peer: KafkaPeer): KafkaConnection;
  noteSeek(seek: Seek): void;
  fail(failure: ModuleFailed): void;
}

export function findRunningEntry(): EntrySandbox | null {
  return running.sandbox?.isEntry ? (running.sandbox as EntrySandbox) : null;
}

// biome-ignore lint/suspicious/noExplicitAny: a patch stands in for a function with any signature
type EntrySimulation = (entry: EntrySandbox, parameters: any[], receiver: any, real: () => unknown) => unknown;

/** Replaces a function for entries only. */
export function patchForEntry(target: object, key: string, simulate: EntrySimulation): Patch {
  return wrapFunction(target, key, (parameters, real, receiver) => {
    const entry = findRunningEntry();
    return entry ? simulate(entry, parameters, receiver, real) : real();
  });
}
