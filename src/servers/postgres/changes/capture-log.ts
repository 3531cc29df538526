import type { Row } from '../../../common/model/sql.ts';
import type { TransactionEvent } from '../backends/process.ts';
import { EngineBroken } from '../database.ts';

/** The SQLSTATE of the notices that carry captured rows. */
export const captureCode = 'IS001';

/** The characters of a session's unreported changes. They are outside PostgreSQL's memory, which has its own limit. */
const maxHeldSize = 400_000_000;

/** The bytes that a row takes besides its values. */
export const rowOverhead = 24;

/**
 * The body of `write_down()` in PGlite. It sends the change to the client as a notice, at a level that no setting
 * suppresses. No table is written or read, so capturing takes no snapshot and causes no serialization failure.
 */
export const captureAsNoticeSql = `RAISE INFO USING ERRCODE = '${captureCode}', MESSAGE = $3, SCHEMA = $1, TABLE = $2,
    DETAIL = coalesce($4, ''), HINT = coalesce($5, '');`;

type Notice = Readonly<Record<'code' | 'message' | 'schema' | 'table' | 'detail' | 'hint', string | undefined>>;

/** The captured rows of one backend. It follows the backend's transactions, so a rollback removes their rows. */
export class CaptureLog {
  #rowCount = 0;
  /** An upper bound on the size of the rows in `#uncommitted` and `#committed`. */
  #heldSize = 0;
  #writtenSize = 0;
  #uncommitted: Row[] = [];
  #committed: Row[] = [];
  /** The number of uncommitted rows at the start of each open subtransaction. */
  #subtransactionStarts: number[] = [];

  get uncommitted(): readonly Row[] {
    return this.#uncommitted;
  }

  /** Returns the rows committed since the last call. */
  takeCommitted(): Row[] {
    if (this.#uncommitted.length === 0) this.#heldSize = 0;
    return this.#committed.splice(0);
  }

  /** Returns the approximate bytes of the rows written since the last call, even if they were rolled back. */
  takeWrittenSize(): number {
    const size = this.#writtenSize;
    this.#writtenSize = 0;
    return size;
  }

  /** Takes a notice with {@link captureCode}. */
  onNotice(notice: Notice): void {
    const { schema = '', table = '', message: kind = '', detail: before = '', hint: after = '' } = notice;
    const size = rowOverhead + before.length + after.length;
    this.#writtenSize += size;
    this.#heldSize += size;
    if (this.#heldSize > maxHeldSize)
      throw new EngineBroken(`the changes of a transaction exceed ${maxHeldSize} characters`);
    this.#rowCount++;
    this.#uncommitted.push([String(this.#rowCount), schema, table, kind, before || null, after || null]);
  }

  onTransaction(event: TransactionEvent): void {
    switch (event) {
      case 'start-sub':
        this.#subtransactionStarts.push(this.#uncommitted.length);
        return;
      case 'commit-sub':
        this.#subtransactionStarts.pop();
        return;
      case 'abort-sub':
        this.#uncommitted.length = this.#subtransactionStarts.pop() ?? 0;
        return;
      default:
        if (event === 'commit') for (const row of this.#uncommitted) this.#committed.push(row);
        this.#uncommitted = [];
        this.#subtransactionStarts = [];
        if (this.#committed.length === 0) this.#heldSize = 0;
    }
  }
}
