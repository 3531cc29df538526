import { assertDefined } from '../../common/base/assert.ts';
import { limits } from '../../common/base/limits.ts';
import { recordName } from '../../common/model/record.ts';
import type { Response } from '../../common/model/response.ts';
import { fetchOne } from '../../simulator/engine/operations/consumer-calls.ts';
import type { ClientResult } from '../../simulator/engine/operations/pending-operation.ts';
import { respondCall } from '../../simulator/engine/operations/respond-call.ts';
import type { ModuleChoice } from '../../simulator/engine/participants/module-runtime.ts';
import type { ConsumedRecord, Request } from '../../simulator/programs/ports.ts';
import { requestTexts } from '../../simulator/programs/request.ts';
import { isBaseline } from '../instance/disturbances.ts';
import type { PendingCall, ProgramInstance } from '../instance/instance.ts';
import { problems } from '../problems/problems.ts';
import type { EndpointResponse, ProgramContext } from '../program-types.ts';
import type { AnyFunction } from '../sandbox/patches.ts';
import type { VirtualTimer } from '../sandbox/timers.ts';
import { InstanceContext, perform, rejectArgument } from './context.ts';
import { UnreadReplies } from './unread-replies.ts';
import { type RunUntil, WorkLoop } from './work-loop.ts';

const serverErrorStatus = 500;

function isProgrammingError(error: unknown): boolean {
  return error instanceof TypeError || error instanceof ReferenceError;
}

/** Gives a user's function one record, request or poll at a time. */
export class FunctionLoop extends WorkLoop {
  #handle: AnyFunction | null = null;
  #previousWork = '';

  constructor(instance: ProgramInstance, program: (context: ProgramContext) => unknown) {
    super(instance);
    const start = () => {
      this.context = new InstanceContext(instance, (copy) => this.records.markDeadLettered(copy));
      const { api } = this.context;
      if (!instance.process.world.modules?.isSearching) return program(api);
      return program({ ...api, pool: new UnreadReplies(instance, api.pool).watchedPool });
    };
    this.start(start, (handle) => this.#finishStart(handle));
  }

  get hasOwnLoop(): boolean {
    return this.role === 'poller' && !this.#handle;
  }

  get canStartUnit(): boolean {
    return !this.isBusy && this.#handle !== null && this.busyPolls <= limits.modules.busyPolls;
  }

  get unitChoices(): ModuleChoice[] {
    return [{ action: this.role === 'handler' ? 'fetch' : 'start' }];
  }

  get hasShutdownHook(): boolean {
    return Boolean(this.context?.shutdownHooks.length);
  }

  get nextShutdownTimer(): VirtualTimer | undefined {
    return this.instance.timers.pending[0];
  }

  override get fingerprint(): unknown {
    return [super.fingerprint, this.#previousWork];
  }

  beginNext(request: Request | null): PendingCall | null {
    if (this.role === 'handler') return this.#beginFetch();
    if (this.role === 'poller') this.#beginPoll();
    else if (request) this.#beginRequest(request);
    else this.result = 'idle';
    return null;
  }

  /** Begins a handler's unit of work, and returns its first operation. */
  #beginFetch(): PendingCall {
    this.beginUnit();
    const settle = (result: ClientResult) => {
      const record = result.kind === 'value' ? (result.value as ConsumedRecord | null) : null;
      if (record) this.#handleRecord(record);
      else this.endUnit('idle');
    };
    const call = fetchOne(assertDefined(this.instance.process.consumer, 'consumer'));
    return { signal: { kind: 'call', call, settle }, state: 'fetch' };
  }

  /** A handler or an endpoint first finishes its unit of work. A hook that fails after an error only ends the shutdown. */
  async shutDown(runUntil: RunUntil): Promise<void> {
    if (this.role !== 'poller') await runUntil(() => !this.isBusy);
    let hasFinished = false;
    const callHooks = async () => {
      for (const hook of this.context?.shutdownHooks ?? []) await hook();
    };
    const finish = () => {
      hasFinished = true;
    };
    this.call('shutdown', callHooks, finish, (error) => {
      if (!this.hasSeenError) this.instance.fail(problems.threw(this.instance.process.name, error));
      finish();
    });
    await runUntil(() => hasFinished);
  }

  #beginPoll(): void {
    this.hasPolled = true;
    this.instance.module.polls = true;
    this.beginUnit();
    const startedAt = this.instance.now();
    this.call(
      'poll',
      () => this.#handle?.(),
      () => this.#endPoll(),
      (error) => {
        // A client that was lost earlier rejects a query without sending it, and so does the timeout of a slow one.
        const mayBeDisturbed = this.hasSeenError || this.instance.now() > startedAt;
        const isReaction = mayBeDisturbed && !isBaseline(this.instance) && !isProgrammingError(error);
        if (!this.facts.hadError && !isReaction) this.instance.fail(problems.threw(this.instance.process.name, error));
        this.#endPoll();
      },
    );
  }

  #beginRequest(request: Request): void {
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
    this.beginUnit();
    this.call(
      request,
      serve,
      () => this.endUnit('handled'),
      (error) => instance.fail(problems.threw(instance.process.name, error)),
    );
  }

  /** Turns an error into a response, unless it is a plain programming error. */
  async #catchFailure(serve: () => unknown): Promise<unknown> {
    try {
      return await serve();
    } catch (error) {
      if (!this.facts.hadError && isProgrammingError(error)) throw error;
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
    this.call(
      [topic, partition, offset, key, value, headers],
      () => this.#handle?.(this.records.deliver(record)),
      () => {
        this.records.finish(record);
        this.failures.clear();
        this.endUnit('handled');
      },
      (error) => {
        this.records.fail(record, error);
        this.countFailure(recordName(record));
        this.endUnit('handled');
      },
    );
  }

  /** A poll that repeats the previous one has found no new work. */
  #endPoll(): void {
    const { mayHaveWritten, hadConflict, work } = this.facts;
    const hasFoundWork = (mayHaveWritten || hadConflict) && work !== this.#previousWork;
    this.#previousWork = work;
    this.busyPolls = hasFoundWork ? this.busyPolls + 1 : 0;
    this.endUnit(hasFoundWork ? 'handled' : 'idle');
  }
}
