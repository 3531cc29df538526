import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { parseServiceFile } from '../../src/verify/api/load-service.ts';
import { createSecretMask } from '../../src/verify/api/secret-mask.ts';
import { pathOf, stored } from './stored.ts';

test.each(['service', 'defaults'])('%s.yaml loads as the same service', (name) => {
  const file = `v0.3.0/service/${name}.yaml`;
  const loaded = parseServiceFile({ path: pathOf(file), text: stored(file) }, 'run');
  const { patience: recoveryTimeout, ...then } = JSON.parse(stored(`v0.3.0/service/${name}.json`), (_, value) =>
    typeof value === 'string' ? value.replace(/^FOLDER(.*)/, (_, rest) => join(pathOf('v0.3.0/service'), rest)) : value,
  );
  // A stub's single response now loads as a catch-all route.
  const stubs = then.stubs.map(({ name, port, ...answer }: Record<string, unknown>) => ({
    name,
    port,
    routes: [{ method: null, path: '**', ...answer }],
  }));
  expect(loaded).toMatchObject({ kind: 'service', service: { ...then, recoveryTimeout, stubs, file: pathOf(file) } });
});

test('a draft needs only its "todo" items resolved', () => {
  const file = 'v0.8.0/draft/service.yaml';
  const load = (text: string) => parseServiceFile({ path: pathOf(file), text }, 'run');
  const { todo, ...draft } = parse(stored(file));
  expect(load(stored(file))).toMatchObject({
    diagnostics: todo.map((text: string) => ({ code: 'todo', args: { text } })),
  });
  expect(load(stringify({ ...draft, input: [{ http: { get: '/' } }] }))).toMatchObject({
    warnings: [],
    service: {
      setup: [{ kind: 'sql', files: [{ path: pathOf('v0.8.0/draft/schema.sql') }] }],
      topics: [{ name: 'orders', partitions: 2 }],
      stubs: [{ name: 'payments' }],
      processes: [{ name: 'api', ...draft.processes.api }],
    },
  });
});

test('a draft reads its secret from the env file', () => {
  const file = 'v0.9.0/draft/service.yaml';
  const draft = parse(stored(file));
  const text = stringify({ ...draft, todo: undefined, input: [{ send: { topic: 'orders', value: 'e1' } }] });
  const loaded = parseServiceFile({ path: pathOf(file), text }, 'run');
  expect(loaded).toMatchObject({ warnings: [], service: { processes: [{ name: 'api', ...draft.processes.api }] } });
  const masked = loaded.kind === 'service' && createSecretMask(loaded.service)('made-up-secret');
  expect(masked).toBe('${env-files.app.JWT_SECRET}');
});
