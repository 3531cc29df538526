import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CliResult, cli, inFolder } from './cli.ts';

/** Runs a command on `text`, saved as `s.yaml`. Whitespace in the output is collapsed, to undo line wrapping. */
export function onScenario(text: string, command: string, ...flags: string[]): Promise<CliResult> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 's.yaml'), `id: s\ntitle: s\n${text}`);
    const ended = await cli([command, 's.yaml', ...flags], { cwd });
    return { ...ended, out: ended.out.replace(/\s+/g, ' '), err: ended.err.replace(/\s+/g, ' ') };
  });
}

/** The setup for a `history` process `p` in the group `g`, and an event `e1` of the topic `t`. */
export function historySetup({ topic = '', group = '', process = '' }): string {
  return `databases: {history: {schema: history}}
topics: {t: {partitions: 1, ${topic}}}
events:
  e1: {topic: t, key: k, value: {event_id: e1, ticket_id: k, from_status: open, to_status: resolved, changed_at: "2026-10-03T08:00:00Z"}}
groups: {g: {topic: t, ${group}}}
processes: {p: {program: history, group: g, database: history, ${process}}}
`;
}
