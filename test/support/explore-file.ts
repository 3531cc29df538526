import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { ExplorationDocument } from '../../src/explore/report/json.ts';
import type { ExploreOptions } from '../../src/index.ts';
import { cli, inFolder } from './cli.ts';

/** Turns off the default conditions, for a test of the ordinary search or of the conditions that it asks for. */
export function withListedConditions(yaml: string, options: ExploreOptions): ExploreOptions {
  return { quick: !options.thorough && !yaml.includes('survives:'), ...options };
}

function addQuickFlag(source: string, flags: readonly string[]): readonly string[] {
  const { quick } = withListedConditions(source, { thorough: flags.includes('--thorough') });
  return quick ? ['--quick', ...flags] : flags;
}

/** Like {@link exploreJsonWith}, without the default conditions. */
export function exploreJson(source: string, ...flags: string[]) {
  return exploreJsonWith(source, addQuickFlag(source, flags));
}

/** Like {@link exploreTextWith}, without the default conditions. */
export function exploreText(source: string, ...flags: string[]): Promise<string> {
  return exploreTextWith(source, addQuickFlag(source, flags));
}

/** Explores a scenario, and checks that its counterexample replays. */
export function exploreJsonWith(
  source: string,
  flags: readonly string[],
): Promise<ExplorationDocument & { code: number | null }> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'a.yaml'), source);
    const { code, out, err } = await cli(['explore', 'a.yaml', '--format', 'json', ...flags], { cwd });
    expect(out, err).not.toBe('');
    const document: ExplorationDocument = JSON.parse(out);
    if (document.counterexample) {
      const replay = await cli(['run', 'a.yaml', '--replay', document.counterexample.token], { cwd });
      expect(replay.code, replay.out + replay.err).toBe(0);
    }
    return { ...document, code };
  });
}

/** The text report, without the token. */
export function exploreTextWith(source: string, flags: readonly string[]): Promise<string> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'a.yaml'), source);
    const { out } = await cli(['explore', 'a.yaml', ...flags], { cwd });
    return out.replace(/--replay \S+/g, '--replay TOKEN');
  });
}

function indent(code: string): string {
  return code.trim().replaceAll(/^/gm, '      ');
}

const unfinishedJobs = `{ name: done, sql: "SELECT id FROM jobs WHERE state <> 'done'", message: Unfinished., when: eventually }`;

/** A poller and a table of jobs. The code starts at line 12. */
export function jobQueue(jobs: string, code: string, invariants = unfinishedJobs): string {
  return `id: jobs
databases:
  shop:
    schema: |
      CREATE TABLE jobs (id text, run_at timestamptz, state text DEFAULT 'new');
      INSERT INTO jobs VALUES ${jobs};
processes:
  worker:
    program: poller
    database: shop
    code: |
${indent(code)}
invariants: [${invariants}]
steps:
  - run: worker
`;
}

/** A handler and one record. The code starts at line 12. */
export function consumer(code: string, { settings = '{}', steps = '[{ run: starter }]', rest = '' } = {}): string {
  return `id: consumer
databases: { flows: { schema: CREATE TABLE workflows (event_id text PRIMARY KEY) } }
topics: { triggers: { partitions: 1, records: [{ value: { event_id: w1 } }] } }
groups: { starter: { topic: triggers, reset: earliest } }
invariants: [drained, { once-per-fact: { table: flows.workflows, fact: event_id, topic: triggers } }]
processes:
  starter:
    program: handler
    database: flows
    group: starter
    code: |
${indent(code)}
    consumer: ${settings}
steps: ${steps}
${rest}
`;
}

export const idempotentInsert = 'INSERT INTO workflows VALUES (:event_id) ON CONFLICT DO NOTHING';
