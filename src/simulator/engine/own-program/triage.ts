// Tells the handler's statements from everything else that an own program sends: start-up checks, metrics, pollers and
// the housekeeping of its driver. The decision rests on what a statement does, so it does not depend on timing.

import type { SqlOperation } from '../../../common/model/names.js';
import type { DeliveredRecord, OwnProgram } from '../../../common/model/own-program.js';
import type { TableInfo } from '../../../common/model/sql.js';
import { isQuery } from '../../../servers/postgres/sql/statement.js';
import type { Program } from '../../programs/program.js';
import type { DriverRequest, Triaged } from './driver-call.js';
import { type DriverConnection, newTransaction } from './driver-sessions.js';
import { operationNameOf } from './operation-name.js';
import { concernsRecord, type RecordValues, recordValues } from './record-concern.js';

type StatementRole = Triaged['role'];

/** The programs that have sent SQL without a record to handle. A later start may not live long enough to show that again. */
const workInBackground = new WeakSet<OwnProgram>();

/** One for each start of a program. */
export class Triage {
  /** False while the program may still be starting. */
  hasHandled = false;
  #isBeginExpected = false;
  #values: RecordValues = { names: new Set(), all: new Set() };

  constructor(
    readonly program: OwnProgram,
    readonly tables: () => readonly TableInfo[],
    readonly statements: Program['statements'],
  ) {}

  beginRecord(record: DeliveredRecord, event: string | null): void {
    this.#values = recordValues(record, event);
    this.#isBeginExpected = this.hasHandled;
  }

  async of(request: DriverRequest, driver: DriverConnection): Promise<Triaged> {
    const { statement, isDescribe, isImplicit, isBetweenRecords } = request;
    if (driver.transaction === 'none') driver.current = newTransaction();
    const operation = isDescribe ? null : operationNameOf(statement, this.tables(), this.statements);
    driver.current.isEmpty &&= operation === 'begin';
    // A batch of settings has an implicit transaction too.
    if (operation === null || (isImplicit && operation === 'begin')) return { operation: null, role: 'hidden' };
    const role = await this.#roleOf(operation, request, driver);
    if (role !== 'hidden') {
      this.hasHandled = true;
      this.#isBeginExpected = false;
    } else if (isBetweenRecords && operation !== 'rollback' && operation !== 'commit')
      workInBackground.add(this.program);
    return { operation, role };
  }

  async #roleOf(operation: SqlOperation, request: DriverRequest, driver: DriverConnection): Promise<StatementRole> {
    const { current } = driver;
    if (operation === 'commit' || operation === 'rollback') return roleOfEnd(operation, driver);
    const isHandlers =
      current.isHandlers ||
      (operation === 'begin'
        ? this.#isHandlersBegin(request, driver)
        : concernsRecord(operation, request, this.#values));
    if (!isHandlers) return 'hidden';
    current.triesToWrite ||= operation !== 'begin' && !isQuery(request.statement);
    return 'active';
  }

  /**
   * A BEGIN does not say what it is for. It counts at once only if a program that has finished starting sends it in
   * reply to a record. Any other BEGIN is held until a statement of its transaction concerns the record.
   */
  #isHandlersBegin({ isBetweenRecords }: DriverRequest, { usedBy, connection }: DriverConnection): boolean {
    // Only the handler's sessions get killed.
    if (connection.sessionEnded) return true;
    const mayBeOther = workInBackground.has(this.program) || isBetweenRecords || usedBy === 'other';
    return this.#isBeginExpected && !mayBeOther;
  }
}

/** A fault at `commit` belongs to the transaction that wrote. */
async function roleOfEnd(operation: SqlOperation, driver: DriverConnection): Promise<StatementRole> {
  const { current, transaction, connection, hasOperations } = driver;
  // A pool may roll back an idle connection.
  if (transaction === 'none') return !hasOperations ? 'hidden' : operation === 'rollback' ? 'active' : 'passive';
  if (!current.isHandlers) return 'hidden';
  if (operation === 'rollback') return current.triesToWrite ? 'active' : 'passive';
  // A query may have called a function that writes.
  const hasWritten = current.hasWritten || (transaction === 'open' && (await connection.uncommitted()).length > 0);
  return hasWritten ? 'active' : 'passive';
}
