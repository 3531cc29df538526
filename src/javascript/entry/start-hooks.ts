// Node keeps every enabled async hook, and calls it for each promise. Those of a start are enabled only during its
// turns, or each restart would leak memory and slow the rest down.

import asyncHooks from 'node:async_hooks';
import type { StartGlobals } from './start-globals.ts';

const hookPrototype = Object.getPrototypeOf(asyncHooks.createHook({}));
const { createHook } = asyncHooks;

export class StartHooks {
  readonly #hooks = new Set<asyncHooks.AsyncHook>();

  install(globals: StartGlobals): void {
    globals.set(asyncHooks, 'createHook', (callbacks: asyncHooks.HookCallbacks) => {
      const hook = createHook(callbacks);
      hook.enable = () => {
        this.#hooks.add(hook);
        return hookPrototype.enable.call(hook);
      };
      hook.disable = () => {
        this.#hooks.delete(hook);
        return hookPrototype.disable.call(hook);
      };
      return hook;
    });
  }

  enterTurn(): () => void {
    for (const hook of this.#hooks) hook.enable();
    return () => {
      for (const hook of this.#hooks) hookPrototype.disable.call(hook);
    };
  }
}
