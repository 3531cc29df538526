import { running, type Sandbox } from './sandbox.ts';

// biome-ignore lint/suspicious/noExplicitAny: a patch stands in for a function with any signature
export type AnyFunction = (...parameters: any[]) => any;

/** Runs in place of `real` while a program is running. `real` is bound to the receiver of the call. */
// biome-ignore lint/suspicious/noExplicitAny: a patch stands in for a function with any signature
export type Simulation = (sandbox: Sandbox, parameters: any[], real: AnyFunction) => unknown;

/** Changes a module that one start of an entry has evaluated. The module ends with that start, so nothing is reverted. */
export type FilePatch = (module: { exports: unknown }) => void;

/** Replaces a property with a stand-in that behaves like the original outside a program. */
export class Patch {
  readonly target: object;
  readonly key: string;
  readonly createStandIn: (original: AnyFunction) => unknown;
  #original: unknown;
  #standIn: unknown;
  #isOwn = false;

  constructor(target: object, key: string, createStandIn: (original: AnyFunction) => unknown) {
    this.target = target;
    this.key = key;
    this.createStandIn = createStandIn;
  }

  /** The original and its stand-in, once the patch was applied. */
  get replacement(): readonly [unknown, unknown] {
    return [this.#original, this.#standIn];
  }

  apply(): void {
    const current = Reflect.get(this.target, this.key);
    // A test framework may have installed its own fake since the last time.
    if (current !== this.#original || this.#standIn === undefined) {
      this.#original = current;
      this.#standIn = this.createStandIn(current);
      this.#isOwn = Object.hasOwn(this.target, this.key);
    }
    Reflect.set(this.target, this.key, this.#standIn);
  }

  revert(): void {
    if (this.#isOwn) Reflect.set(this.target, this.key, this.#original);
    else Reflect.deleteProperty(this.target, this.key);
  }
}

/** `properties` override those of the original function, such as its promisified form. */
export function patchFunction(
  target: object,
  key: string,
  simulate: Simulation,
  properties: Readonly<Record<PropertyKey, unknown>> = {},
): Patch {
  return new Patch(target, key, (original) => {
    function standIn(this: unknown, ...parameters: unknown[]): unknown {
      const { sandbox } = running;
      if (!sandbox) return original.apply(this, parameters);
      return simulate(sandbox, parameters, (...realParameters) => original.apply(this, realParameters));
    }
    return Object.assign(standIn, original, properties);
  });
}

/** `real` calls the original with the same receiver and arguments. */
// biome-ignore lint/suspicious/noExplicitAny: a patch stands in for a function with any signature
type Wrapper = (parameters: any[], real: () => unknown, receiver: any) => unknown;

/** Unlike with `patchFunction`, the wrapper also runs outside a program. The function keeps all its properties. */
export function wrapFunction(target: object, key: string, wrapper: Wrapper): Patch {
  return new Patch(target, key, (original) => {
    // Not every process has the function, and a test may have replaced a getter with a value.
    if (original === undefined) return undefined;
    return new Proxy(original, {
      apply: (_original, receiver, parameters) =>
        wrapper(parameters, () => Reflect.apply(original, receiver, parameters), receiver),
    });
  });
}

/** Returns an object whose property `getter` stands for the getter of the given property. */
export function accessGetter(target: object, key: string): object {
  return {
    get getter() {
      return Object.getOwnPropertyDescriptor(target, key)?.get;
    },
    set getter(get) {
      if (get) Object.defineProperty(target, key, { get });
    },
  };
}

/** `convert` gets the real value of the property, also outside a program. */
export function patchGetter(target: object, key: string, convert: (real: unknown) => unknown): Patch {
  return wrapFunction(accessGetter(target, key), 'getter', (_parameters, real) => convert(real()));
}

/** Returns a function that applies the patches, and in turn returns one that reverts them. Calls may overlap. */
export function sharePatches(patches: readonly Patch[]): () => () => void {
  let users = 0;
  return () => {
    if (users++ === 0) for (const patch of patches) patch.apply();
    return () => {
      if (--users > 0) return;
      for (const patch of patches.toReversed()) patch.revert();
    };
  };
}
