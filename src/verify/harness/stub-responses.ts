// Builds a stub's response to a call.

import { randomUUID } from 'node:crypto';
import { assertDefined } from '../../common/base/assert.ts';
import { callEntry } from '../compare/entries.ts';
import { mayBeIdempotencyKey } from '../compare/roles/libraries.ts';
import type { Call } from '../model/state.ts';
import { contentToBytes } from '../service-file/bytes.ts';
import { encodeText, extractSavedValue, fillValues, type SavedValue } from '../service-file/saved.ts';
import type { Route } from '../service-file/service.ts';
import { dependsOnCall, type Lookup, templateNames } from '../service-file/template.ts';

export interface StubResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  /** The template names for which the call has no value. */
  readonly missingNames: readonly string[];
}

/** These methods name a resource, which keeps its id. */
const resourceMethods = ['GET', 'HEAD', 'PUT', 'DELETE'];
/** The server computes these, and a wrong value would break the connection. */
const framingHeaders = ['content-length', 'transfer-encoding'];
const invalidInHeader = /[^\t -~]+/g;

export class StubResponses {
  private readonly lookUpAddress: Lookup;
  /** The ids that a repeated call gets again. */
  readonly #ids = new Map<string, string>();

  constructor(lookUpAddress: Lookup) {
    this.lookUpAddress = lookUpAddress;
  }

  respond(route: Route, call: Call): StubResponse {
    const { headers = [], syntax = 'text' } = route;
    const names = new Set([route.body, ...headers.map(([, value]) => value)].flatMap(templateNames));
    const foundValues = [...names].map((name) => ({ name, value: this.#findValue(name, call) }));
    const toValues = (missing: SavedValue) => new Map(foundValues.map(({ name, value }) => [name, value ?? missing]));
    const textValues = toValues({ text: '', isString: true });
    const bodyValues = syntax === 'json' ? toValues({ text: 'null', isString: false }) : textValues;
    const filledHeaders = headers.flatMap(([name, value]) => {
      const text = fillValues(value, textValues, 'text').replace(invalidInHeader, encodeText);
      return framingHeaders.includes(name.toLowerCase()) ? [] : [[name.toLowerCase(), text] as const];
    });
    return {
      status: route.status,
      headers: { 'content-type': route.contentType, ...Object.fromEntries(filledHeaders) },
      body: contentToBytes(fillValues(route.body, bodyValues, syntax), route.isBinary),
      missingNames: foundValues.flatMap(({ name, value }) => (value ? [] : name)),
    };
  }

  #findValue(name: string, call: Call): SavedValue | null {
    if (!dependsOnCall(name)) return { text: assertDefined(this.lookUpAddress(name), 'address'), isString: true };
    if (name === 'uuid') return { text: this.#idOf(call), isString: true };
    return extractSavedValue({ from: name.slice('request.'.length) }, call.body, call.headers);
  }

  #idOf(call: Call): string {
    const identity = identifyCall(call);
    if (identity === null) return randomUUID();
    const id = this.#ids.get(identity) ?? randomUUID();
    this.#ids.set(identity, id);
    return id;
  }
}

/** Returns a key that is equal for the calls that get the same id, or null if each repeat gets a new one. */
function identifyCall(call: Call): string | null {
  if (resourceMethods.includes(call.method)) return JSON.stringify([call.path]);
  const { leaves } = callEntry(call, mayBeIdempotencyKey);
  const keys = leaves.flatMap(({ name, text }) => (text && mayBeIdempotencyKey(name) ? text : []));
  const [barePath] = call.path.split('?');
  return keys.length > 0 ? JSON.stringify([call.method, barePath, keys]) : null;
}
