// Node keeps every enabled async hook and, before version 24, every used `AsyncLocalStorage`, and calls them for each
// promise. Those of a start are enabled only during its turns, or each restart would leak memory and slow the rest down.

import asyncHooks from 'node:async_hooks';
import type { StartGlobals } from './start-globals.js';

const hookPrototype = Object.getPrototypeOf(asyncHooks.createHook({}));
const { AsyncLocalStorage, createHook } = asyncHooks;

export class StartHooks {
  readonly #storages: asyncHooks.AsyncLocalStorage<unknown>[] = [];
  readonly #hooks = new Set<asyncHooks.AsyncHook>();
  #usedStorages: asyncHooks.AsyncLocalStorage<unknown>[] = [];

  install(globals: StartGlobals): void {
    const storages = this.#storages;
    class StartStorage extends AsyncLocalStorage<unknown> {
      constructor(...parameters: []) {
        super(...parameters);
        storages.push(this);
      }
    }
    globals.set(asyncHooks, 'AsyncLocalStorage', StartStorage);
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
    for (const storage of this.#usedStorages) Object(storage)._enable();
    for (const hook of this.#hooks) hook.enable();
    return () => {
      this.#usedStorages = this.#storages.filter((storage) => Object(storage).enabled);
      for (const storage of this.#usedStorages) storage.disable();
      for (const hook of this.#hooks) hookPrototype.disable.call(hook);
    };
  }
}
