import { checkBoolean, checkPostgres, stringCheck } from '../../common/api/arguments.ts';
import { UsageError } from '../../common/model/errors.ts';
import { CaFile } from '../../serve/ca-file.ts';
import { checkFields, checkInteger, checkPort } from '../../serve/checks.ts';
import { FaultInjector } from '../../serve/fault-injector.ts';
import { portOption } from '../../serve/listen.ts';
import { serve as words } from '../../serve/messages/serve.en.ts';
import { Monitor } from '../../serve/monitor.ts';
import { proxyRejectionText } from '../../serve/report/commit-lines.ts';
import { readPostgresRule } from '../../serve/rule-argument.ts';
import type { PostgresOptions, PostgresServer, SqlRewrite } from '../../serve/server-types.ts';
import { isLocaleName, localServer, versionRange } from '../../servers/local-postgres/option.ts';
import type { Commit, CommitRule } from '../../servers/wire/postgres-proxy/commit-rule.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import { openProxiedDatabase, type TemporaryServerOptions } from './proxied-database.ts';

export async function createPostgresServer(options: PostgresOptions): Promise<PostgresServer> {
  checkFields('options', options, ['server', 'port', 'waitTimeout', 'version', 'locale', 'mapNames']);
  const { server = localServer } = options;
  checkPostgres(server, 'server');
  const temporaryOptions = checkTemporaryOptions(options, server === localServer);
  const port = checkPort(options.port);
  const monitor = new Monitor(options.waitTimeout);
  let hasClient = false;
  let lastError: string | null = null;

  function onEvent(event: ProxyEvent): void {
    if (event.kind === 'fault') injector.recordFiring(event.rule);
    else if (event.kind === 'login') hasClient = true;
    else if (event.kind === 'error') lastError = `${event.message} (${event.code})`;
    else if (event.kind === 'bug') monitor.addBug(event.error);
    else if (event.kind === 'refused')
      monitor.addProblem(`A client was rejected: ${renameFlag(proxyRejectionText(event.rejection, words, 'library'))}`);
  }

  const database = await openProxiedDatabase({
    ...temporaryOptions,
    server,
    port,
    portOption,
    words,
    files: [],
    onEvent,
  }).catch((error: unknown) => {
    throw error instanceof UsageError ? new UsageError(renameFlag(error.message)) : error;
  });
  const injector: FaultInjector<CommitRule, Commit> = new FaultInjector(database.faults, monitor, {
    describeRequest: ({ rows }) => `commit to ${[...new Set(rows.map(({ table }) => table))].join(', ')}`,
    describeServer: () => [
      hasClient ? 'Only a commit that changes rows can match.' : 'No client has connected.',
      ...(lastError === null ? [] : [`The last PostgreSQL error was: ${lastError}`]),
    ],
  });

  const caFile = new CaFile(words);

  async function close(): Promise<void> {
    monitor.close();
    await Promise.all([database.close(), caFile.close()]);
  }

  return {
    url: database.url,
    async caFile() {
      monitor.assertOpen('caFile');
      return caFile.open();
    },
    inject: (rule) => injector.inject(readPostgresRule(rule)),
    rewrites: () => database.rewrites() as SqlRewrite[],
    close,
    [Symbol.asyncDispose]: close,
  };
}

const checkLocale = stringCheck('a locale name such as "en-US" or "en_US.UTF-8"', isLocaleName);

function checkTemporaryOptions(
  { version, locale, mapNames }: PostgresOptions,
  isTemporary: boolean,
): TemporaryServerOptions {
  if (version !== undefined) checkInteger('version', version, ...versionRange);
  if (locale !== undefined) checkLocale(locale, 'locale');
  if (mapNames !== undefined) checkBoolean(mapNames, 'mapNames');
  const isGivenByOption = {
    version: version !== undefined,
    locale: locale !== undefined,
    'mapNames: false': mapNames === false,
  };
  for (const [name, isGiven] of Object.entries(isGivenByOption))
    if (isGiven && !isTemporary)
      throw new RangeError(`${name} applies only to a temporary server; remove it, or remove server`);
  return { version, locale, mapNames };
}

/** The messages are shared with the CLI. */
function renameFlag(message: string): string {
  return message
    .replaceAll('--postgres local', "startPostgres({ server: 'local' })")
    .replaceAll('--postgres', 'server');
}
