import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../../support/cli.ts';

const scenario = `id: long
title: T
teaches: S
databases:
  shop:
    schema: CREATE TABLE payments (event_id text)
    roles: { effect: payments }
topics: { orders: { partitions: 1 } }
groups: { billing: { topic: orders, reset: earliest } }
actors:
  C1: { database: shop, group: billing }
invariants: [no-lost-event]
steps:
  - publisher: { produce: { topic: orders, key: ${'k'.repeat(20_000)}, value: { event_id: e }, count: 12 } }
  - C1: { commit-offset: 12 }
  - C1: SELECT repeat('x', 300000)
end: { violates: [no-lost-event] }
`;

test('long values and evidence are truncated, with a count of what was omitted', async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'long.yaml'), scenario);
    const { code, out } = await cli(['run', 'long.yaml', '--tables', 'all'], { cwd });
    const text = out.replace(/\s+/g, ' ');
    expect(code).toBe(0);
    expect(text).toMatch(/x ?… \(299700 more characters\)/);
    expect(text).toMatch(/k ?… \(1970\d more characters\)/);
    expect(text).toContain('never applied e-10');
    expect(out).toContain('of orders partition 0.\n     ... 2 more\n');
    expect(out.length).toBeLessThan(10_000);

    const shown = await cli(['show', 'long.yaml'], { cwd });
    expect(shown.out.replace(/\s+/g, ' ')).toContain('k… (');
    expect(shown.out.length).toBeLessThan(5000);
  });
});

test('a huge table shows its first columns, and counts the others', { tags: 'slow' }, async () => {
  await inFolder(async (cwd) => {
    const columns = Array.from({ length: 200 }, (_, index) => `repeat('日', 250) AS c${index}`).join(', ');
    writeFileSync(
      join(cwd, 'wide.yaml'),
      scenario.replace("repeat('x', 300000)", `${columns} FROM generate_series(1, 12)`),
    );
    const { out } = await cli(['run', 'wide.yaml'], { cwd });
    expect([...new Set(out.match(/(?<=^[ ·]+)c\d+(?= {2})/gm))]).toEqual(['c0', 'c1', 'c2', 'c3']);
    expect(out).toContain('\n     ... 196 more columns\n');
  });
});
