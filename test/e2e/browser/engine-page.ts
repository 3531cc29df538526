// A real page of the playground, with its policy and assets, whose script shows only the engine's status.

import { writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import type { Frame, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import type { Language } from '../../../src/common/model/text.ts';
import type { PlaygroundClient, PlaygroundStatus } from '../../../src/page/playground/client/client.ts';
import { engineLabels } from '../../../src/page/playground/client/labels.ts';
import type { EndReason } from '../../../src/page/playground/worker/messages.ts';
import type { ArgsOf } from '../../../src/page/playground/worker/methods.ts';
import { courseFiles, tempFolder } from '../../support/browser/files.ts';
import { cli } from '../../support/cli.ts';

const contents = `
import { h, render } from 'preact';
import { PlaygroundClient } from './client.js';
import { EngineStatus } from './status.js';
const folder = document.querySelector('[data-lab]')?.dataset.lab ?? '.';
const client = new PlaygroundClient(new URL(folder, location.href));
const statuses = [];
client.subscribe((status) => statuses.push(status));
Object.assign(window, { client, statuses });
const lines = ['en', 'ru'].map((lang) => h(EngineStatus, { client, lang }));
document.body.replaceChildren();
render(h('main', null, h('h1', null, 'Engine'), lines), document.body);`;

export const engineScript = buildSync({
  stdin: { contents, resolveDir: fileURLToPath(new URL('../../../src/page/playground/client', import.meta.url)) },
  bundle: true,
  write: false,
  loader: { '.css': 'empty' },
}).outputFiles[0]!.text;

export interface EngineHost {
  readonly address: string;
  /** The last part of each requested path. */
  readonly requests: string[];
  /** Replies that replace the usual ones, by the last part of the path. */
  readonly replies: Map<string, (response: ServerResponse, body: Buffer) => void>;
}

const types: Record<string, string> = { '.html': 'text/html', '.js': 'text/javascript', '.css': 'text/css' };

export async function serveEngine(): Promise<EngineHost> {
  const requests: string[] = [];
  const replies: EngineHost['replies'] = new Map([['lab.js', (response) => response.end(engineScript)]]);
  const server = createServer(async ({ url = '' }, response) => {
    const path = url.slice(1).split('?')[0]!;
    const name = path.split('/').at(-1)!;
    requests.push(name);
    const body = Buffer.from((await courseFiles().get(path)?.()) ?? '');
    response.setHeader('Content-Type', types[extname(name)] ?? 'application/octet-stream');
    (replies.get(name) ?? (() => response.end(body)))(response, body);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => server.close().closeAllConnections());
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/duplicate-900.html`,
    requests,
    replies,
  };
}

declare const client: PlaygroundClient;

export interface Failure {
  readonly kind: string;
  readonly message: string;
}

/** Resolves to the report, or to the call's error. */
export async function report(
  page: Page | Frame,
  args: ArgsOf<'report'>,
  lang: Language = 'en',
): Promise<string | Failure> {
  await page.locator('.engine-status').first().waitFor({ state: 'attached' });
  return page.evaluate(
    ({ args, lang }) => client.call('report', args, { lang }).catch(({ kind, message }) => ({ kind, message })),
    { args, lang },
  );
}

export function statusOf(page: Page | Frame): Promise<PlaygroundStatus> {
  return page.evaluate('window.client?.status');
}

/** A flag for the language, or a start through npm, would show in the commands that a report suggests. */
export function plainEnv(lang: Language): Record<string, string> {
  return { INBOX_SIM_LANG: lang, npm_config_user_agent: '', INIT_CWD: '' };
}

/** A scenario in which one actor sends the statements. */
export function sqlRun(statements: readonly string[], schema = 'CREATE TABLE t (v text);') {
  const steps = statements.map((sql) => `  - A: ${JSON.stringify(sql)}\n`).join('');
  const setup = `databases: { db: { schema: ${JSON.stringify(schema)} } }\nactors: { A: { database: db } }`;
  return { source: { text: `id: mine\ntitle: Mine\n${setup}\nsteps:\n${steps}` }, variant: null };
}

/** A scenario in which each statement names its actor. */
export function sessionsRun(statements: readonly (readonly [actor: string, sql: string])[]) {
  const scenario = {
    id: 'mine',
    title: 'Mine',
    databases: { db: { schema: 'CREATE TABLE t (v text)' } },
    actors: Object.fromEntries(statements.map(([actor]) => [actor, { database: 'db' }])),
    steps: statements.map(([actor, sql]) => ({ [actor]: sql })),
  };
  return { source: { text: JSON.stringify(scenario) }, variant: null };
}

/** Runs a text in the page and on the command line, compares the reports, and returns them. */
export async function expectPlays(page: Page, run = sqlRun(['SELECT 6 * 7']), lang: Language = 'en'): Promise<string> {
  const cwd = tempFolder();
  writeFileSync(join(cwd, 'scenario.yaml'), run.source.text);
  const { out, err } = await cli(['run', 'scenario.yaml'], { cwd, env: plainEnv(lang) });
  expect(await report(page, run, lang), err).toBe(out);
  return out;
}

export function failure(kind: EndReason | 'cancelled', lang: Language = 'en'): Failure {
  return { kind, message: engineLabels[lang].reasons[kind] };
}

/** The page must explain why the engine stopped, in both languages. */
export async function expectSays(page: Page | Frame, reason: EndReason): Promise<void> {
  await expect
    .poll(() => page.getByRole('status').allTextContents())
    .toEqual([engineLabels.en.reasons[reason], engineLabels.ru.reasons[reason]]);
}

/** For tests that provoke failed or blocked requests, which Chromium logs. Uncaught errors still fail the test. */
export function allowConsoleErrors(page: Page): void {
  page.context().removeAllListeners('console');
}

/** Starting PostgreSQL takes long on a busy machine. */
export const patiently = { timeout: 90_000 };
