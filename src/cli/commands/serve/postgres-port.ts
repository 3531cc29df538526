import { cliMessages as cliWords, currentLanguage, fileErrorText, serverErrorText } from '../../../app/cli-messages.js';
import { UsageError } from '../../../app/errors.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { openServiceDatabases } from '../../../library/local-postgres/service-databases.js';
import {
  describeCommit,
  describeCommitFault,
  describeConfirm,
  proxyRefusalText,
} from '../../../output/report/serve/commit-lines.js';
import type { PortNarrator } from '../../../output/report/serve/port-narrator.js';
import type { ServeWording } from '../../../output/wording/en/serve.js';
import { safetyWordings } from '../../../output/wording/safety-wordings.js';
import { ServerUnavailable } from '../../../servers/postgres/server/unavailable.js';
import { identifier } from '../../../servers/postgres/sql/quote.js';
import type { CommitFaults } from '../../../servers/wire/postgres-proxy/commit-rule.js';
import { openPostgresProxy } from '../../../servers/wire/postgres-proxy/proxy.js';
import type { ProxyEvent } from '../../../servers/wire/postgres-proxy/proxy-event.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { Database } from '../../../verify/database/database.js';
import { CannotVerify } from '../../../verify/model/setup-error.js';
import { withStartupStatus } from '../../startup-status.js';
import { writeStderr } from '../../stderr.js';
import type { LineFeed } from './line-feed.js';

export interface PostgresPort {
  readonly url: string;
  /** A description for the startup banner. */
  readonly about: string;
  readonly faults: CommitFaults;
  /** Prints a warning and returns false if the database could not be removed from the user's server. */
  close(): Promise<boolean>;
}

interface PortOptions {
  /** `local` or a URL. */
  readonly postgres: string;
  readonly port: number;
  readonly scenario: Scenario | null;
  readonly narrator: PortNarrator;
  readonly feed: Pick<LineFeed, 'add'>;
  reportBug(error: unknown): void;
}

/**
 * Creates a database and opens a proxy to it.
 * @throws UsageError
 */
export async function openPostgresPort(options: PortOptions): Promise<PostgresPort> {
  const { words } = options.narrator;
  const databases = await withStartupStatus(options.postgres, openServiceDatabases(options.postgres)).catch(
    (error: unknown) => {
      throw asUsageError(error, options);
    },
  );
  databases.rewrites.onNew = ({ kind, statement }) => {
    const text = `${safetyWordings[currentLanguage()].rewrites.kinds[kind]}: ${escapeControlChars(statement)}`;
    options.feed.add(() => [options.narrator.line('·', text, 'quiet')]);
  };
  try {
    const database = await databases.create(null);
    const sentences = options.scenario ? await createTables(options.scenario, database, words) : [];
    await database.watch();
    const { upstream } = database;
    const proxy = await openPostgresProxy({
      port: options.port,
      upstream,
      onEvent: (event) => reportEvent(event, options),
    });
    const where = upstream.ownsServer ? words.postgres.local : words.postgres.onServer(upstream.address.place);
    return {
      url: `postgres://app:app@${proxy.address.host}:${proxy.address.port}/app?sslmode=disable`,
      about: [where, ...sentences].join(' '),
      faults: proxy.faults,
      async close() {
        await proxy.close();
        const isDropped = await databases.close().then(
          () => true,
          () => false,
        );
        if (!isDropped) writeStderr(`inbox-sim: ${escapeControlChars(words.postgres.left(upstream.address.place))}\n`);
        return isDropped;
      },
    };
  } catch (error) {
    await databases.close().catch(() => {});
    throw asUsageError(error, options);
  }
}

/** The scenario's first database maps to the `public` schema. Each other database maps to a schema with its name. */
async function createTables(scenario: Scenario, database: Database, words: ServeWording): Promise<string[]> {
  const { buildDefinitions } = await import('../../../simulator/engine/world/databases.js');
  const primaries = { ...scenario, databases: scenario.databases.filter(({ replica }) => replica === null) };
  const files = (buildDefinitions(primaries, undefined) ?? []).map(([name, sql], index) => {
    const own = `CREATE SCHEMA ${identifier(name)}; SET search_path = ${identifier(name)}, public; `;
    return { path: name, text: index === 0 ? sql : own + sql };
  });
  await database.runFiles(files);
  const schemas = files.map(({ path }, index) => words.postgres.inSchema(path, index === 0 ? 'public' : path));
  return schemas.length === 0 ? [] : [words.postgres.tables(schemas.join(', '))];
}

function reportEvent(event: ProxyEvent, { narrator, feed, reportBug }: PortOptions): void {
  const { words } = narrator;
  if (event.kind === 'committed') {
    feed.add(() => narrator.lines(describeCommit(event.rows, words)), { kind: 'transactions', count: 1 });
  } else if (event.kind === 'fault' || event.kind === 'released') {
    feed.add(() => narrator.lines(describeCommitFault(event, words, currentLanguage())));
  } else if (event.kind === 'slot' && event.what === 'confirmed') {
    feed.add(() => narrator.lines(describeConfirm(event.slot, words)));
  } else if (event.kind === 'refused') {
    const reported = narrator.warn(words.postgres.refused(proxyRefusalText(event.refusal, words)));
    if (reported) feed.add(() => narrator.lines(reported()));
  } else if (event.kind === 'bug') reportBug(event.error);
}

function asUsageError(error: unknown, { port, narrator: { words } }: PortOptions): unknown {
  if (error instanceof ServerUnavailable) return new UsageError(serverErrorText(error));
  if (error instanceof CannotVerify && error.setupError.kind === 'setup-failed') {
    const { step, detail } = error.setupError;
    return new UsageError(
      escapeControlChars(words.postgres.noTables(step.replace(/:\d+$/, ''), detail.replaceAll('\n', ' '))),
    );
  }
  const { code, syscall } = error as NodeJS.ErrnoException;
  if (syscall !== 'listen') return error;
  const reason = code === 'EADDRINUSE' ? cliWords().pages.portInUse : fileErrorText(error);
  return new UsageError(words.cannotListen(port, reason, '--postgres-port'));
}
