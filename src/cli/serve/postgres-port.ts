import { currentLanguage } from '../../common/messages/language.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { openProxiedDatabase, type TemporaryServerOptions } from '../../library/servers/proxied-database.ts';
import {
  describeCommit,
  describeCommitFault,
  describeConfirm,
  proxyRejectionText,
} from '../../serve/report/commit-lines.ts';
import { postgresEventToJson, withJson } from '../../serve/report/json-events.ts';
import type { PortNarrator } from '../../serve/report/port-narrator.ts';
import type { LogEntry } from '../../serve/report/serve-line.ts';
import { toPsqlScripts } from '../../servers/postgres/schemas/psql-scripts.ts';
import type { CommitFaults } from '../../servers/wire/postgres-proxy/commit-rule.ts';
import type { ProxyEvent } from '../../servers/wire/postgres-proxy/proxy-event.ts';
import type { Scenario } from '../../simulator/scenario/scenario.ts';
import { withStartupStatus } from '../../terminal/startup-status.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { safetyWordings } from '../../verify/messages/safety-wordings.ts';
import type { SetupFile } from '../../verify/service-file/service.ts';
import type { LineFeed } from './line-feed.ts';

export interface PostgresPort {
  readonly url: string;
  /** A description for the startup banner. */
  readonly description: string;
  readonly faults: CommitFaults;
  /** Prints a warning and returns false if the database could not be removed from the user's server. */
  close(): Promise<boolean>;
}

interface PortOptions {
  /** `local` or a URL. */
  readonly postgres: string;
  readonly port: number;
  readonly temporary: TemporaryServerOptions;
  readonly scenario: Scenario | null;
  readonly narrator: PortNarrator;
  readonly feed: Pick<LineFeed, 'add'>;
  reportBug(error: unknown): void;
}

/**
 * Opens a database with the scenario's tables, and logs its events.
 * @throws UsageError
 */
export async function openPostgresPort(options: PortOptions): Promise<PostgresPort> {
  const { postgres: server, port, scenario, narrator, feed } = options;
  const { words } = narrator;
  const files = scenario ? await buildSetupFiles(scenario) : [];
  const opening = openProxiedDatabase({
    ...options.temporary,
    server,
    port,
    portOption: '--postgres-port',
    words,
    files,
    onEvent: (event) => reportEvent(event, options),
    onRewrite({ kind, statement }) {
      const text = `${safetyWordings[currentLanguage()].rewrites.kinds[kind]}: ${escapeControlChars(statement)}`;
      feed.add(() =>
        withJson([narrator.line('·', text, 'quiet')], (message) => [{ type: 'rewrite', kind, statement, message }]),
      );
    },
  });
  const database = await withStartupStatus(server, opening);
  const schemas = files.map(({ path }, index) => words.postgres.inSchema(path, index === 0 ? 'public' : path));
  return {
    ...database,
    description:
      schemas.length === 0
        ? database.description
        : `${database.description} ${words.postgres.tables(schemas.join(', '))}`,
    async close() {
      try {
        await database.close();
        return true;
      } catch (error) {
        writeStderr(`inbox-sim: ${(error as Error).message}\n`);
        return false;
      }
    },
  };
}

/** The scenario's first database maps to the `public` schema. Each other database maps to a schema with its name. */
async function buildSetupFiles(scenario: Scenario): Promise<SetupFile[]> {
  const { buildDefinitions } = await import('../../simulator/engine/world/databases.ts');
  const primaries = { ...scenario, databases: scenario.databases.filter(({ replica }) => replica === null) };
  const definitions = buildDefinitions(primaries, undefined) ?? [];
  const scripts = toPsqlScripts(definitions);
  return definitions.map(([name], index) => ({ path: name, text: scripts[index] ?? '', session: 'new' }));
}

function reportEvent(event: ProxyEvent, { narrator, feed, reportBug }: PortOptions): void {
  const { words } = narrator;
  const toLines = (entries: readonly LogEntry[]) =>
    withJson(narrator.lines(entries), (text) => postgresEventToJson(event, text));
  if (event.kind === 'committed') {
    feed.add(() => toLines(describeCommit(event.rows, words)), { kind: 'transactions', count: 1 });
  } else if (event.kind === 'fault' || event.kind === 'released') {
    feed.add(() => toLines(describeCommitFault(event, words, currentLanguage())));
  } else if (event.kind === 'slot' && event.what === 'confirmed') {
    feed.add(() => toLines(describeConfirm(event.slot, words)));
  } else if (event.kind === 'refused') {
    const describeWarning = narrator.warn(words.postgres.refused(proxyRejectionText(event.rejection, words, 'serve')));
    if (describeWarning) feed.add(() => toLines(describeWarning()));
  } else if (event.kind === 'bug') reportBug(event.error);
}
