import { enableYielding } from '../base/event-loop.js';
import { nodeHost } from '../platform/node/host.js';
import { exitCodes } from './exit.js';

/** By custom a signal ends a program with 128 and its number. */
const codes = { SIGINT: exitCodes.interrupted, SIGTERM: 143, SIGHUP: 129 } as const;

const handlers = Object.entries(codes).map(([signal, code]) => [signal, () => interrupted(signal, code)] as const);

const cleanUps: (() => unknown)[] = [];

/** What lies on a server can be removed in a moment; a server that does not answer is not waited for. */
const cleanUpMilliseconds = 900;

/** Runs `cleanUp` before Ctrl-C ends the program, and waits for what it promises, but not for long. */
export function onInterrupt(cleanUp: () => void | Promise<void>): void {
  cleanUps.push(cleanUp);
}

let isLeftToOthers = false;

/** As long as `act` lasts, Ctrl-C is the business of the process that it has started. */
export async function leavingInterrupts<T>(act: () => Promise<T>): Promise<T> {
  isLeftToOthers = true;
  try {
    return await act();
  } finally {
    isLeftToOthers = false;
  }
}

let gentle: AbortController | null = null;

/**
 * For a command that has something to tell when it is interrupted: the first Ctrl-C aborts this signal, with the exit code
 * as its reason, and leaves it to the command to end; only the next one ends the program at once.
 */
export function interruptSignal(): AbortSignal {
  gentle ??= new AbortController();
  return gentle.signal;
}

/** What `promise` comes to; null where `signal` is aborted before. */
export function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal): Promise<T | null> {
  const aborted = new Promise<null>((resolve) => {
    if (signal.aborted) resolve(null);
    signal.addEventListener('abort', () => resolve(null));
  });
  return Promise.race([aborted, promise]);
}

/** The next command has nothing to clean up for the one before it, and tells of its own interrupts. */
export function forgetInterrupts(): void {
  cleanUps.length = 0;
  gentle = null;
}

let isWatching = false;

/**
 * Ctrl-C ends the program at once, with code 130. Node hears signals only between two turns of its event loop: long work lets
 * it turn, and what cannot pause runs {@link withoutSignalHandlers}.
 */
export function watchInterrupts(): void {
  isWatching = true;
  enableYielding(nodeHost);
  for (const [signal, handler] of handlers) process.on(signal, handler);
}

/**
 * Does work during which the event loop stands still, such as reading a large file. Without a handler the system ends the
 * process at once, which is right as long as there is nothing to clean up and nothing to tell.
 */
export async function withoutSignalHandlers<T>(work: () => T): Promise<T> {
  // Tests run commands in their own process, whose signals are not ours.
  if (!isWatching) return work();
  // A signal that has come already would be lost with its handler. It is read in the second turn at the latest.
  await nodeHost.nextTurn();
  await nodeHost.nextTurn();
  // In raw mode Ctrl-C is a key, and the system sends no signal.
  const { stdin } = process;
  const isRaw = stdin.isTTY && stdin.isRaw;
  if (isRaw) stdin.setRawMode(false);
  for (const [signal, handler] of handlers) process.off(signal, handler);
  try {
    return work();
  } finally {
    for (const [signal, handler] of handlers) process.on(signal, handler);
    if (isRaw) stdin.setRawMode(true);
  }
}

/** Where a terminal hands on single keys, Ctrl-C is one of them. This makes it the signal that it is elsewhere. */
export function interruptByKey(): void {
  if (isWatching) process.kill(process.pid, 'SIGINT');
}

function interrupted(signal: string, code: number): void {
  if (isLeftToOthers && signal === 'SIGINT') return;
  if (gentle && !gentle.signal.aborted) gentle.abort(code);
  else void end(code);
}

async function end(code: number): Promise<never> {
  const promised = cleanUps.splice(0).map((cleanUp) => cleanUp());
  if (promised.some((each) => each instanceof Promise)) {
    const enough = new Promise((resolve) => setTimeout(resolve, cleanUpMilliseconds));
    await Promise.race([Promise.allSettled(promised), enough]);
  }
  process.exit(code);
}
