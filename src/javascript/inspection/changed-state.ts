// Finds the top-level state that may have made two runs differ.

import { basename } from 'node:path';
import { findPackageName } from '../call-stack.ts';
import type { ChangedState } from '../problems/sandbox-problems.ts';
import type { AnyFunction } from '../sandbox/patches.ts';
import { findRandomStandIn } from '../sandbox/random-patches.ts';
import { isInspectable, type ReachableCode } from './reachable-code.ts';

const maxDepth = 2;
const maxProperties = 30;

/** Lists a value and its nearest parts, without running a getter. */
function listParts(value: unknown, depth = 0): unknown[] {
  if (!isInspectable(value) || ArrayBuffer.isView(value)) return [value];
  if (value instanceof Map || value instanceof Set)
    return [value, value.size, ...[...value.values()].slice(0, maxProperties)];
  if (depth === maxDepth) return [value];
  const keys = Object.keys(value);
  const members = keys.slice(0, maxProperties).map((key) => Object.getOwnPropertyDescriptor(value, key)?.value);
  return [value, keys.length, ...members.flatMap((member) => listParts(member, depth + 1))];
}

/** The package whose function or instance this is. */
function findOwner({ inspector }: ReachableCode, value: unknown): string | null {
  if (!isInspectable(value)) return null;
  const functions = [value, value.constructor, ...listParts(value, maxDepth - 1)].filter(
    (part) => typeof part === 'function',
  );
  const definition = functions.map((target) => inspector.findDefinition(target as AnyFunction)).find(Boolean);
  return findPackageName(definition?.script.url ?? '');
}

/** Remembers the variables that the code names, and returns a function that compares them with their later values. */
export function watchState(code: ReachableCode): () => ChangedState {
  const snapshots = code.functions.map((reached) => ({
    reached,
    before: new Map([...reached.readVariables()].map(([name, value]) => [name, listParts(value)])),
  }));
  return () => {
    const variables = new Set<string>();
    const packages = new Set<string>();
    for (const { reached, before } of snapshots)
      for (const [name, value] of reached.readVariables()) {
        const hasChanged = listParts(value).some((part, index) => !Object.is(part, before.get(name)?.[index]));
        if (!hasChanged && !(reached.packageName && findRandomStandIn(value))) continue;
        const owner = reached.packageName ?? findOwner(code, value);
        if (owner) packages.add(owner);
        else variables.add(`${name.split('.').at(-1)} (${decodeURIComponent(basename(reached.script.url))})`);
      }
    return { variables: [...variables], packages: [...packages] };
  };
}
