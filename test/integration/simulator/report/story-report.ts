import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cli, inFolder } from '../../../support/cli.ts';

export const storesEvent = 'INSERT INTO seen VALUES (:event_id)\\ncommit offset';

/** A process in the group `g`. */
export function handler(code = storesEvent): string {
  return `{ program: handler, database: shop, group: g, subscribe: false, code: "${code}" }`;
}

/** The table `seen`, and a group `g` that has yet to read the record `e1`. */
export const setup = `id: story
databases: { shop: { schema: "CREATE TABLE seen (event_id text)" } }
topics: { orders: { partitions: 1, records: [{ value: { event_id: e1 } }] } }
groups: { g: { topic: orders, reset: earliest } }
`;

/** The lines that a command prints for the scenario `text`, without their indentation. Wrapped lines stay apart. */
export function printLines(text: string, command = 'run', ...flags: string[]): Promise<string[]> {
  return inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'story.yaml'), text);
    const { code, out, err } = await cli([command, 'story.yaml', ...flags], { cwd });
    if (code === 2) throw new Error(out + err);
    return out.split('\n').map((line) => line.trim());
  });
}

/** The lines from the first one that matches `start` up to the next empty line. */
export function findParagraph(lines: readonly string[], start: RegExp): string[] {
  const first = lines.findIndex((line) => start.test(line));
  return first < 0 ? [] : lines.slice(first, lines.indexOf('', first));
}
