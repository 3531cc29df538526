import { PGlite, protocol } from '@electric-sql/pglite';
import { pageinspect } from '@electric-sql/pglite/contrib/pageinspect';
import { platform } from '#platform';
import { Bug } from '../../../common/base/assert.js';
import type { ErrorFields, Row, SqlFailure, SqlValue } from '../../../common/model/sql.js';
import type { BackendReply, BoundValue, TransactionStatus } from '../backend-reply.js';
import { EngineBroken } from '../database.js';
import { bindMessage, withHexColumns } from '../driver/binary-columns.js';
import { copyErrorFields, describedResult, recordReportedSetting } from '../driver/driver-reply.js';
import { type ReplyLimits, ReplyReader } from '../reply-reader.js';
import type { TypedResult } from '../server-ids.js';
import { LockWaitDetector } from '../sessions/lock-wait-detector.js';
import { QuerySnapshots } from '../sessions/query-snapshots.js';
import { BackendClock } from './backend-clock.js';
import { serverSettings } from './bootstrap.js';
import { extensionFiles } from './extension-files.js';

export interface PgliteReply extends BackendReply {
  /** The error's CONTEXT lines, innermost first; empty if there are none. */
  readonly context: string;
}

const { serialize } = protocol;

/** The result of an empty query, which has no command tag. */
const emptyResult: TypedResult = { tag: '', columns: [], types: [], rows: [] };

/** A Blob that does not copy its bytes. Copying the archive would raise the peak memory use at startup. */
class ZeroCopyBlob extends Blob {
  readonly #bytes: Uint8Array<ArrayBuffer>;

  constructor(bytes: Uint8Array<ArrayBuffer>) {
    super([]);
    this.#bytes = bytes;
  }

  override async arrayBuffer(): Promise<ArrayBuffer> {
    const { buffer, byteOffset, byteLength } = this.#bytes;
    return byteLength === buffer.byteLength ? buffer : buffer.slice(byteOffset, byteOffset + byteLength);
  }
}

/** COPY ... FROM STDIN would wait forever for data, so CopyFail follows it. Other statements ignore that message. */
function copyFailFor(text: string): Uint8Array[] {
  return /copy/i.test(text) ? [serialize.copyFail('no data')] : [];
}

/** PGlite's single PostgreSQL backend. It is driven by the wire protocol, so that no value is lost or converted. */
export class Backend {
  readonly snapshots: QuerySnapshots;
  readonly #pglite: PGlite;
  readonly #bundles = new Set(['pageinspect']);
  #reportsSettings = false;

  private constructor(
    pglite: PGlite,
    readonly waitDetector: LockWaitDetector,
    readonly clock: BackendClock,
  ) {
    this.#pglite = pglite;
    this.snapshots = new QuerySnapshots(waitDetector.memory, pglite.Module.addFunction);
  }

  /**
   * Starts from `archive` (a tar of a data directory), or runs `initdb` if that is null. `waitOffset` is the offset of
   * `PGPROC.waitLock`, null if unknown. `module` is the WASM module that an earlier thread compiled.
   */
  static async start(
    archive: Uint8Array<ArrayBuffer> | null,
    waitOffset: number | null,
    module: unknown = null,
  ): Promise<Backend> {
    const start = () =>
      PGlite.create({
        postgresqlconf: serverSettings,
        extensions: { pageinspect },
        ...(module ? { pgliteWasmModule: module } : {}),
        ...(archive ? { loadDataDir: new ZeroCopyBlob(archive) } : { initDbStartParams: ['--wal-segsize=1'] }),
      });
    const clock = new BackendClock();
    return new Backend(...(await LockWaitDetector.install(start, waitOffset, clock)), clock);
  }

  /** Runs one or more statements without parameters, using the simple query protocol. */
  script(text: string, limits: ReplyLimits | null = null): PgliteReply {
    return this.#send(platform.concatBytes([serialize.query(text), ...copyFailFor(text)]), limits);
  }

  /** Runs one statement using the extended query protocol, with values as text. Without `limits`, all rows are kept. */
  statement(
    text: string,
    values: readonly BoundValue[],
    limits: ReplyLimits | null = null,
    types: readonly number[] = [],
    binaryColumns: readonly boolean[] = [],
  ): PgliteReply {
    return this.#send(
      platform.concatBytes([
        serialize.parse({ text, types: [...types] }),
        bindMessage(values, binaryColumns),
        serialize.describe({ type: 'P' }),
        serialize.execute({}),
        ...copyFailFor(text),
        serialize.sync(),
      ]),
      limits,
      binaryColumns,
    );
  }

  describe(text: string, types: readonly number[]): PgliteReply {
    const parse = serialize.parse({ text, types: [...types] });
    return this.#send(platform.concatBytes([parse, serialize.describe({ type: 'S' }), serialize.sync()]));
  }

  /** Runs the simulator's own SQL and returns the last result. A failure is a {@link Bug}. */
  runInternal(text: string, values?: readonly SqlValue[], types?: readonly number[]): TypedResult {
    return (
      this.#unwrapResults(values ? this.statement(text, values, null, types) : this.script(text)).at(-1) ?? emptyResult
    );
  }

  /** Like {@link runInternal}, but returns one result per statement. */
  runInternalBatch(statements: readonly string[]): readonly TypedResult[] {
    return this.#unwrapResults(this.script(statements.join(';\n')));
  }

  #unwrapResults({ failure, results }: PgliteReply): readonly TypedResult[] {
    if (failure) throw new Bug(`PostgreSQL answered ${failure.code}: ${failure.message}`);
    return results;
  }

  /** @throws EngineBroken if a trivial query gets a wrong reply. Some errors corrupt the backend. */
  checkAlive(): void {
    const { results, failure, status } = this.script('SELECT 42');
    const isAlive = status === 'E' ? failure?.code === '25P02' : results[0]?.rows[0]?.[0] === '42';
    if (!isAlive) throw new EngineBroken('PostgreSQL answers nonsense');
  }

  /** PostgreSQL sends ParameterStatus only after a startup message, which changes nothing else in PGlite. */
  reportSettings(): void {
    if (!this.#reportsSettings) this.#send(serialize.startup({ user: 'postgres', database: 'postgres' }));
    this.#reportsSettings = true;
  }

  /** Makes the extensions of an archive available to CREATE EXTENSION. */
  addBundle(bundle: string): void {
    if (this.#bundles.has(bundle)) return;
    this.#bundles.add(bundle);
    for (const [path, bytes] of extensionFiles(bundle)) {
      this.#pglite.copyToFS(`${this.#pglite.Module.WASM_PREFIX}/${path}`, bytes);
    }
  }

  /** The data directory as an uncompressed tar. */
  async dump(): Promise<Uint8Array> {
    const file = await this.#pglite.dumpDataDir('none');
    return new Uint8Array(await file.arrayBuffer());
  }

  async close(): Promise<void> {
    await this.#pglite.close();
  }

  #send(message: Uint8Array, limits: ReplyLimits | null = null, binaryColumns?: readonly boolean[]): PgliteReply {
    const results: TypedResult[] = [];
    let parameterTypes: readonly number[] | null = null;
    let columns: readonly string[] | null = null;
    let types: readonly number[] = [];
    let rows: Row[] = [];
    let failure: SqlFailure | null = null;
    let errorFields: ErrorFields = {};
    let status: TransactionStatus | null = null;
    const parser = new protocol.Parser();
    const reader = new ReplyReader(limits, (messages) =>
      parser.parse(withHexColumns(messages, binaryColumns), receive),
    );
    const receive: Parameters<typeof parser.parse>[1] = (received) => {
      if (received instanceof protocol.messages.RowDescriptionMessage) {
        columns = received.fields.map((field) => field.name);
        types = received.fields.map((field) => field.dataTypeID);
      } else if (received instanceof protocol.messages.DataRowMessage) {
        rows.push(received.fields);
      } else if (received instanceof protocol.messages.CommandCompleteMessage) {
        results.push({ tag: received.text, columns: columns ?? [], types, rows });
        columns = null;
        types = [];
        rows = [];
      } else if (received instanceof protocol.messages.DatabaseError) {
        if (!failure) errorFields = copyErrorFields(received);
        failure ??= {
          code: received.code ?? 'XX000',
          constraint: received.constraint ?? null,
          message: received.message,
          position: received.position === undefined ? null : Number(received.position),
        };
      } else if (received instanceof protocol.messages.ReadyForQueryMessage) {
        status = received.status as TransactionStatus;
      } else if (received instanceof protocol.messages.ParameterDescriptionMessage) {
        parameterTypes = received.dataTypeIDs;
      } else if (received instanceof protocol.messages.ParameterStatusMessage) {
        recordReportedSetting(results, received.parameterName, received.parameterValue);
      } else if (received.name === 'emptyQuery') {
        results.push(emptyResult);
      }
    };
    // PGlite delivers the whole reply synchronously. A rejection only means no reply, which is checked below.
    this.#pglite
      .execProtocolRawStream(message, { syncToFs: false, onRawData: (chunk) => reader.read(chunk) })
      .catch(() => {});
    if (status === null) throw new EngineBroken('PostgreSQL did not become ready for the next statement');
    if (parameterTypes) results.push(describedResult(parameterTypes, columns, types));
    return { results, failure, errorFields, context: errorFields.where ?? '', status, overflow: reader.overflow };
  }
}
