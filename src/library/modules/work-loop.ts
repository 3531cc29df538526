import { present } from '../../common/base/assert.js';
import { limits } from '../../common/base/limits.js';
import { recordName } from '../../common/model/record.js';
import type { Response } from '../../common/model/response.js';
import { fetchOne } from '../../simulator/engine/operations/consumer-calls.js';
import { respondCall } from '../../simulator/engine/operations/respond-call.js';
import type { ClientResult } from '../../simulator/engine/operations/send-with-fault.js';
import { serializationFailure } from '../../simulator/explore/free-run/failures.js';
import type { ConsumedRecord, Request } from '../../simulator/programs/ports.js';
import type { WorkResult } from '../../simulator/programs/program.js';
import { requestTexts } from '../../simulator/programs/request.js';
import type { OperationDone } from '../../simulator/trace/event.js';
import type { EndpointResponse } from '../types/programs.js';
import { BusyLoopDetector } from './busy-loop.js';
import { InstanceContext, perform, rejectArgument } from './context.js';
import { digest } from './input-history.js';
import type { PendingCall, ProgramInstance } from './instance.js';
import { problems } from './problems.js';
import { HeldRecords } from './records.js';
import type { AnyFunction } from './sandbox/patches.js';
import { UnreadReplies } from './unread-replies.js';

/** What has happened since the current unit of work began. */
interface UnitFacts {
  hadFault: boolean;
  hadError: boolean;
  hadConflict: boolean;
  mayHaveWritten: boolean;
  /** A digest of a poller's operations and their results. */
  work: string;
}

const newFacts = (): UnitFacts => ({
  hadFault: false,
  hadError: false,
  hadConflict: false,
  mayHaveWritten: false,
  work: '',
});

const serverErrorStatus = 500;

/** Starts a program, and gives it one record, request or poll at a time. */
export class WorkLoop {
  /** Null until the program starts. */
  context: InstanceContext | null = null;
  /** Whether the program is starting, or is in a unit of work. */
  isBusy = true;
  hasStarted = false;
  hasPolled = false;
  /** Whether any operation has failed since the start. */
  hasSeenError = false;
  /** How the latest unit of work ended. */
  result: WorkResult = 'idle';
  /** The number of consecutive polls that found work. */
  busyPolls = 0;
  /** The consecutive attempts at one record that failed without a fault. */
  failures = { record: '', attempts: 0, conflicts: 0 };
  readonly busyLoop: BusyLoopDetector;
  readonly #records: HeldRecords;
  #handle: AnyFunction | null = null;
  #facts = newFacts();
  #previousWork = '';

  constructor(readonly instance: ProgramInstance) {
    this.#records = new HeldRecords(instance);
    const { process, module } = instance;
    this.busyLoop = new BusyLoopDetector(process.world, module.busySites);
    const start = () => {
      if (typeof module.program !== 'function') return instance.entryStart?.evaluate();
      this.context = new InstanceContext(instance, (copy) => this.#records.markDeadLettered(copy));
      const { api } = this.context;
      if (!process.world.modules?.isSearching) return module.program(api);
      return module.program({ ...api, pool: new UnreadReplies(instance, api.pool).watchedPool });
    };
    this.#call(
      ['start', process.spec.program, process.spec.topic, process.database.name],
      start,
      (handle) => this.#finishStart(handle),
      (error) => {
        // A service that cannot start exits, and is restarted.
        if (this.hasSeenError) instance.exit();
        else instance.fail(problems.threw(process.name, error));
      },
    );
  }

  get role(): string {
    return this.instance.process.spec.program;
  }

  /** Whether the program is a poller that has no function to call. */
  get hasOwnLoop(): boolean {
    return this.role === 'poller' && !this.#handle;
  }

  get canStartUnit(): boolean {
    return !this.isBusy && this.#handle !== null && this.busyPolls <= limits.modules.busyPolls;
  }

  get uncommittedRecord(): ConsumedRecord | undefined {
    return this.#records.oldest;
  }

  get hadFault(): boolean {
    return this.#facts.hadFault;
  }

  get fingerprint(): unknown {
    return [
      this.isBusy,
      this.hasSeenError,
      this.busyPolls,
      this.failures,
      this.isBusy && this.#facts,
      this.#previousWork,
      this.busyLoop.fingerprint,
    ];
  }

  /** Whether the call is another idle poll of a loop that never sleeps. */
  holdsBack({ signal, codeLine }: PendingCall): boolean {
    const isHeld = this.busyLoop.holdsBack(signal.call, codeLine);
    this.instance.module.polls ||= isHeld;
    return isHeld;
  }

  /** Call it with the final event of each operation. */
  observe(event: OperationDone, mayHaveWritten: boolean): void {
    const { name, sql, fault, error, result } = event;
    const facts = this.#facts;
    // A program does not notice a lost fetch.
    if (name !== 'fetch') this.hasSeenError ||= error !== null;
    facts.hadFault ||= fault !== null;
    facts.hadError ||= error !== null;
    facts.hadConflict ||= error?.code === serializationFailure;
    if (this.role !== 'poller') return;
    facts.mayHaveWritten ||= mayHaveWritten;
    this.busyLoop.observe(event);
    if (this.isBusy && !this.hasOwnLoop) facts.work = digest([facts.work, name, sql?.text, sql?.values, result]);
  }

  /** Begins a handler's unit of work, and returns its first operation. */
  beginFetch(): PendingCall {
    this.#beginUnit();
    const settle = (result: ClientResult) => {
      const record = result.kind === 'value' ? (result.value as ConsumedRecord | null) : null;
      if (record) this.#handleRecord(record);
      else this.#endUnit('idle');
    };
    const call = fetchOne(present(this.instance.process.consumer, 'consumer'));
    return { signal: { kind: 'call', call, settle }, state: 'fetch' };
  }

  /** Calls the shutdown hooks. One that fails after an error only ends the shutdown. */
  callHooks(call: () => Promise<void>, onEnd: () => void): void {
    this.#call('shutdown', call, onEnd, (error) => {
      if (!this.hasSeenError) this.instance.fail(problems.threw(this.instance.process.name, error));
      onEnd();
    });
  }

  beginPoll(): void {
    this.hasPolled = true;
    this.instance.module.polls = true;
    this.#beginUnit();
    this.#call(
      'poll',
      () => this.#handle?.(),
      () => this.#endPoll(),
      (error) => {
        if (!this.#facts.hadError) this.instance.fail(problems.threw(this.instance.process.name, error));
        this.#endPoll();
      },
    );
  }

  beginRequest(request: Request): void {
    const { instance } = this;
    const fields = Object.entries(request).map(([name, value]) => [
      name,
      typeof value === 'string' ? value : JSON.parse(value.literal),
    ]);
    const serve = async () => {
      const response = await this.#catchFailure(() => this.#handle?.(Object.fromEntries(fields)));
      if (response === undefined) return;
      const sent = this.#toResponse(request, response);
      await perform(instance, 'respond', sent, () => respondCall(sent));
    };
    this.#beginUnit();
    this.#call(
      request,
      serve,
      () => this.#endUnit('handled'),
      (error) => instance.fail(problems.threw(instance.process.name, error)),
    );
  }

  /** Turns an error into a response, unless it is a plain programming error. */
  async #catchFailure(serve: () => unknown): Promise<unknown> {
    try {
      return await serve();
    } catch (error) {
      if (!this.#facts.hadError && (error instanceof TypeError || error instanceof ReferenceError)) throw error;
      return { status: serverErrorStatus };
    }
  }

  #toResponse(request: Request, response: unknown): Response {
    const { status, body } = Object(response) as EndpointResponse;
    if (!Number.isInteger(status))
      rejectArgument(this.instance, {
        en: 'an endpoint returns { status, body }, or nothing',
        ru: 'endpoint возвращает { status, body } или ничего',
      });
    const toText = (value: unknown) => (typeof value === 'string' || value === null ? value : JSON.stringify(value));
    const members = body ? Object.entries(JSON.parse(JSON.stringify(body))) : null;
    return {
      request: requestTexts(request),
      status,
      body: members && Object.fromEntries(members.map(([name, value]) => [name, toText(value)])),
    };
  }

  #finishStart(handle: unknown): void {
    this.isBusy = false;
    this.hasStarted = true;
    if (typeof handle === 'function') this.#handle = handle as AnyFunction;
    else if (this.role !== 'poller')
      this.instance.fail(
        problems.noFunction(this.instance.process.name, this.role === 'handler' ? 'record' : 'request'),
      );
    // A client that the program takes while it starts is meant to stay.
    this.context?.pool.checkedOut.clear();
  }

  #handleRecord(record: ConsumedRecord): void {
    const { topic, partition, offset, key, value, headers } = record;
    this.#call(
      [topic, partition, offset, key, value, headers],
      () => this.#handle?.(this.#records.deliver(record)),
      () => {
        this.#records.finish(record);
        this.failures = { record: '', attempts: 0, conflicts: 0 };
        this.#endUnit('handled');
      },
      (error) => {
        this.#records.fail(record, error);
        this.#countFailure(recordName(record));
        this.#endUnit('handled');
      },
    );
  }

  #countFailure(record: string): void {
    const { hadFault, hadConflict } = this.#facts;
    const isRepeated = record === this.failures.record && !hadFault;
    this.failures = isRepeated ? { ...this.failures } : { record, attempts: 0, conflicts: 0 };
    if (!hadFault) this.failures[hadConflict ? 'conflicts' : 'attempts']++;
  }

  /** A poll that repeats the previous one has found no new work. */
  #endPoll(): void {
    const { mayHaveWritten, hadConflict, work } = this.#facts;
    const hasFoundWork = (mayHaveWritten || hadConflict) && work !== this.#previousWork;
    this.#previousWork = work;
    this.busyPolls = hasFoundWork ? this.busyPolls + 1 : 0;
    this.#endUnit(hasFoundWork ? 'handled' : 'idle');
  }

  #beginUnit(): void {
    this.isBusy = true;
    this.#facts = newFacts();
    this.busyLoop.wake();
    this.instance.process.countUnit();
  }

  #endUnit(result: WorkResult): void {
    this.isBusy = false;
    this.result = result;
    this.instance.process.consumer?.waitInPoll();
  }

  /** Calls the program in the sandbox. The callbacks run outside it. */
  #call(
    input: unknown,
    act: () => unknown,
    onValue: (value: unknown) => void,
    onError: (error: unknown) => void,
  ): void {
    const { instance } = this;
    const finish = (summary: string, continuation: () => void) => {
      instance.history.addOutput(summary, summary);
      instance.defer(continuation);
    };
    instance.post(input, () => {
      new Promise((resolve) => resolve(act())).then(
        (value) => finish('return', () => onValue(value)),
        (error: unknown) => finish('throw', () => onError(error)),
      );
    });
  }
}
