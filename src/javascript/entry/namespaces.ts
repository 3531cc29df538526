// What an `import` sees of a file: in Node, and in the CommonJS that tsc writes.

export type Namespace = Record<string, unknown>;

/** A file that tsc builds as CommonJS calls one of these in place of each `import` or `export … from`. */
interface TypeScriptImports {
  require(specifier: string): unknown;
  importDefault(specifier: string): unknown;
  importAll(specifier: string): unknown;
  exportAll(specifier: string): void;
}

const listMissingNames = (namespace: Namespace, source: Namespace) =>
  Object.keys(source).filter((name) => name !== 'default' && !Object.hasOwn(namespace, name));

function defineGetter(namespace: Namespace, name: string, get: () => unknown): void {
  const set = (value: unknown) => Object.defineProperty(namespace, name, { value, writable: true });
  Object.defineProperty(namespace, name, { enumerable: true, configurable: true, get, set });
}

export function markAsNamespace(namespace: Namespace): Namespace {
  return Object.defineProperty(namespace, Symbol.toStringTag, { value: 'Module' });
}

export function addGetters(namespace: Namespace, source: Namespace): void {
  for (const name of listMissingNames(namespace, source)) defineGetter(namespace, name, () => source[name]);
}

/** Node copies the exports of CommonJS once. A getter may load a file or warn, so it is called only if `callsGetters`. */
export function copyExports(namespace: Namespace, source: Namespace, callsGetters: boolean): void {
  for (const name of listMissingNames(namespace, source))
    if (callsGetters || !Object.getOwnPropertyDescriptor(source, name)?.get) namespace[name] = source[name];
  addGetters(namespace, source);
}

export function sortNames(namespace: Namespace): void {
  for (const name of Object.keys(namespace).sort()) {
    const descriptor = Object.getOwnPropertyDescriptor(namespace, name) ?? {};
    delete namespace[name];
    Object.defineProperty(namespace, name, descriptor);
  }
}

/** As in tsc's output, an export is undefined until its declaration has run, and another file may replace it. */
export function defineTypeScriptExports(exports: Namespace, getters: Namespace): void {
  Object.defineProperty(exports, '__esModule', { value: true });
  for (const name of Object.keys(getters))
    defineGetter(exports, name, () => {
      try {
        return getters[name];
      } catch (error) {
        if (error instanceof ReferenceError) return undefined;
        throw error;
      }
    });
}

/** The result of `import * as`. A function stays callable, as it is without `esModuleInterop`. */
export function toTypeScriptNamespace(exports: unknown): Namespace {
  const members: Namespace = Object(exports);
  if (members.__esModule) return members;
  if (typeof exports === 'function')
    return new Proxy(members, { get: (target, name) => (name === 'default' ? target : Reflect.get(target, name)) });
  const namespace: Namespace = Object.create(Object.getPrototypeOf(members));
  defineGetter(namespace, 'default', () => exports);
  for (const name of Object.getOwnPropertyNames(members))
    if (name !== 'default') defineGetter(namespace, name, () => members[name]);
  return namespace;
}

export function createTypeScriptImports(
  exports: Namespace,
  require: (specifier: string) => unknown,
): TypeScriptImports {
  return {
    require,
    importDefault(specifier) {
      const imported = require(specifier);
      return Object(imported).__esModule ? imported : { default: imported };
    },
    importAll: (specifier) => toTypeScriptNamespace(require(specifier)),
    exportAll: (specifier) => addGetters(exports, Object(require(specifier))),
  };
}
