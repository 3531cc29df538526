import { checkBoolean, checkPostgres, stringCheck } from '../../common/api/arguments.js';
import { UsageError } from '../../common/model/errors.js';
import { isLocaleName, localServer, versionRange } from '../../servers/local-postgres/option.js';
import type { Commit, CommitRule } from '../../servers/wire/postgres-proxy/commit-rule.js';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.js';
import { CaFile } from '../ca-file.js';
import { checkFields, checkInteger, checkPort } from '../checks.js';
import { FaultInjector } from '../fault-injector.js';
import { portOption } from '../listen.js';
import { serve as words } from '../messages/serve.en.js';
import { Monitor } from '../monitor.js';
import { proxyRejectionText } from '../report/commit-lines.js';
import { readPostgresRule } from '../rule-argument.js';
import type { PostgresOptions, PostgresServer, SqlRewrite } from '../server-types.js';
import { openProxiedDatabase, type TemporaryServerOptions } from './proxied-database.js';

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
