import { randomBytes } from 'node:crypto';
import { chmodSync, chownSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import { UsageError } from '../../common/model/errors.ts';
import { ProcessReaper } from '../../common/processes/process-reaper.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { serverMessages } from '../messages/server-messages.ts';
import { markServerReachable } from '../postgres/server/connect-timeout.ts';
import type { Installation } from './installation.ts';
import { canEnter, type ServerUser } from './server-user.ts';

/** This is passed on the process reaper's command line, so it must not contain secrets. */
export interface ServerPlan {
  /** Holds every file of the server. */
  readonly folder: string;
  /** The data directory. */
  readonly data: string;
  readonly passwordFile: string;
  readonly installation: Installation;
  readonly user: ServerUser | null;
  readonly settings: Readonly<Record<string, string | number>>;
  readonly locale: string | null;
  readonly trustsLogins: boolean;
}

/** A temporary server on 127.0.0.1. It never outlives this process. */
export interface LocalServer {
  readonly port: number;
  /** The URL of the database `postgres`, with the superuser's password. Never print it. */
  readonly url: string;
  /** The data directory. */
  readonly data: string;
  /** Stops the server and removes its files. */
  stop(): Promise<void>;
}

export interface StartOptions {
  /** Aborts startup, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Enables PREPARE TRANSACTION, which is disabled by default, as it is in scenarios. */
  readonly allowsPrepared?: boolean;
  /** Enables logical replication, which makes the server write more WAL. */
  readonly allowsReplication?: boolean;
  /** The major version to search for. By default, the first installation is used. */
  readonly version?: number | undefined;
  /** The collation and character classes: an ICU locale such as `en-US`, or a system locale such as `en_US.UTF-8`. */
  readonly locale?: string | undefined;
  /** Lets every role log in without a password. Use it only behind a proxy that accepts any password anyway. */
  readonly trustsLogins?: boolean;
}

const settings = {
  listen_addresses: '127.0.0.1',
  unix_socket_directories: '',
  fsync: 'off',
  shared_buffers: '32MB',
  // On a busy machine, a login may take longer than the default of a minute.
  authentication_timeout: '600s',
  // Autovacuum transactions would be visible in a scenario's snapshots.
  autovacuum: 'off',
  // Scenarios provoke errors, which would fill the log.
  log_min_messages: 'log',
  log_min_error_statement: 'panic',
};

const replicationSettings = { wal_level: 'logical', max_replication_slots: 200, max_wal_senders: 100 };

/** @throws UsageError if the server does not start. */
export async function startLocalServer(
  installation: Installation,
  user: ServerUser | null,
  maxConnections = 100,
  { signal, allowsPrepared = false, allowsReplication = false, locale, trustsLogins = false }: StartOptions = {},
): Promise<LocalServer> {
  const password = randomBytes(24).toString('hex');
  const files = createFolder(password, user);
  const limits = { max_connections: maxConnections, max_prepared_transactions: allowsPrepared ? maxConnections : 0 };
  const allSettings = { ...settings, ...limits, ...(allowsReplication && replicationSettings) };
  const plan: ServerPlan = {
    ...files,
    installation,
    user,
    settings: allSettings,
    locale: locale ?? null,
    trustsLogins,
  };
  const job = { module: new URL('./server-job.ts', import.meta.url).href, argument: plan };
  const reaper = new ProcessReaper({ folder: plan.folder, job });
  const stop = () => reaper.close();
  const stopOnAbort = () => void stop();
  signal?.addEventListener('abort', stopOnAbort);
  const report = await reaper.jobReport<{ readonly port: number }>();
  signal?.removeEventListener('abort', stopOnAbort);
  if ('failure' in report || signal?.aborted) await stop();
  signal?.throwIfAborted();
  if ('failure' in report) {
    throw new UsageError(
      serverMessages().server.local.notStarted(
        escapeControlChars(installation.bin),
        escapeControlChars(report.failure),
      ),
    );
  }
  const { port } = report.result;
  markServerReachable({ place: `127.0.0.1:${port}/postgres` });
  const url = `postgres://postgres:${password}@127.0.0.1:${port}/postgres`;
  return { port, url, data: plan.data, stop };
}

function createFolder(password: string, user: ServerUser | null): Pick<ServerPlan, 'folder' | 'data' | 'passwordFile'> {
  let parent = resolve(tmpdir());
  let folder: string | null = null;
  try {
    // Root may have a private temporary folder.
    if (user && !canEnter(user, parent)) parent = '/tmp';
    folder = mkdtempSync(join(parent, 'inbox-sim-postgres-'));
    const data = join(folder, 'data');
    const passwordFile = join(folder, 'password');
    mkdirSync(data, { mode: 0o700 });
    writeFileSync(passwordFile, `${password}\n`, { mode: 0o600 });
    if (user) {
      for (const path of [data, passwordFile]) chownSync(path, user.uid, user.gid);
      chmodSync(folder, 0o755);
    }
    return { folder, data, passwordFile };
  } catch (error) {
    if (folder !== null) rmSync(folder, { recursive: true, force: true });
    const variable = process.platform === 'win32' ? 'TEMP' : 'TMPDIR';
    throw new UsageError(
      serverMessages().server.local.noFolder(escapeControlChars(parent), fileErrorText(error), variable),
    );
  }
}
