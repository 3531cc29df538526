// Passes a compiled WebAssembly module from each worker thread to the next one, as an unread message in a port. The main
// thread must never receive the module: whenever a debugger is enabled in a thread that has it, as it is to inspect a
// user's function, V8 discards the module's machine code in all threads.

import type { MessagePort } from 'node:worker_threads';

type Threads = typeof import('node:worker_threads');

/** The ports to transfer to a new thread. */
type Handover = [toNext: MessagePort] | [toNext: MessagePort, fromPrevious: MessagePort];

let fromLatest: MessagePort | null = null;

export function createHandover({ MessageChannel }: Threads): Handover {
  const { port1: toNext, port2 } = new MessageChannel();
  // Without an unread message, the port would close when the thread ends, and could not be transferred.
  toNext.postMessage(null);
  const handover: Handover = fromLatest ? [toNext, fromLatest] : [toNext];
  fromLatest = port2;
  return handover;
}

/** Call this once, in the worker thread. */
export async function takeOrCompile(threads: Threads, compile: () => Promise<object>): Promise<object> {
  const [toNext, fromPrevious]: Handover = threads.workerData.handover;
  const receive = (): object | null => (fromPrevious && threads.receiveMessageOnPort(fromPrevious)?.message) ?? null;
  // Skips the message that keeps the port open.
  receive();
  const module = receive() ?? (await compile());
  fromPrevious?.close();
  toNext.postMessage(module);
  return module;
}
