import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cli, inFolder } from '../../../support/cli.ts';

const scenario = `id: dumped
title: T
teaches: S
databases: { shop: { schema: ./shop.sql } }
actors: { C1: { database: shop } }
invariants:
  - { name: logged, sql: "SELECT id FROM public.orders EXCEPT SELECT order_id FROM public.log", message: an order is not logged }
steps:
  - C1: INSERT INTO public.orders (note) VALUES ('a') RETURNING id, state
    expect: { rows: [[2, open]] }
end:
  tables:
    shop.orders: [[1, open, public.orders], [2, open, a]]
    shop.log: [[1, 1], [2, 2]]
`;

test('a schema and its rows as pg_dump writes them', async () => {
  await inFolder(async (cwd) => {
    writeFileSync(join(cwd, 'dumped.yaml'), scenario);
    copyFileSync(fileURLToPath(new URL('pg-dump.sql', import.meta.url)), join(cwd, 'shop.sql'));
    const { code, out, err } = await cli(['run', 'dumped.yaml'], { cwd });
    expect({ code, err }, out).toEqual({ code: 0, err: '' });

    writeFileSync(join(cwd, 'shop.sql'), "-- Data\n\nCOPY public.t (a) FROM '/t.csv';\n");
    expect((await cli(['run', 'dumped.yaml'], { cwd })).err).toContain(
      'refused-statement: ./shop.sql:3: COPY is not allowed',
    );
  });
});
