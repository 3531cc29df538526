// The objects that cannot be reloaded: the global object, the built-in modules, their classes and the prototypes.

/** By key. */
type Descriptors = Map<PropertyKey, PropertyDescriptor | undefined>;

/** Reaches `http.Server.prototype` from `http`. */
const maxDepth = 2;
/** Node and the sandbox keep their own state in these properties, such as the listeners of `process`. */
const isInternal = (target: object, key: PropertyKey) => target === process && /^(?:_|Symbol\(k)/.test(String(key));

const { getOwnPropertyDescriptor, ownKeys } = Reflect;

function describeAll(target: object): Descriptors {
  return new Map(ownKeys(target).map((key) => [key, getOwnPropertyDescriptor(target, key)]));
}

export function isSameProperty(one?: PropertyDescriptor, other?: PropertyDescriptor): boolean {
  return one && other ? Object.is(one.value, other.value) && one.get === other.get : one === other;
}

/** Finds the properties that a service changes. Comparing all of them is too slow for every turn. */
export class SharedObjects {
  /** The properties that any start has changed. */
  readonly changed: { readonly target: object; readonly key: PropertyKey }[] = [];
  readonly #changedKeys = new Map<object, Set<PropertyKey>>();
  readonly #builtIns = new Map<string, unknown>();
  #snapshot: Map<object, Descriptors> | null = null;

  constructor() {
    // Node adds globals of its own when it loads the classes of `fetch`.
    void globalThis.Response;
    for (const root of [globalThis, process, console, Buffer]) this.#add(root, 0);
  }

  has(target: object): boolean {
    return this.#changedKeys.has(target);
  }

  getBuiltIn(name: string, load: () => object): unknown {
    if (!this.#builtIns.has(name)) {
      const exports = load();
      this.#builtIns.set(name, exports);
      this.#add(exports, 0);
    }
    return this.#builtIns.get(name);
  }

  /** Returns false if the property is already in `changed`. */
  markChanged(target: object, key: PropertyKey): boolean {
    const keys = this.#changedKeys.get(target) ?? new Set();
    if (keys.has(key)) return false;
    this.#changedKeys.set(target, keys.add(key));
    this.changed.push({ target, key });
    return true;
  }

  takeSnapshot(): void {
    this.#snapshot ??= new Map([...this.#changedKeys.keys()].map((target) => [target, describeAll(target)]));
  }

  /** Compares with the snapshot, if there is one, and discards it. */
  reportChanges(onChange: (target: object, key: PropertyKey, before?: PropertyDescriptor) => void): void {
    for (const [target, before] of this.#snapshot ?? [])
      for (const key of new Set([...before.keys(), ...ownKeys(target)]))
        if (!isSameProperty(before.get(key), getOwnPropertyDescriptor(target, key)) && !isInternal(target, key))
          onChange(target, key, before.get(key));
    this.#snapshot = null;
  }

  #add(target: object, depth: number): void {
    if (this.has(target) && depth > 0) return;
    const descriptors = describeAll(target);
    if (!this.has(target)) {
      this.#changedKeys.set(target, new Set());
      this.#snapshot?.set(target, descriptors);
    }
    if (depth === maxDepth) return;
    for (const [key, { value } = {}] of descriptors)
      if (typeof key === 'string' && /^(?:[A-Z]|prototype$)/.test(key) && Object(value) === value)
        this.#add(value, depth + 1);
  }
}
