import type { Entry } from '../entries.js';
import type { Learnt } from './learnt.js';
import { isIdempotencyKey, isTokenRequest } from './libraries.js';
import { isKeyName, isLoginPath } from './names.js';
import type { CopiesRole } from './role.js';

/** Replaces path segments that contain a digit, and so may be ids, with a wildcard: `/orders/*`. */
export function pathPattern(pathWithQuery: string): string {
  const [path = ''] = pathWithQuery.split('?');
  return path.replace(/\/(?!v\d+\b|oauth2\b)[^/]*\d[^/]*/g, '/*');
}

/** Returns the stub, method and path pattern of a call, such as `bank POST /orders/*`. */
export function callKindOf({ place, call }: Entry): string {
  return `${place.name} ${call?.method.toUpperCase()} ${pathPattern(call?.path ?? '')}`;
}

export function callRoleOf(entry: Entry, learnt: Learnt): readonly [CopiesRole['kind'], CopiesRole['source']] {
  const method = entry.call?.method.toUpperCase() ?? '';
  // RFC 9110 says which methods are safe, and which are idempotent.
  if (['GET', 'HEAD', 'OPTIONS'].includes(method)) return ['read', 'library'];
  if (['PUT', 'DELETE'].includes(method)) return ['replacing', 'library'];
  const names = entry.leaves.flatMap(({ name, text }) => (text ? name : []));
  if (names.some(isIdempotencyKey)) return ['keyed', 'library'];
  if (isTokenRequest(entry)) return ['login', 'library'];
  const kind = callKindOf(entry);
  const calls = learnt.messages.sent.filter((each) => each.call && callKindOf(each) === kind);
  const isEmpty = [entry, ...calls].every((each) => carriesNothing(each, learnt));
  if (isEmpty && calls.length > 0 && (isOncePerProcess(entry, learnt) || givesToken(calls, learnt)))
    return ['login', 'observation'];
  if (isEmpty && isLoginPath(kind.slice(kind.indexOf('/')))) return ['login', 'name'];
  return names.some(isKeyName) ? ['keyed', 'name'] : ['each', 'observation'];
}

/**
 * Whether the call contains no value from the inputs or tables. In the path only ids count, because its words just name
 * the operation.
 */
function carriesNothing(call: Entry, learnt: Learnt): boolean {
  const { messages, observed } = learnt;
  const isOfInput = (text: string) => observed.given.isInput(text) && !observed.given.isAnswer(text);
  return call.leaves.every((leaf) => {
    const words = (leaf.text ?? '')
      .split(/[\s/,.;:!"']+/)
      .filter((word) => leaf.field !== 'request' || /\d/.test(word));
    const isLinked = messages.linksOfLeaf(call, leaf).some((link) => learnt.isStored(link));
    return !isLinked && ![leaf.text ?? '', ...words].some((text) => text.length > 1 && isOfInput(text));
  });
}

/**
 * Whether these calls fetch a token: their headers contain no value from a stub response, but the next call's headers
 * do.
 */
function givesToken(calls: readonly Entry[], { observed, messages }: Learnt): boolean {
  const all = messages.sent.filter(({ call }) => call !== null);
  const hasToken = (each: Entry | undefined) =>
    Object.values(each?.call?.headers ?? {}).some((value) =>
      value.split(/[\s=;]+/).some((word) => /\D/.test(word) && observed.given.isAnswer(word)),
    );
  return calls.every((each) => !hasToken(each) && hasToken(all[all.indexOf(each) + 1]));
}

/**
 * Whether the call occurs only before any input, or only for the first of several inputs that otherwise make the same
 * call.
 */
function isOncePerProcess(entry: Entry, { observed }: Learnt): boolean {
  const [run = []] = observed.seen.runs;
  const kinds = run.map(({ calls }, at) =>
    calls
      .slice(run[at - 1]?.calls.length ?? 0)
      .map((call) => callKindOf({ ...entry, place: { kind: 'stub', name: call.stub }, call })),
  );
  const kind = callKindOf(entry);
  const [first = -1, ...later] = kinds.flatMap((each, at) => (each.includes(kind) ? at : []));
  if (first < 0 || later.length > 0) return false;
  return first === 0 || kinds.slice(first + 1).some((each) => each.some((other) => kinds[first]?.includes(other)));
}
