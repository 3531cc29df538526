// Synchronous calls to the V8 inspector of this thread. No port is opened.

import { type Debugger, type Runtime, Session } from 'node:inspector';

/** Values pass between the program and the inspector through this global, for the duration of one call. */
const handover = '__inboxSimInspected';

export class Inspector {
  readonly #session = new Session();

  constructor() {
    this.#session.connect();
  }

  close(): void {
    this.#session.disconnect();
  }

  /** A session on the same thread answers before `post` returns. */
  call<Result>(method: string, parameters: object = {}): Result {
    const reply: { error?: Error | null; result?: unknown } = {};
    this.#session.post(method, parameters, (error, result) => Object.assign(reply, { error, result }));
    if (reply.error) throw reply.error;
    return reply.result as Result;
  }

  /** Returns the inspector's handle of a value. */
  describe(value: unknown): Runtime.RemoteObject {
    Reflect.set(globalThis, handover, value);
    try {
      return this.call<Runtime.EvaluateReturnType>('Runtime.evaluate', { expression: `globalThis.${handover}` }).result;
    } finally {
      Reflect.deleteProperty(globalThis, handover);
    }
  }

  /** `name` is that of an internal slot, such as `[[FunctionLocation]]`. */
  readSlot({ objectId }: Runtime.RemoteObject, name: string): Runtime.RemoteObject | undefined {
    if (objectId === undefined) return undefined;
    const { internalProperties } = this.call<Runtime.GetPropertiesReturnType>('Runtime.getProperties', {
      objectId,
      ownProperties: true,
    });
    return internalProperties?.find((property) => property.name === name)?.value;
  }

  /** Enables the debugger, which reports every loaded script. */
  listScripts(): Debugger.ScriptParsedEventDataType[] {
    const scripts: Debugger.ScriptParsedEventDataType[] = [];
    this.#session.on('Debugger.scriptParsed', ({ params }) => scripts.push(params));
    this.call('Debugger.enable');
    return scripts;
  }
}

export function inspect<Result>(work: (inspector: Inspector) => Result): Result {
  const inspector = new Inspector();
  try {
    return work(inspector);
  } finally {
    inspector.close();
  }
}
