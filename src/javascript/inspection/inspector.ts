// Synchronous calls to the V8 inspector of this thread. No port is opened.

import { type Debugger, type Runtime, Session } from 'node:inspector';
import type { AnyFunction } from '../sandbox/patches.ts';

export type Script = Debugger.ScriptParsedEventDataType;

interface Definition {
  /** For a bound function, the function that it calls. */
  readonly target: AnyFunction;
  readonly script: Script;
  /** From 0. */
  readonly line: number;
}

/** Values and callbacks pass between this code and the inspector's expressions through a global. */
const channel = { value: undefined as unknown, callbacks: new Map<number, AnyFunction>(), lastId: 0 };
const channelName = `inbox-sim ${import.meta.url}`;
const channelExpression = `globalThis[Symbol.for(${JSON.stringify(channelName)})]`;

/** By id. Listing the scripts is slow. */
const scripts = new Map<string, Script>();

export class Inspector {
  readonly #session = new Session();
  /** The id of each breakpoint, by the id of its callback. */
  readonly #breakpoints = new Map<number, string>();
  #isDebugging = false;

  constructor() {
    Object.defineProperty(globalThis, Symbol.for(channelName), { value: channel, configurable: true });
    this.#session.connect();
    this.#session.on('Debugger.scriptParsed', ({ params }) => scripts.set(params.scriptId, params));
  }

  close(): void {
    for (const id of this.#breakpoints.keys()) channel.callbacks.delete(id);
    this.#session.disconnect();
  }

  /** Returns null for a function of Node or V8, and for one without a file. */
  findDefinition(target: AnyFunction): Definition | null {
    const slots = this.#readSlots(target);
    const bound = slots.get('[[TargetFunction]]');
    if (bound) return this.findDefinition(this.#toValue(bound) as AnyFunction);
    const location: Debugger.Location | undefined = slots.get('[[FunctionLocation]]')?.value;
    if (!location) return null;
    if (!scripts.has(location.scriptId)) this.#startDebugging();
    const script = scripts.get(location.scriptId);
    return script && /^(?!node:)./.test(script.url) ? { target, script, line: location.lineNumber } : null;
  }

  /** Copies of the function's outer scopes, from the innermost one, without the global one. */
  readScopes(target: AnyFunction): object[] {
    const handle = this.#readSlots(target).get('[[Scopes]]');
    const scopes = handle ? Array.from(this.#toValue(handle) as ArrayLike<{ readonly object: object }>) : [];
    return scopes.slice(0, -1).map(({ object }) => object);
  }

  readSource({ scriptId }: Script): string {
    return this.#debug<Debugger.GetScriptSourceReturnType>('getScriptSource', { scriptId }).scriptSource;
  }

  /** Lists the statements, calls and returns in a range. */
  listLocations(start: Debugger.Location, end: Debugger.Location): Debugger.BreakLocation[] {
    return this.#debug<Debugger.GetPossibleBreakpointsReturnType>('getPossibleBreakpoints', { start, end }).locations;
  }

  /**
   * Calls `onHit` when the location or the function is reached, with the value that `expression` has there, until it
   * returns true. The thread never pauses. Returns false if V8 refuses, as it does for a second closure of one function.
   */
  watch(place: Debugger.Location | AnyFunction, expression: string, onHit: (value: never) => boolean): boolean {
    const id = ++channel.lastId;
    const condition = `void ${channelExpression}.callbacks.get(${id})?.(${expression})`;
    try {
      const { breakpointId } =
        typeof place === 'function'
          ? this.#debug<Breakpoint>('setBreakpointOnFunctionCall', {
              objectId: this.#toHandle(place).objectId,
              condition,
            })
          : this.#debug<Breakpoint>('setBreakpoint', { location: place, condition });
      this.#breakpoints.set(id, breakpointId);
    } catch {
      return false;
    }
    channel.callbacks.set(id, (value: never) => onHit(value) && channel.callbacks.delete(id));
    return true;
  }

  /** Removes the breakpoints that are done, and with the last one the debugger, which slows the thread down. */
  removeFinishedWatches(): void {
    for (const [id, breakpointId] of this.#breakpoints) {
      if (channel.callbacks.has(id)) continue;
      this.#debug('removeBreakpoint', { breakpointId });
      this.#breakpoints.delete(id);
    }
    if (!this.#isDebugging || this.#breakpoints.size > 0) return;
    this.#isDebugging = false;
    this.#call('Debugger.disable');
  }

  #startDebugging(): void {
    if (!this.#isDebugging) this.#call('Debugger.enable');
    this.#isDebugging = true;
  }

  #debug<Result>(method: string, parameters: object): Result {
    this.#startDebugging();
    return this.#call(`Debugger.${method}`, parameters);
  }

  /** A session on the same thread answers before `post` returns. */
  #call<Result>(method: string, parameters: object = {}): Result {
    const reply: { error?: Error | null; result?: unknown } = {};
    this.#session.post(method, parameters, (error, result) => Object.assign(reply, { error, result }));
    if (reply.error) throw reply.error;
    return reply.result as Result;
  }

  #toHandle(value: unknown): Runtime.RemoteObject {
    channel.value = value;
    const expression = `${channelExpression}?.value`;
    return this.#call<Runtime.EvaluateReturnType>('Runtime.evaluate', { expression }).result;
  }

  #toValue({ objectId }: Runtime.RemoteObject): unknown {
    const functionDeclaration = 'function (value) { this.value = value; }';
    const receiver = this.#toHandle(channel).objectId;
    this.#call('Runtime.callFunctionOn', { objectId: receiver, functionDeclaration, arguments: [{ objectId }] });
    return channel.value;
  }

  /** Empty if this code runs in a `vm` context, where the inspector does not see the channel. */
  #readSlots(target: AnyFunction): Map<string, Runtime.RemoteObject | undefined> {
    const { objectId } = this.#toHandle(target);
    if (objectId === undefined) return new Map();
    const parameters = { objectId, ownProperties: true };
    const { internalProperties = [] } = this.#call<Runtime.GetPropertiesReturnType>(
      'Runtime.getProperties',
      parameters,
    );
    return new Map(internalProperties.map(({ name, value }) => [name, value]));
  }
}

type Breakpoint = Pick<Debugger.SetBreakpointReturnType, 'breakpointId'>;
