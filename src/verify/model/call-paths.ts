import { pathPattern } from '../compare/roles/call-roles.ts';
import { findOperation } from './call-operation.ts';
import type { SideEffect } from './schedule.ts';
import { isSameSideEffect, toCallEffect } from './side-effect.ts';
import type { Call } from './state.ts';

const idSegment = '*';

const splitPath = (path: string): string[] => (path.split('?')[0] ?? '').split('/');

export const pathOf = (effect: SideEffect): string | undefined => (effect.kind === 'call' ? effect.path : undefined);

/** Whether the call is such a side effect, and has its path and operation if it names them. */
export function matchesCall(effect: SideEffect, call: Call): boolean {
  if (effect.kind !== 'call' || !isSameSideEffect(toCallEffect(call), effect)) return false;
  if (effect.operation !== undefined && effect.operation !== findOperation(call)) return false;
  const pattern = effect.path;
  if (pattern === undefined) return true;
  const segments = splitPath(call.path);
  const patternSegments = pattern.split('/');
  return (
    segments.length === patternSegments.length &&
    patternSegments.every((segment, index) => segment === idSegment || segment === segments[index])
  );
}

/** Replaces each segment that has a digit, is one of the values, or occurs in no such call of the other baseline run. */
export function toPathPattern(call: Call, otherRunCalls: readonly Call[], values: ReadonlySet<string>): string {
  const segments = pathPattern(call.path).split('/');
  const otherPaths = otherRunCalls
    .filter(({ stub, method }) => stub === call.stub && method === call.method)
    .map(({ path }) => splitPath(path));
  const isId = (segment: string, index: number) =>
    values.has(decodeSegment(segment)) || otherPaths.every((other) => other[index] !== segment);
  return segments.map((segment, index) => (isId(segment, index) ? idSegment : segment)).join('/');
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
