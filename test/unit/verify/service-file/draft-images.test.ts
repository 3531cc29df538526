import { expect, test } from 'vitest';
import { draft } from './draft-support.js';

const builder = 'FROM golang AS build\nWORKDIR /src\nCOPY . .\n';
const buildAll = 'go build -o /out/ ./cmd/...';
const onPath = 'export PATH="$PWD/bin:$PATH"; relay';

test.each([
  [buildAll, 'ENV PATH="/opt/bin:$PATH"\nCOPY --from=build /out/ /opt/bin/', 'relay', onPath],
  [buildAll, 'COPY --from=build /out/* /usr/local/bin/', 'relay', onPath],
  [buildAll, 'COPY --from=build /out/relay /usr/local/bin/', 'relay', './bin/relay'],
  [buildAll, 'WORKDIR /app\nCOPY --from=build /out .', './relay', './bin/relay'],
  ['mkdir -p /out && go build -o /out ./cmd/...', 'COPY --from=build /out /app', '/app/relay', './bin/relay'],
])('finds a binary that Go builds into a folder: %#', async (build, copy, entrypoint, run) => {
  const Dockerfile = `${builder}RUN ${build}\nFROM alpine\n${copy}`;
  const service = await draft(`services: {relay: {build: ., entrypoint: [${entrypoint}]}}`, { Dockerfile });
  expect(service.processes).toEqual({ relay: { run } });
  expect(service.todo[0]).toContain('`go build -o bin/ ./cmd/...`');
});

test('gives each binary of a Dockerfile its own file', async () => {
  const builds = 'go build -o /out/api ./cmd/api && go build -o /out/relay ./cmd/relay';
  const Dockerfile = `${builder}RUN ${builds}\nFROM alpine\nCOPY --from=build /out/ /usr/bin/`;
  const service = await draft('services: {api: {build: ., command: api}}', { Dockerfile });
  expect(service.processes).toEqual({ api: { run: './bin/api' } });
  expect(service.todo[0]).toContain('`go build -o bin/api ./cmd/api && go build -o bin/api-relay ./cmd/relay`');
});

test.each([
  ['APP_SERVER', 3000, '127.0.0.1', '${port}'],
  ['SHOP_LISTEN', 3000, '127.0.0.1', '${port}'],
  ['SHOP', 8080, '127.0.0.1', '${port}'],
  ['MAIL_SERVER', 25, 'removed.invalid', '25'],
])('maps the loopback address in %s_HOST with the port %d to %s', async (prefix, port, ...expected) => {
  const environment = `{${prefix}_HOST: 127.0.0.1, ${prefix}_PORT: ${port}}`;
  const service = await draft(`services: {api: {build: ., expose: [8080], environment: ${environment}}}`);
  expect(Object.values(service.processes.api.env)).toEqual(expected);
});

test.each([
  ['COPY migrations /app/migrations', '/app/migrations'],
  ['COPY --from=build /src/migrations /migrations', '/migrations'],
  ['COPY migrations ./sql', '/app/sql'],
  ['COPY migrations/1.sql /schema.sql', '/schema.sql'],
  ['COPY migrations /sql\nENV SOURCE=file:///sql', '/sql'],
  ['COPY migrations /sql\nENV MIGRATIONS_DIR=/sql', null],
  ['COPY migrations ./migrations', null],
  ['COPY . /app', null],
])('asks about data that has another path on the host: %j', async (copy, path) => {
  const Dockerfile = `${builder}FROM alpine\nWORKDIR /app\n${copy}\nCMD ["api"]`;
  const service = await draft('services: {api: {build: .}}', { Dockerfile, 'migrations/1.sql': '' });
  const items = service.todo.filter((item: string) => item.includes('Dockerfile'));
  expect(items).toEqual(path === null ? [] : [expect.stringContaining(`to ${path}.`)]);
});
