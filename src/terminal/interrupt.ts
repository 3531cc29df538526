// Handles Ctrl-C and other termination signals. By default a signal runs the registered cleanups and exits.

import { enableYielding } from '../common/base/event-loop.ts';
import { nodeHost } from '../common/platform/node/host.ts';
import { exitCodes } from './exit-codes.ts';

/** By convention, the exit code is 128 plus the signal number. */
const signalExitCodes = { SIGINT: exitCodes.interrupted, SIGTERM: 143, SIGHUP: 129 } as const;

const handlers = Object.entries(signalExitCodes).map(
  ([signal, code]) => [signal, () => handleSignal(signal, code)] as const,
);

const cleanUps: (() => unknown)[] = [];

/** Long enough to clean up a healthy server, short enough that an unresponsive one does not block the exit. */
const cleanUpMilliseconds = 900;

/** Registers `cleanUp` to run before a signal ends the process. It gets at most {@link cleanUpMilliseconds}. */
export function onInterrupt(cleanUp: () => void | Promise<void>): void {
  cleanUps.push(cleanUp);
}

let ignoresCtrlC = false;

/** Ignores SIGINT during `work`, so that Ctrl-C stops only the child process. */
export async function ignoreCtrlCDuring<T>(work: () => Promise<T>): Promise<T> {
  ignoresCtrlC = true;
  try {
    return await work();
  } finally {
    ignoresCtrlC = false;
  }
}

let gracefulStop: AbortController | null = null;

/**
 * Lets a command print partial results when it is interrupted. After this call, the first SIGINT, SIGTERM or SIGHUP
 * only aborts the returned AbortSignal, with the exit code as its reason. A later one ends the process.
 */
export function interruptSignal(): AbortSignal {
  gracefulStop ??= new AbortController();
  return gracefulStop.signal;
}

/** Drops the cleanups and the abort signal of the previous command. */
export function resetInterrupts(): void {
  cleanUps.length = 0;
  gracefulStop = null;
}

let hasSignalHandlers = false;

/** Whether the CLI runs in its own process. False in tests, which run commands inside the test runner. */
export function ownsProcess(): boolean {
  return hasSignalHandlers;
}

/**
 * Makes SIGINT, SIGTERM and SIGHUP clean up and exit. Node handles signals only between turns of the event loop, so
 * long work must either yield or run inside {@link withoutSignalHandlers}.
 */
export function watchInterrupts(): void {
  hasSignalHandlers = true;
  enableYielding(nodeHost);
  for (const [signal, handler] of handlers) process.on(signal, handler);
}

/**
 * Returns a function that adds the listeners again. Node catches a signal for as long as it has any listener, so this
 * also removes those of libraries. Inquirer keeps one after its first prompt.
 */
function removeSignalListeners(): () => void {
  const removed = handlers.map(([signal]) => ({ signal, listeners: process.rawListeners(signal) }));
  for (const { signal } of removed) process.removeAllListeners(signal);
  return () => {
    for (const { signal, listeners } of removed) for (const listener of listeners) process.on(signal, listener);
  };
}

/** Adds the handlers again after another thread has removed them. */
export function restoreSignalHandlers(): void {
  if (hasSignalHandlers) for (const [signal, handler] of handlers) process.off(signal, handler).on(signal, handler);
}

/**
 * Runs blocking work, such as parsing a large file, with the handlers removed, so that a signal kills the process at
 * once. Use it only while there is nothing to clean up or report.
 */
export async function withoutSignalHandlers<T>(work: () => T | Promise<T>): Promise<T> {
  // Tests run commands in the test runner's process, where the handlers are not installed.
  if (!hasSignalHandlers) return work();
  // Removing the handlers would drop a pending signal. Node delivers it within two turns.
  await nodeHost.nextTurn();
  await nodeHost.nextTurn();
  // In raw mode Ctrl-C is a key, and the system sends no signal.
  const { stdin } = process;
  const isRaw = stdin.isTTY && stdin.isRaw;
  if (isRaw) stdin.setRawMode(false);
  const addListeners = removeSignalListeners();
  try {
    return await work();
  } finally {
    addListeners();
    if (isRaw) stdin.setRawMode(true);
  }
}

/** Call this on a Ctrl-C keypress in raw mode, where the terminal sends no signal. */
export function raiseSigint(): void {
  if (hasSignalHandlers) process.kill(process.pid, 'SIGINT');
}

/** A wrapper such as `timeout` or `npx` signals both the command and its group. */
const repeatMilliseconds = 500;

let ignoresRepeats = false;

function ignoreRepeats(): void {
  ignoresRepeats = true;
  nodeHost.setTimer(repeatMilliseconds, async () => {
    // If the process was busy, a repeat that came in time is still pending.
    await nodeHost.nextTurn();
    ignoresRepeats = false;
  });
}

function handleSignal(signal: string, code: number): void {
  if (ignoresRepeats || (ignoresCtrlC && signal === 'SIGINT')) return;
  ignoreRepeats();
  if (gracefulStop && !gracefulStop.signal.aborted) gracefulStop.abort(code);
  else void cleanUpAndExit(code);
}

async function cleanUpAndExit(code: number): Promise<never> {
  const results = cleanUps.splice(0).map((cleanUp) => cleanUp());
  if (results.some((result) => result instanceof Promise)) {
    const timeout = new Promise((resolve) => setTimeout(resolve, cleanUpMilliseconds));
    await Promise.race([Promise.allSettled(results), timeout]);
  }
  process.exit(code);
}
