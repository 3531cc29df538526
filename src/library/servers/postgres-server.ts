import { UsageError } from '../../app/errors.js';
import { proxyRefusalText } from '../../output/report/serve/commit-lines.js';
import { serve as words } from '../../output/wording/en/serve.js';
import type { Commit, CommitRule } from '../../servers/wire/postgres-proxy/commit-rule.js';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.js';
import { checkPostgres } from '../arguments.js';
import { localServer } from '../local-postgres/option.js';
import type { PostgresOptions, PostgresServer } from '../types/servers.js';
import { checkFields, checkPort } from './checks.js';
import { FaultInjector } from './fault-injector.js';
import { portOption } from './listen.js';
import { Monitor } from './monitor.js';
import { openProxiedDatabase } from './proxied-database.js';
import { readPostgresRule } from './rule-argument.js';

export async function createPostgresServer(options: PostgresOptions): Promise<PostgresServer> {
  checkFields('options', options, ['server', 'port', 'waitTimeout']);
  const { server = localServer } = options;
  checkPostgres(server, 'server');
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
      monitor.addProblem(`A client was rejected: ${renameFlag(proxyRefusalText(event.refusal, words))}`);
  }

  const database = await openProxiedDatabase({ server, port, portOption, words, files: [], onEvent }).catch(
    (error: unknown) => {
      throw error instanceof UsageError ? new UsageError(renameFlag(error.message)) : error;
    },
  );
  const injector: FaultInjector<CommitRule, Commit> = new FaultInjector(database.faults, monitor, {
    describeRequest: ({ rows }) => `commit to ${[...new Set(rows.map(({ table }) => table))].join(', ')}`,
    describeServer: () => [
      hasClient ? 'Only a commit that changes rows can match.' : 'No client has connected.',
      ...(lastError === null ? [] : [`The last PostgreSQL error was: ${lastError}`]),
    ],
  });

  function close(): Promise<void> {
    monitor.close();
    return database.close();
  }

  return {
    url: database.url,
    inject: (rule) => injector.inject(readPostgresRule(rule)),
    close,
    [Symbol.asyncDispose]: close,
  };
}

/** The messages are shared with the CLI. */
function renameFlag(message: string): string {
  return message
    .replaceAll('--postgres local', "startPostgres({ server: 'local' })")
    .replaceAll('--postgres', 'server');
}
