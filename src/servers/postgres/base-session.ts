import type { SqlValue } from '../../common/model/sql.ts';
import { executeOnStandby } from './changes/hot-standby.ts';
import type { ConversionResult, SessionResult } from './database.ts';
import { type Conversion, convertToBinary, convertToText, withTextRows } from './driver/binary-format.ts';
import { unpackBytes } from './driver/binary-parameters.ts';
import type { DriverSql } from './driver/driver-sql.ts';
import type { ChannelNotification } from './notifications.ts';
import type { SessionCall } from './session-call.ts';

/** Implements the session methods in terms of `SessionCall` requests. Shared by both engines. */
export abstract class BaseSession {
  readonly name: string;
  /** Whether the session's database is a replica. */
  readonly isStandby: boolean;
  /** Null unless this is a driver session. */
  readonly driver: DriverSql | null;
  readonly notifications: ChannelNotification[] = [];

  constructor(name: string, isStandby: boolean, driver: DriverSql | null) {
    this.name = name;
    this.isStandby = isStandby;
    this.driver = driver;
  }

  protected abstract call(call: SessionCall): Promise<SessionResult>;
  protected abstract convert(conversion: Conversion): Promise<ConversionResult<string>>;

  begin(): Promise<SessionResult> {
    return this.call({ kind: 'begin', text: '', parameters: [] });
  }

  execute(
    text: string,
    parameters: readonly SqlValue[] = [],
    types: readonly number[] = [],
    binaryColumns: readonly boolean[] = [],
  ): Promise<SessionResult> {
    const send = () => this.#send({ kind: 'execute', text, parameters, types, binaryColumns });
    if (!this.isStandby) return send();
    return executeOnStandby(text, send, (code, message) =>
      this.call({ kind: 'raise', text: code, parameters: [message] }),
    );
  }

  describe(text: string, types: readonly number[] = []): Promise<SessionResult> {
    return this.#send({ kind: 'describe', text, parameters: [], types });
  }

  commit(): Promise<SessionResult> {
    return this.call({ kind: 'commit', text: '', parameters: [] });
  }

  rollback(): Promise<SessionResult> {
    return this.call({ kind: 'rollback', text: '', parameters: [] });
  }

  raise(code: string): Promise<SessionResult> {
    return this.call({ kind: 'raise', text: code, parameters: [] });
  }

  toText(type: number, value: Uint8Array): Promise<ConversionResult<string>> {
    return convertToText(type, value, (conversion) => this.convert(conversion));
  }

  toBinary(type: number, value: string): Promise<ConversionResult<Uint8Array>> {
    return convertToBinary(type, value, (conversion) => this.convert(conversion));
  }

  #send(call: SessionCall): Promise<SessionResult> {
    if (!this.driver) return this.call(call);
    return this.driver
      .run(this.name, call, (adapted) =>
        this.call({ ...adapted, binaryParameters: adapted.parameters.map(unpackBytes) }),
      )
      .then((sent) => withTextRows(sent, call.binaryColumns ?? [], (conversion) => this.convert(conversion)));
  }
}
