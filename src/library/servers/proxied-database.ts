import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { explainListenError, type ListenOptions } from '../../serve/listen.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import { serverErrorText } from '../../servers/messages/server-messages.ts';
import { ServerUnavailable } from '../../servers/postgres/server/unavailable.ts';
import type { CommitFaults } from '../../servers/wire/postgres-proxy/commit-rule.ts';
import { openPostgresProxy } from '../../servers/wire/postgres-proxy/proxy.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { Rewrite, Rewrites } from '../../servers/wire/postgres-proxy/rewrites.ts';
import { openServiceDatabases } from '../../verify/database/service-databases.ts';
import { CannotVerify } from '../../verify/model/setup-error.ts';
import type { SetupFile } from '../../verify/service-file/service.ts';
import { IdleSessions } from './idle-sessions.ts';
import { RealNames } from './real-names.ts';

export interface ProxiedDatabase {
  readonly url: string;
  /** Where the database is, for the startup banner. */
  readonly description: string;
  readonly faults: CommitFaults;
  rewrites(): Rewrite[];
  /** Rejects if the database could not be removed from the user's server. */
  close(): Promise<void>;
}

/** These apply only to a temporary server. */
export interface TemporaryServerOptions {
  readonly version?: number | undefined;
  readonly locale?: string | undefined;
  /** Maps every database and role name to the default ones, as on the user's server. */
  readonly mapNames?: boolean | undefined;
}

interface DatabaseOptions extends ListenOptions, TemporaryServerOptions {
  /** `local` or a URL. */
  readonly server: string;
  /** These files run before the port opens. */
  readonly files: readonly SetupFile[];
  onEvent(event: ProxyEvent): void;
  readonly onRewrite?: Rewrites['onNew'];
}

/**
 * Creates a database and opens a proxy to it.
 * @throws UsageError
 */
export async function openProxiedDatabase(options: DatabaseOptions): Promise<ProxiedDatabase> {
  const { server, port, files, words, onEvent, onRewrite, version, locale } = options;
  const hasRealNames = server === localServer && !options.mapNames;
  const startOptions = { version, locale, trustsLogins: hasRealNames };
  const databases = await openServiceDatabases(server, undefined, startOptions).catch(async (error: unknown) => {
    throw await explainError(error, options);
  });
  if (onRewrite) databases.rewrites.onNew = onRewrite;
  try {
    const sessions = new IdleSessions();
    const realNames = hasRealNames ? new RealNames(databases, sessions) : undefined;
    const database = await (realNames?.createDefaults() ?? databases.create(null));
    await database.runFiles(files);
    await database.watch();
    await database.disconnect();
    const upstream = sessions.manage(database);
    const { place: serverLocation } = upstream.address;
    const proxy = await openPostgresProxy({
      port,
      upstream,
      route: realNames?.route.bind(realNames),
      watcher: (realNames ?? sessions).watcher,
      onEvent,
    });
    return {
      url: `postgres://app:app@${proxy.address.host}:${proxy.address.port}/app?sslmode=disable`,
      description: upstream.ownsServer ? words.postgres.local : words.postgres.onServer(serverLocation),
      faults: proxy.faults,
      rewrites: () => databases.rewrites.all,
      async close() {
        await proxy.close();
        await sessions.closeAll();
        await databases.close().catch((cause: unknown) => {
          throw new Error(escapeControlChars(words.postgres.notDropped(serverLocation)), { cause });
        });
      },
    };
  } catch (error) {
    await databases.close().catch(() => {});
    throw await explainError(error, options);
  }
}

async function explainError(error: unknown, options: ListenOptions): Promise<unknown> {
  if (error instanceof ServerUnavailable) return new UsageError(serverErrorText(error));
  if (error instanceof CannotVerify && error.setupError.kind === 'setup-failed') {
    const { step, detail } = error.setupError;
    const fileWithoutLine = step.replace(/:\d+$/, '');
    const text = options.words.postgres.noTables(fileWithoutLine, detail.replaceAll('\n', ' '));
    return new UsageError(escapeControlChars(text));
  }
  return explainListenError(error, options);
}
