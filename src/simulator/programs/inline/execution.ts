// Runs code once, for a record, a request or a poll.

import { unreachable } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { withEventId } from '../../../common/model/event-id.ts';
import { toIntegerText } from '../../../common/model/number.ts';
import type { NewRecord } from '../../../common/model/record.ts';
import type { Response } from '../../../common/model/response.ts';
import { type SqlResult, type SqlValue, uniqueViolation } from '../../../common/model/sql.ts';
import { LimitExceeded } from '../../../servers/postgres/database.ts';
import { type ConsumedRecord, EffectError, KafkaError, type Ports, SqlError } from '../ports.ts';
import { findCasts } from './cast-search.ts';
import {
  type Code,
  type ErrorKind,
  hasTrait,
  type Instruction,
  listInstructions,
  type SqlInstruction,
  setsRows,
} from './code.ts';
import { addNullColumns } from './null-columns.ts';
import { findTextNullTests } from './null-tests.ts';
import { applyCasts, type BoundStatement, bindValues, fitIntegers, nameParameters } from './parameters.ts';
import { findRowId, fromRow, toInteger, toParameter, toRecordValue, toTexts, type Values } from './values.ts';

const nullValueNotAllowed = '22004';
const raiseException = 'P0001';
const syntaxError = '42601';
/** Data exceptions, NOT NULL violations and CHECK violations. */
const badDataCodes = /^(?:22|23502|23514)/;

const errorMatchers: Readonly<Record<ErrorKind, (code: string) => boolean>> = {
  duplicate: (code) => code === uniqueViolation,
  'bad data': (code) => badDataCodes.test(code),
  'any error': () => true,
};

type CodeError = SqlError | KafkaError | EffectError;

export type CodePorts = Pick<Ports, 'sql' | 'producerTo' | 'effects' | 'inline'>;

/** What the code runs for: a record, a request or a poll. */
export interface Trigger {
  readonly fields: Values;
  readonly record?: ConsumedRecord;
  /** Identifies the record or the request in the ledger of external calls. */
  identify?(): string | null;
  /** `isLast` is true if no instruction follows. */
  commitOffset?(isLast: boolean): Promise<void>;
  respond?(status: number, body: Response['body']): Promise<void>;
}

interface Iteration {
  readonly row: Values;
  readonly isOnlyRow: boolean;
  readonly columnsBeforeLoop: Values;
  readonly columnsAtStart: Values;
}

export class CodeExecution {
  private readonly ports: CodePorts;
  private readonly trigger: Trigger;
  /** The rows changed and the records sent in this pass. */
  readonly sideEffects: unknown[] = [];
  /** The topics that have acknowledged a record. */
  readonly sentTo = new Set<string>();
  hasResponded = false;
  /** `passed` if every wait ended at once; null if the pass reached no wait. */
  waitResult: 'slept' | 'passed' | null = null;
  /** Called before each instruction, including an `if` or a loop. */
  onInstruction: ((instruction: Instruction) => void) | undefined;
  #inTransaction = false;
  /** Whether the latest statement has a placeholder without a value. */
  #hasMissingValue = false;
  #executedLoopLines = 0;
  /** The id of the first returned row that has one, or of the loop row that failed. */
  #jobId: string | null = null;
  #lastRows: readonly Values[] = [];
  /** The number of rows that the latest statement returned or changed. */
  #lastRowCount = 0;
  /** The columns of the most recently returned rows. They shadow fields with the same name. */
  #columns: Values = {};
  /** The loop iterations that have not finished, outermost first. */
  readonly #iterations: Iteration[] = [];
  /** The main code and the running `on` section; null before an error. */
  #recoveringCode: Code | null = null;

  constructor(ports: CodePorts, trigger: Trigger) {
    this.ports = ports;
    this.trigger = trigger;
  }

  /**
   * Runs the code. An error stops it, rolls back its transaction and runs the matching `on` section. A section that
   * starts with ROLLBACK TO continues the transaction instead. Returns the error if it was not handled.
   */
  async run(code: Code): Promise<CodeError | null> {
    let error = await this.#attempt(code.main);
    const section = error && findErrorSection(this.#lacksValue(error) ? nullValueNotAllowed : error.code, code);
    if (section) {
      this.#recoveringCode = { main: code.main, errorSections: [section] };
      this.#keepFailedRows();
      const [first] = this.#resolveConditions(section.body);
      const continuesTransaction = first?.kind === 'sql' && first.savepoint === 'rollback-to';
      if (!continuesTransaction) await this.#abandonTransaction();
      error = await this.#attempt(section.body);
    }
    await this.#abandonTransaction();
    return error;
  }

  /** Gives the `on` section the row that failed, without the columns that only earlier iterations returned. */
  #keepFailedRows(): void {
    for (const { row, columnsBeforeLoop, columnsAtStart } of this.#iterations.splice(0)) {
      const currentColumns = Object.entries(this.#columns).filter(
        ([name, value]) => Object.hasOwn(columnsBeforeLoop, name) || value !== columnsAtStart[name],
      );
      this.#columns = { ...Object.fromEntries(currentColumns), ...row };
      this.#jobId = findRowId(row) ?? this.#jobId;
    }
  }

  /** A `:name` without a value reaches PostgreSQL as a syntax error, but its cause is the input. */
  #lacksValue({ code }: CodeError): boolean {
    return code === syntaxError && this.#hasMissingValue;
  }

  #attempt(body: readonly Instruction[]): Promise<CodeError | null> {
    return this.#runBlock(body, null, body.at(-1)).then(
      () => null,
      (thrown: unknown) =>
        thrown instanceof SqlError || thrown instanceof KafkaError || thrown instanceof EffectError
          ? thrown
          : Promise.reject(thrown),
    );
  }

  /** Rolls back any open transaction, as a pool does when a connection is returned. */
  #abandonTransaction(): Promise<void> {
    this.ports.inline?.atLine(null);
    return this.#endTransaction('rollback').catch(() => {});
  }

  #selectBranch(instruction: Instruction & { readonly kind: 'if' }): Instruction[] {
    return this.#lastRowCount > 0 ? instruction.ifRowBody : instruction.ifNoRowBody;
  }

  /** Replaces each `if` with the block that it would run now. */
  #resolveConditions(body: readonly Instruction[]): Instruction[] {
    return body.flatMap((instruction) =>
      instruction.kind === 'if' ? this.#resolveConditions(this.#selectBranch(instruction)) : instruction,
    );
  }

  /** Returns true if the code ends with this block, as it does after `respond`. */
  async #runBlock(body: readonly Instruction[], row: Values | null, lastInstruction?: Instruction): Promise<boolean> {
    if (row) this.#executedLoopLines += Math.max(1, body.length);
    if (this.#executedLoopLines > limits.loopLines) throw new LimitExceeded('loop-lines', limits.loopLines, 'lines');
    for (const instruction of body) {
      this.onInstruction?.(instruction);
      this.ports.inline?.atLine(instruction.line);
      if (instruction.kind === 'if') {
        if (await this.#runBlock(this.#selectBranch(instruction), row)) return true;
      } else if (instruction.kind === 'each') {
        if (await this.#runLoop(instruction.body)) return true;
      } else await this.#execute(instruction, row, instruction === lastInstruction);
    }
    return body.some((instruction) => hasTrait(instruction, 'ends-code'));
  }

  #execute(
    instruction: Exclude<Instruction, { kind: 'if' | 'each' }>,
    row: Values | null,
    isLast: boolean,
  ): Promise<void> | undefined {
    if (instruction.kind === 'sql') return this.#query(instruction, row);
    if (instruction.kind === 'begin') return this.#begin(instruction.modes);
    if (instruction.kind === 'commit' || instruction.kind === 'rollback') return this.#endTransaction(instruction.kind);
    if (instruction.kind === 'send') return this.#send(instruction, row);
    if (instruction.kind === 'effect') return this.#callService(instruction, row);
    if (instruction.kind === 'wait') return this.#wait(instruction.milliseconds);
    if (instruction.kind === 'fail') return this.#fail(null);
    if (instruction.kind === 'respond') return this.#respond(instruction.status);
    if (instruction.kind === 'commit-offset') return this.trigger.commitOffset?.(isLast);
    return unreachable(instruction.kind);
  }

  async #runLoop(body: readonly Instruction[]): Promise<boolean> {
    const columnsBeforeLoop = this.#columns;
    const isOnlyRow = this.#lastRows.length === 1;
    for (const row of this.#lastRows) {
      this.#iterations.push({ row, isOnlyRow, columnsBeforeLoop, columnsAtStart: this.#columns });
      const hasEnded = await this.#runBlock(body, row);
      this.#iterations.pop();
      if (hasEnded) return true;
    }
    return false;
  }

  /** Raises the error of `fail`, or of a line that needs the value `missingName`. Snapshots hold these messages. */
  #fail(missingName: string | null): never {
    this.ports.inline?.reportFailure(missingName);
    if (missingName === null) throw new SqlError(raiseException, null, 'the code reached "fail"');
    throw new SqlError(nullValueNotAllowed, null, `:${missingName} has no value`);
  }

  async #wait(milliseconds: number | null): Promise<void> {
    if (await this.ports.inline?.wait(milliseconds)) this.waitResult = 'slept';
    else this.waitResult ??= 'passed';
  }

  async #callService(
    { name, key: keyName }: Instruction & { readonly kind: 'effect' },
    row: Values | null,
  ): Promise<void> {
    const values = this.#knownValues(row);
    if (keyName !== null && !Object.hasOwn(values, keyName)) this.#fail(keyName);
    const key = keyName === null ? null : (values[keyName]?.text ?? null);
    const event = this.#identifyWork();
    await this.ports.effects.perform(name, event, key);
    this.sideEffects.push([name, event, key]);
  }

  /** Names the work that an external call is for. The key cannot do that, because it may wrongly differ on a retry. */
  #identifyWork(): string | null {
    const eventId = this.#iterations.at(-1)?.row.event_id?.text;
    const inputId = this.trigger.identify?.();
    if (eventId) return eventId;
    // An input that fans out needs one call for each row.
    const rows = this.#iterations.filter(({ isOnlyRow }) => !inputId || !isOnlyRow).map(({ row }) => row);
    const [outerRow] = rows;
    const workId = inputId ?? (outerRow && findRowId(outerRow) !== null ? '' : this.#jobId);
    if (workId === null) return null;
    const rowIds = rows.map((row) => findRowId(row) ?? Object.values(row)[0]?.text);
    return [workId, ...rowIds].filter(Boolean).join('/');
  }

  /** A request gets only one response. Its body is the first row of the last statement. */
  async #respond(status: number): Promise<void> {
    if (this.hasResponded) return;
    this.hasResponded = true;
    const [row] = this.#lastRows;
    await this.trigger.respond?.(status, row ? toTexts(row) : null);
  }

  /** As in PostgreSQL, a second BEGIN has no effect, and neither does a COMMIT outside a transaction. */
  async #begin(modes: string | null): Promise<void> {
    if (this.#inTransaction) return;
    await this.ports.sql.begin();
    this.#inTransaction = true;
    if (modes !== null) await this.ports.sql.query('sql', `SET TRANSACTION ${modes}`, []);
  }

  async #endTransaction(command: 'commit' | 'rollback'): Promise<void> {
    if (!this.#inTransaction) return;
    this.#inTransaction = false;
    await this.ports.sql[command]();
  }

  #knownValues(row: Values | null): Values {
    return { ...this.trigger.fields, ...this.#columns, ...row };
  }

  async #bind(instruction: SqlInstruction, knownValues: Values): Promise<BoundStatement> {
    const { describe } = this.ports.sql;
    let values = knownValues;
    if (this.#recoveringCode && describe && bindValues(instruction, values).hasMissingValue) {
      const instructions = listInstructions(this.#recoveringCode);
      values = await addNullColumns(values, instructions.slice(0, instructions.indexOf(instruction)), describe);
    }
    const statement = bindValues(instruction, values);
    const textIndexes = await findTextNullTests(statement, describe);
    return textIndexes.length > 0 ? bindValues(instruction, values, textIndexes) : statement;
  }

  async #listParameters(statement: BoundStatement, text: string): Promise<readonly SqlValue[]> {
    const { describe } = this.ports.sql;
    const parameters = statement.parameters.map(({ value }) => toParameter(value));
    if (!describe || parameters.every((parameter) => toIntegerText(parameter) === null)) return parameters;
    const integers: SqlValue[] = [];
    for (const { value } of statement.parameters) integers.push(await toInteger(value, describe));
    return fitIntegers(text, parameters, integers, describe);
  }

  async #query(instruction: SqlInstruction, row: Values | null): Promise<void> {
    const { sql } = this.ports;
    const statement = await this.#bind(instruction, this.#knownValues(row));
    this.#hasMissingValue = statement.hasMissingValue;
    const values = statement.parameters.map(({ value }) => value.text);
    const { text, restorePosition } = applyCasts(
      statement,
      sql.describe ? await findCasts(statement, sql.describe) : [],
    );
    const result = await sql.query('sql', statement.text, values, {
      text,
      parameters: await this.#listParameters(statement, text),
      restoreFailure: (failure) => nameParameters(restorePosition(failure), instruction, statement),
    });
    if (!setsRows(instruction)) return;
    this.#lastRows = result.rows.map((resultRow, index) =>
      fromRow(text, result.columns, resultRow, result.rawRows?.[index]),
    );
    this.#lastRowCount = rowCount(result);
    this.#columns = { ...this.#columns, ...this.#lastRows[0] };
    this.#jobId ??= findRowId(this.#columns);
    const hasChangedRows = !result.tag.startsWith('SELECT') && this.#lastRowCount > 0;
    const textUpToLastValue = statement.text.slice(0, statement.parameters.at(-1)?.end ?? 0);
    if (hasChangedRows) this.sideEffects.push([textUpToLastValue, values]);
  }

  /**
   * Sends the current loop row. Outside a loop, it forwards the record unchanged, or sends the request, or else the
   * most recently returned row.
   */
  async #send({ topic, key: keyName }: Instruction & { readonly kind: 'send' }, row: Values | null): Promise<void> {
    const { fields: triggerFields, record: consumed } = this.trigger;
    const producer = this.ports.producerTo(topic);
    const fieldsOutsideLoop = Object.keys(triggerFields).length > 0 ? triggerFields : this.#columns;
    const fields = row ?? fieldsOutsideLoop;
    const forwarded = row ? undefined : consumed;
    const { key, value, headers } = forwarded ?? { key: null, value: toRecordValue(fields), headers: [] };
    const chosenKey = keyName === null ? key : (this.#knownValues(row)[keyName]?.text ?? null);
    const record: NewRecord = { topic: producer.topic, partition: null, key: chosenKey, value, headers };
    const id = forwarded ? null : fields.event_id?.text;
    await producer.send(typeof id === 'string' ? withEventId(record, producer.eventId, id) : record);
    this.sentTo.add(producer.topic);
    this.sideEffects.push(value);
  }
}

/** Returns the number of rows that the statement returned or changed. */
function rowCount(result: SqlResult): number {
  const countInTag = /\d+$/.exec(result.tag)?.[0];
  return countInTag === undefined ? result.rows.length : Number(countInTag);
}

/** Finds the `on` section that handles an error. */
export function findErrorSection(
  errorCode: string,
  { errorSections }: Code,
): Code['errorSections'][number] | undefined {
  return errorSections.find(({ error }) =>
    typeof error === 'string' ? errorMatchers[error](errorCode) : error.includes(errorCode),
  );
}
