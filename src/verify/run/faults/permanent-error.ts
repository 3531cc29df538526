import type { LogRecord } from '../../../common/model/record.ts';
import { summarizeSql } from '../../../servers/postgres/sql/summary.ts';
import { listSqlWrites } from '../../../servers/postgres/sql/writes.ts';
import { serverErrors } from '../../../servers/wire/postgres-proxy/real-errors.ts';
import { stubErrors } from '../../harness/stub-server.ts';
import { matchesCall } from '../../model/call-paths.ts';
import { qualifyStatement, splitStatement } from '../../model/database-names.ts';
import { carriesInput } from '../../model/inputs.ts';
import type { PermanentErrorFault, RefusedSend, RefusedWrite } from '../../model/schedule.ts';
import { callTexts, isInput, isSameSideEffect, recordTexts, type SentTexts } from '../../model/side-effect.ts';
import { containsValue, normalizeStatement } from '../../model/statement.ts';
import type { UntimedEvent } from '../../model/timeline.ts';
import { outageAttempts } from '../../model/timing.ts';
import { Injection, type InjectionContext } from './injection.ts';

/** Ids, times and counters, which may change from one attempt to the next. */
const uuidOrWordWithDigit = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\b(?=[a-z_]*\d)\w+/gi;
const always = Number.POSITIVE_INFINITY;

/** Rejects one input's write, call or record every time. A rejection is not activity, because it may never end. */
export class PermanentErrorInjection extends Injection {
  readonly fault: PermanentErrorFault;
  #errorCount = 0;
  /** The call or the records of the first request, which belongs to the input because no other is in progress. */
  #firstRequest: readonly SentTexts[] | null = null;

  constructor(context: InjectionContext, fault: PermanentErrorFault) {
    super(context);
    this.fault = fault;
    if ('shape' in fault) this.#refuseWrite(fault);
    else if (fault.send.kind === 'call') this.#refuseCall(fault);
    else this.#refuseRecords(fault);
  }

  /** An INSERT is matched by table, because batching changes its text. */
  #refuseWrite({ shape, value }: RefusedWrite): void {
    const error = Number.isNaN(Number(value)) ? serverErrors.badText : serverErrors.badNumber;
    this.context.harness.servers.watchers.push({
      statement: (statement) => {
        if (writeTarget(normalizeStatement(statement)) !== writeTarget(shape) || !containsValue(statement, value))
          return null;
        this.#record({ kind: 'statement-fault', shape, code: error.code });
        return error;
      },
    });
  }

  #refuseCall(refused: RefusedSend): void {
    const { servers } = this.context.harness;
    const code = String(stubErrors.refused);
    const rule: Parameters<typeof servers.callFaults.arm>[0] = {
      times: always,
      fault: { kind: 'error', code },
      shouldInject: (call) => {
        if (!matchesCall(refused.send, call)) return false;
        this.#firstRequest ??= [callTexts(call)];
        return this.#isRefused(callTexts(call), refused);
      },
    };
    servers.onFired.set(rule, () => this.#record({ kind: 'fault', change: refused.send, fault: 'error', code }));
    servers.callFaults.arm(rule);
  }

  #refuseRecords(refused: RefusedSend): void {
    const { servers } = this.context.harness;
    const code = 'MESSAGE_TOO_LARGE';
    const textsOf = (record: LogRecord) =>
      recordTexts(record).map((text) => servers.registry?.decodeText(text) ?? text);
    const isInTopic = ({ topic }: LogRecord) => isSameSideEffect({ kind: 'produce', topic }, refused.send);
    const refusesRecord = (record: LogRecord) => isInTopic(record) && this.#isRefused(textsOf(record), refused);
    const rule: Parameters<typeof servers.port.faults.arm>[0] = {
      operation: 'produce',
      times: always,
      // As a broker does, this refuses the whole batch that holds the record, but not those of other partitions.
      fault: { kind: 'partition-error', code },
      readsRecords: true,
      refusesRecord,
      shouldInject: ({ records = [], clientId }) => {
        if (isInput({ clientId }) || !records.some(isInTopic)) return false;
        this.#firstRequest ??= records.filter(isInTopic).map(textsOf);
        return records.some(refusesRecord);
      },
    };
    servers.onFired.set(rule, () => this.#record({ kind: 'fault', change: refused.send, fault: 'error', code }));
    servers.port.faults.arm(rule);
  }

  /** Whether the call or record is in the first request, or is a retry of one that is. */
  #isRefused(texts: SentTexts, { hasOwnValues }: RefusedSend): boolean {
    const mayVary = hasOwnValues && carriesInput(texts, this.context.harness.service, this.fault.input);
    return this.#firstRequest?.some((first) => isRetry(texts, first, mayVary)) ?? false;
  }

  #record(event: UntimedEvent): void {
    this.#errorCount++;
    if (this.#errorCount <= outageAttempts) this.context.harness.journal.add(event);
    this.recordHit();
  }
}

/** With `mayVary`, ids and times may differ. Any other change makes it another message, such as a dead letter. */
export function isRetry(texts: SentTexts, first: SentTexts, mayVary: boolean): boolean {
  const normalize = (parts: SentTexts) =>
    JSON.stringify(parts.map((text) => (mayVary ? text?.replace(uuidOrWordWithDigit, '0') : text)));
  return normalize(texts) === normalize(first);
}

/** The table of a normalized INSERT, and the whole text of any other statement. */
function writeTarget(shape: string): string {
  const { database, sql } = splitStatement(shape);
  const [write] = summarizeSql(sql).verb === 'insert' ? listSqlWrites(sql) : [];
  return write ? qualifyStatement(database, `${write.schema}.${write.table}`) : shape;
}
