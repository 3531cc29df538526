import type { Entry } from '../entries.js';
import { isIdempotencyKey, isTokenRequest } from './libraries.js';
import { isKeyName, isLoginPath } from './names.js';
import type { DuplicatesRole } from './role.js';
import type { RoleEvidence } from './role-evidence.js';

/** Replaces path segments that contain a digit, and so may be ids, with a wildcard: `/orders/*`. */
export function pathPattern(pathWithQuery: string): string {
  const [path = ''] = pathWithQuery.split('?');
  return path.replace(/\/(?!v\d+\b|oauth2\b)[^/]*\d[^/]*/g, '/*');
}

/** Returns the stub, method and path pattern of a call, such as `bank POST /orders/*`. */
export function callSignature({ place, call }: Entry): string {
  return `${place.name} ${call?.method.toUpperCase()} ${pathPattern(call?.path ?? '')}`;
}

export function inferCallRole(
  entry: Entry,
  evidence: RoleEvidence,
): readonly [DuplicatesRole['kind'], DuplicatesRole['source']] {
  const method = entry.call?.method.toUpperCase() ?? '';
  // RFC 9110 says which methods are safe, and which are idempotent.
  if (['GET', 'HEAD', 'OPTIONS'].includes(method)) return ['read', 'library'];
  if (['PUT', 'DELETE'].includes(method)) return ['replacing', 'library'];
  const names = entry.leaves.flatMap(({ name, text }) => (text ? name : []));
  if (names.some(isIdempotencyKey)) return ['keyed', 'library'];
  if (isTokenRequest(entry)) return ['login', 'library'];
  const kind = callSignature(entry);
  const calls = evidence.messages.sent.filter((sent) => sent.call && callSignature(sent) === kind);
  const isEmpty = [entry, ...calls].every((call) => hasNoBusinessData(call, evidence));
  if (isEmpty && calls.length > 0 && (isOncePerProcess(entry, evidence) || fetchesToken(calls, evidence)))
    return ['login', 'observation'];
  if (isEmpty && isLoginPath(kind.slice(kind.indexOf('/')))) return ['login', 'name'];
  return names.some(isKeyName) ? ['keyed', 'name'] : ['each', 'observation'];
}

/**
 * Whether the call contains no value from the inputs or tables. In the path only ids count, because its words just name
 * the operation.
 */
function hasNoBusinessData(call: Entry, evidence: RoleEvidence): boolean {
  const { messages, observed } = evidence;
  const isFromInput = (text: string) =>
    observed.knownValues.isInput(text) && !observed.knownValues.isStubResponse(text);
  return call.leaves.every((leaf) => {
    const words = (leaf.text ?? '')
      .split(/[\s/,.;:!"']+/)
      .filter((word) => leaf.field !== 'request' || /\d/.test(word));
    const isLinked = messages.leafLinks(call, leaf).some((link) => evidence.isStored(link));
    return !isLinked && ![leaf.text ?? '', ...words].some((text) => text.length > 1 && isFromInput(text));
  });
}

/**
 * Whether these calls fetch a token: their headers contain no value from a stub response, but the next call's headers
 * do.
 */
function fetchesToken(calls: readonly Entry[], { observed, messages }: RoleEvidence): boolean {
  const all = messages.sent.filter(({ call }) => call !== null);
  const hasToken = (entry: Entry | undefined) =>
    Object.values(entry?.call?.headers ?? {}).some((value) =>
      value.split(/[\s=;]+/).some((word) => /\D/.test(word) && observed.knownValues.isStubResponse(word)),
    );
  return calls.every((call) => !hasToken(call) && hasToken(all[all.indexOf(call) + 1]));
}

/**
 * Whether the call occurs only before any input, or only for the first of several inputs that otherwise make the same
 * call.
 */
function isOncePerProcess(entry: Entry, { observed }: RoleEvidence): boolean {
  const [run = []] = observed.observations.runs;
  const kinds = run.map(({ calls }, at) =>
    calls
      .slice(run[at - 1]?.calls.length ?? 0)
      .map((call) => callSignature({ ...entry, place: { kind: 'stub', name: call.stub }, call })),
  );
  const kind = callSignature(entry);
  const [first = -1, ...later] = kinds.flatMap((group, at) => (group.includes(kind) ? at : []));
  if (first < 0 || later.length > 0) return false;
  return first === 0 || kinds.slice(first + 1).some((group) => group.some((other) => kinds[first]?.includes(other)));
}
