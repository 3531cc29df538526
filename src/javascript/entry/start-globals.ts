// What one start has changed in the shared objects. It is in place only during the turns of that start.

import { isSameProperty, type SharedObjects } from './shared-objects.ts';

const { defineProperty, deleteProperty, getOwnPropertyDescriptor, ownKeys } = Reflect;
const defineOrThrow = Object.defineProperty;

function restore(target: object, key: PropertyKey, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor) defineProperty(target, key, descriptor);
  else deleteProperty(target, key);
}

export class StartGlobals {
  readonly shared: SharedObjects;
  /** By position in `SharedObjects.changed`. Undefined stands for a deleted property. */
  readonly #own = new Map<number, PropertyDescriptor | undefined>();
  /** The same properties outside the turn. */
  #outer: (PropertyDescriptor | undefined)[] = [];

  constructor(shared: SharedObjects) {
    this.shared = shared;
  }

  /** Call it within a turn. */
  set(target: object, key: string, value: unknown): void {
    this.#track(target, key, getOwnPropertyDescriptor(target, key));
    Reflect.set(target, key, value);
  }

  /** By default, a defined property could never be removed. */
  keepPropertiesRemovable(): void {
    this.set(Object, 'defineProperty', (target: object, key: PropertyKey, descriptor: PropertyDescriptor) => {
      if (!this.shared.has(target)) return defineOrThrow(target, key, descriptor);
      const before = getOwnPropertyDescriptor(target, key);
      this.#track(target, key, before);
      return defineOrThrow(target, key, { ...descriptor, configurable: before?.configurable ?? true });
    });
  }

  /** Looks for changes in all shared objects until the turn ends. Other turns look only for added globals. */
  watchTurn(): void {
    this.shared.takeSnapshot();
  }

  enterTurn(): () => void {
    const { changed } = this.shared;
    this.#outer = changed.map(({ target, key }, index) => {
      const outer = getOwnPropertyDescriptor(target, key);
      if (this.#own.has(index)) restore(target, key, this.#own.get(index));
      return outer;
    });
    const globalKeys = ownKeys(globalThis);
    return () => {
      this.shared.reportChanges((target, key, before) => this.#track(target, key, before));
      for (const [index, key] of ownKeys(globalThis).entries())
        if (key !== globalKeys[index] && !globalKeys.includes(key)) this.#track(globalThis, key, undefined);
      this.#own.clear();
      for (const [index, { target, key }] of changed.entries()) {
        const own = getOwnPropertyDescriptor(target, key);
        if (isSameProperty(own, this.#outer[index])) continue;
        this.#own.set(index, own);
        restore(target, key, this.#outer[index]);
      }
    };
  }

  #track(target: object, key: PropertyKey, before: PropertyDescriptor | undefined): void {
    if (this.shared.markChanged(target, key)) this.#outer.push(before);
  }
}
