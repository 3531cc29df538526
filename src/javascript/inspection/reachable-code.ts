// Finds the functions that a program can call: those that its source names, those that they name, and so on. The
// inspector gives the values of a closure's variables, so this needs no parser and works with any module loader.

import { types } from 'node:util';
import { findPackageName, isSimulatorFile } from '../call-stack.ts';
import type { AnyFunction } from '../sandbox/patches.ts';
import type { Inspector, Script } from './inspector.ts';

export interface ReachedFunction {
  readonly target: AnyFunction;
  readonly source: string;
  readonly script: Script;
  /** From 0. */
  readonly line: number;
  /** Null for the user's own code. */
  readonly packageName: string | null;
  /** Every word of the source. */
  readonly names: ReadonlySet<string>;
  /** The current values of the outer variables that it names. An imported module counts as its exports. */
  readVariables(): Map<string, unknown>;
}

/** A property that holds a function. */
export interface Reference {
  readonly holder: object;
  readonly key: string;
}

const maxFunctions = 2000;
/** An id generator has a few small functions, and an ORM has thousands. */
const maxFunctionsOfPackage = 30;
const maxObjectDepth = 3;
const maxProperties = 100;

/** Reading a proxy would run its owner's code. */
export function isInspectable(value: unknown): value is object {
  return Object(value) === value && !types.isProxy(value) && value !== globalThis && value !== process;
}

function isModule(value: unknown): value is object {
  if (!isInspectable(value) || typeof value === 'function') return false;
  return (
    Object.hasOwn(value, '__esModule') || Object.getOwnPropertyDescriptor(value, Symbol.toStringTag)?.value === 'Module'
  );
}

/** Compiled exports are getters. One may throw, if it loads a package that is not installed. */
function readExports(module: object, names: ReadonlySet<string>): [string, unknown][] {
  try {
    return Object.keys(module).flatMap((name): [string, unknown][] =>
      names.has(name) ? [[name, Reflect.get(module, name)]] : [],
    );
  } catch {
    return [];
  }
}

function selectVariables(scopes: readonly object[], names: ReadonlySet<string>): Map<string, unknown> {
  const variables = new Map<string, unknown>();
  for (const name of names) {
    const scope = scopes.find((candidate) => Object.hasOwn(candidate, name));
    if (!scope) continue;
    const value = Object.getOwnPropertyDescriptor(scope, name)?.value;
    if (!isModule(value)) variables.set(name, value);
    else for (const [key, member] of readExports(value, names)) variables.set(`${name}.${key}`, member);
  }
  return variables;
}

export class ReachableCode {
  readonly inspector: Inspector;
  readonly functions: ReachedFunction[] = [];
  readonly references: Reference[] = [];
  readonly #seen = new Set<unknown>();
  readonly #packageCounts = new Map<string, number>();
  #locatedCount = 0;

  constructor(inspector: Inspector, program: AnyFunction) {
    this.inspector = inspector;
    this.#addFunction(program, true);
    // The list grows during the loop.
    for (const reached of this.functions) {
      const visited = new Set<unknown>();
      for (const value of reached.readVariables().values())
        this.#visit(value, reached, { depth: 0, isNamed: true, visited });
    }
  }

  /** The user's code may pass a whole object on, so its functions count even if they are not named. */
  #visit(
    value: unknown,
    user: ReachedFunction,
    path: { depth: number; isNamed: boolean; visited: Set<unknown> },
  ): void {
    const { depth, isNamed, visited } = path;
    if (!isInspectable(value) || ArrayBuffer.isView(value) || (visited.has(value) && !isNamed)) return;
    visited.add(value);
    if (typeof value === 'function') this.#addFunction(value as AnyFunction, isNamed);
    if (depth === maxObjectDepth) return;
    const prototype = Object.getPrototypeOf(value);
    const parent = typeof value === 'function' ? prototype : prototype?.constructor;
    if (typeof parent === 'function') this.#addFunction(parent, isNamed);
    for (const [index, key] of Object.keys(value).entries()) {
      const isKeyNamed = isNamed && user.names.has(key);
      if (!isKeyNamed && (user.packageName !== null || typeof value === 'function' || index >= maxProperties)) continue;
      const member = Object.getOwnPropertyDescriptor(value, key)?.value;
      if (typeof member === 'function') this.references.push({ holder: value, key });
      this.#visit(member, user, { depth: depth + 1, isNamed: isKeyNamed, visited });
    }
  }

  #addFunction(candidate: AnyFunction, includesPackages: boolean): void {
    if (this.#seen.has(candidate) || this.#locatedCount++ >= maxFunctions) return;
    const definition = this.inspector.findDefinition(candidate);
    const packageName = findPackageName(definition?.script.url ?? '');
    if (packageName !== null && !includesPackages) return;
    this.#seen.add(candidate);
    // A bound function and its target count once.
    if (this.functions.some(({ target }) => target === definition?.target)) return;
    if (!definition || isSimulatorFile(definition.script.url)) return;
    if (packageName !== null) {
      const count = this.#packageCounts.get(packageName) ?? 0;
      if (count >= maxFunctionsOfPackage) return;
      this.#packageCounts.set(packageName, count + 1);
    }
    const source = Function.prototype.toString.call(definition.target);
    const names = new Set(source.match(/[\p{ID_Continue}$]+/gu));
    const readVariables = () => selectVariables(this.inspector.readScopes(definition.target), names);
    this.functions.push({ ...definition, source, packageName, names, readVariables });
  }
}
