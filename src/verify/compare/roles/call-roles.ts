import { findOperation, withOperation } from '../../model/call-operation.ts';
import type { Entry, Leaf } from '../entries.ts';
import { isIdempotencyKey, isTokenRequest } from './libraries.ts';
import { isKeyName, isLoginPath } from './names.ts';
import type { DuplicatesRole, InferredRole } from './role.ts';
import type { RoleEvidence } from './role-evidence.ts';

/** A path segment with a digit, other than a version such as `v1` or `oauth2`. */
const ID_SEGMENT = /\/(?!v\d+\b|oauth2\b)[^/]*\d[^/]*/g;

/** Replaces path segments that contain a digit, and so may be ids, with a wildcard: `/orders/*`. */
export function pathPattern(pathWithQuery: string): string {
  const [path = ''] = pathWithQuery.split('?');
  return path.replace(ID_SEGMENT, '/*');
}

/** Returns the stub, method and path pattern of a call, such as `bank POST /orders/*`. */
export function pathSignature({ sink, call }: Entry): string {
  return `${sink.name} ${call?.method.toUpperCase()} ${pathPattern(call?.path ?? '')}`;
}

/** Adds the operation that a header names, as in `aws POST / GetItem`. */
export function callSignature(entry: Entry): string {
  return withOperation(pathSignature(entry), entry.call ? findOperation(entry.call) : undefined);
}

/** RFC 9110 says which methods are safe, and which are idempotent. */
export const isReadMethod = (method: string): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method.toUpperCase());
export const isDelete = ({ call }: Entry): boolean => call?.method.toUpperCase() === 'DELETE';

export function inferCallRole(entry: Entry, evidence: RoleEvidence): InferredRole<DuplicatesRole> {
  const method = entry.call?.method.toUpperCase() ?? '';
  if (isReadMethod(method)) return { kind: 'read', source: 'library' };
  if (['PUT', 'DELETE'].includes(method)) return { kind: 'replacing', source: 'library' };
  const fieldNames = entry.leaves.flatMap(({ name, text }) => (text ? name : []));
  if (fieldNames.some(isIdempotencyKey)) return { kind: 'keyed', source: 'library' };
  if (isTokenRequest(entry)) return { kind: 'login', source: 'library' };
  const signature = callSignature(entry);
  const baselineCalls = evidence.messages.sent.filter((sent) => sent.call && callSignature(sent) === signature);
  if ([entry, ...baselineCalls].every((call) => hasNoBusinessData(call, evidence))) {
    const behavesLikeLogin =
      baselineCalls.length > 0 && (isOncePerProcess(entry, evidence) || fetchesToken(baselineCalls, evidence));
    if (behavesLikeLogin) return { kind: 'login', source: 'observation' };
    const path = signature.slice(signature.indexOf('/'));
    if (isLoginPath(path)) return { kind: 'login', source: 'name' };
  }
  return fieldNames.some(isKeyName) ? { kind: 'keyed', source: 'name' } : { kind: 'each', source: 'observation' };
}

function hasNoBusinessData(call: Entry, evidence: RoleEvidence): boolean {
  return !call.leaves.some((leaf) => holdsInput(leaf, evidence) || holdsStoredValue(call, leaf, evidence));
}

/** In the path only ids count, because its words just name the operation. */
export function holdsInput({ field, text }: Leaf, { observed: { knownValues } }: RoleEvidence): boolean {
  const words = (text ?? '').split(/[\s/,.;:!"']+/).filter((word) => field !== 'request' || /\d/.test(word));
  return [text ?? '', ...words].some(
    (value) => value.length > 1 && knownValues.isInput(value) && !knownValues.isStubResponse(value),
  );
}

export function holdsStoredValue(call: Entry, leaf: Leaf, evidence: RoleEvidence): boolean {
  return evidence.messages.leafLinks(call, leaf).some((link) => evidence.isStored(link));
}

/**
 * Whether these calls fetch a token: their headers contain no value from a stub response, but the next call's headers
 * do.
 */
function fetchesToken(calls: readonly Entry[], { observed, messages }: RoleEvidence): boolean {
  const allCalls = messages.sent.filter(({ call }) => call !== null);
  const hasToken = (entry: Entry | undefined) =>
    Object.values(entry?.call?.headers ?? {}).some((value) =>
      value.split(/[\s=;]+/).some((word) => /\D/.test(word) && observed.knownValues.isStubResponse(word)),
    );
  return calls.every((call) => !hasToken(call) && hasToken(allCalls[allCalls.indexOf(call) + 1]));
}

/**
 * Whether the call occurs only before any input, or only for the first of several inputs that otherwise make the same
 * call.
 */
function isOncePerProcess(entry: Entry, { observed }: RoleEvidence): boolean {
  const [run = []] = observed.observations.runs;
  // The signatures of the calls made since the previous checkpoint. Checkpoint 0 is before the first input.
  const callsByCheckpoint = run.map(({ calls }, index) => {
    const earlierCallCount = run[index - 1]?.calls.length ?? 0;
    return calls
      .slice(earlierCallCount)
      .map((call) => callSignature({ ...entry, sink: { kind: 'stub', name: call.stub }, call }));
  });
  const signature = callSignature(entry);
  const firstCheckpoint = callsByCheckpoint.findIndex((signatures) => signatures.includes(signature));
  const laterCalls = callsByCheckpoint.slice(firstCheckpoint + 1).flat();
  if (firstCheckpoint < 0 || laterCalls.includes(signature)) return false;
  if (firstCheckpoint === 0) return true;
  return laterCalls.some((other) => callsByCheckpoint[firstCheckpoint]?.includes(other));
}
