import { identifier, literal } from '../../postgres/sql/quote.ts';
import { isWord } from '../../postgres/sql/split.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import type { Command } from './command.ts';
import type { HostCalls } from './host-calls.ts';
import { fatalError } from './wire-error.ts';
import type { WireHints } from './wire-hints.ts';

/**
 * Drivers fill these from the machine's locale and time zone. The session keeps its own values, so that a run is the
 * same everywhere, and ParameterStatus tells the driver.
 */
export const ignoredAtStartup = ['client_encoding', 'datestyle', 'timezone'];

const fixedSettings = {
  in_hot_standby: 'off',
  integer_datetimes: 'on',
  is_superuser: 'off',
  server_encoding: 'UTF8',
  server_version: '19.0',
};

const changeableSettings = {
  application_name: '',
  client_encoding: 'UTF8',
  DateStyle: 'ISO, MDY',
  default_transaction_read_only: 'off',
  IntervalStyle: 'postgres',
  standard_conforming_strings: 'on',
  TimeZone: 'UTC',
};

const supportedEncoding = /^(?:utf8|unicode|sqlascii)$/i;
const punctuation = /[\W_]/g;
/** With `--postgres`, the default of `application_name` is the simulator's name for the session. */
const serverSessionName = /^inbox_sim_[0-9a-f]{8} /;

/** Applies the startup message's settings, and tracks those that ParameterStatus reports. */
export class SessionSettings {
  private readonly host: HostCalls;
  private readonly startupSettings: ReadonlyMap<string, string>;
  private readonly hints: WireHints;
  private readonly currentValues: Map<string, string>;
  private readonly reportedValues = new Map<string, string>();
  /**
   * Settings to reread from the host. They stay stale until the transaction ends, because that may revert them without
   * notice.
   */
  private readonly staleNames = new Set<string>();

  constructor(host: HostCalls, startupSettings: ReadonlyMap<string, string>, user: string, hints: WireHints) {
    this.host = host;
    this.startupSettings = startupSettings;
    this.hints = hints;
    this.currentValues = new Map(
      Object.entries({ ...fixedSettings, ...changeableSettings, session_authorization: user }),
    );
  }

  async start(): Promise<void> {
    this.checkEncoding(this.startupSettings.get('client_encoding'));
    await this.applyStartup('all');
  }

  /** Call it after the host has run `command`. */
  async track({ tokens }: Command): Promise<void> {
    if (!isWord(tokens[0], 'reset', 'discard')) return;
    const words = tokens.slice(1).map(({ value }) => value.toLowerCase());
    // The host does not know that the startup values are this session's defaults.
    await this.applyStartup(words.join(''));
  }

  /** The settings that have changed since the last call; at first, all of them. */
  async takeChanges(): Promise<[name: string, value: string][]> {
    if (this.host.transaction === 'aborted') return [];
    for (const [name, value] of this.host.reportedSettings) {
      if (Object.hasOwn(changeableSettings, name) && value !== this.currentValues.get(name)) this.staleNames.add(name);
    }
    this.host.reportedSettings.clear();
    for (const name of this.staleNames) {
      const value = await this.host.setting(name);
      this.currentValues.set(name, serverSessionName.test(value) ? '' : value);
    }
    if (this.host.transaction === 'none') this.staleNames.clear();
    const changes = [...this.currentValues].filter(([name, value]) => this.reportedValues.get(name) !== value);
    for (const [name, value] of changes) this.reportedValues.set(name, value);
    return changes;
  }

  /** `target` is the name of one setting, or `all`. */
  private async applyStartup(target: string): Promise<void> {
    for (const [name, value] of this.startupSettings) {
      const isTargeted = target === 'all' || target === name;
      if (!isTargeted || ignoredAtStartup.includes(name)) continue;
      const text = `SET ${name.split('.').map(identifier).join('.')} TO ${literal(value)}`;
      await this.host.execute({ text, prefix: '' });
    }
  }

  private checkEncoding(encoding = 'UTF8'): void {
    if (supportedEncoding.test(encoding.replace(punctuation, ''))) return;
    throw fatalError(
      sqlState.featureNotSupported,
      `inbox-sim does not support the client encoding "${encoding}"`,
      this.hints.encoding,
    );
  }
}
