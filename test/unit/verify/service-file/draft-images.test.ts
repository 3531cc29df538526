import { expect, test } from 'vitest';
import { draft } from './draft-support.ts';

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
  const service = await draft('services: {api: {build: .}, worker: {build: .}}', {
    Dockerfile,
    'migrations/1.sql': '',
  });
  const items = service.todo.filter((item: string) => item.includes('Dockerfile'));
  expect(items).toEqual(path === null ? [] : [expect.stringContaining(`to ${path}.`)]);
});

const install = 'RUN ./configure && make && make install';
const download = 'RUN git clone https://example.com/lib.git';
const python = 'FROM python\nWORKDIR /app\nCOPY . .\nRUN uv sync';

test.each([
  [`FROM gcc AS b\nADD lib .\n${install}\n${python}\nCOPY --from=b /usr/lib /usr/lib`, 'uv sync'],
  [`FROM gcc AS b\nWORKDIR /src\nCOPY . .\nRUN cd lib && make\n${python}\nCOPY --from=b /out /`, 'uv sync'],
  [`FROM gcc AS b\n${download}\nWORKDIR /lib\n${install}\n${python}\nCOPY --from=b /lib/out /out`, 'uv sync'],
  [`${python}\n${download} && cd lib-1.0 && make\nRUN make assets`, 'uv sync && make assets'],
  ['FROM gcc AS b\nWORKDIR /src\nCOPY . .\nRUN make\nFROM debian\nCOPY --from=b /usr/local /usr/local', 'make'],
  ['FROM gcc AS b\nWORKDIR /src\nCOPY lib .\nRUN make\nFROM debian\nCOPY --from=b /src/api /api', 'make'],
  ['FROM rust AS b\nCOPY lib .\nRUN cargo install\nFROM debian\nCOPY --from=b /usr/bin/api /api', 'cargo install'],
  [
    'FROM python AS b\nWORKDIR /b\nCOPY lib .\nRUN pip install .\nFROM python\nCOPY --from=b /usr /usr\nCOPY lib /app',
    'pip install .',
  ],
  [`FROM gcc AS b\nADD submodule .\n${install}\n${python}\nCOPY --from=b /usr/lib /usr/lib`, 'uv sync'],
  [`FROM python\n${download}\nWORKDIR /app\nCOPY uv.lock uv.lock\nRUN uv sync`, 'uv sync'],
  [`FROM python\nRUN pip install flask\n${download}`, 'pip install flask'],
  [`FROM gcc\n${download}\nWORKDIR /src\nRUN --mount=type=bind,target=. make`, 'make'],
])('lists only the steps that build the service: %j', async (Dockerfile, steps) => {
  const compose = 'services: {api: {build: ., command: serve, environment: {BROKERS: "kafka:9092"}}}';
  const service = await draft(compose, { Dockerfile, 'lib/Makefile': '' });
  expect(service.todo.filter((item: string) => !item.includes('Dockerfile copies'))).toEqual([
    `Build api in the folder "." with \`${steps}\`.`,
    'Add two or three records or requests to "input".',
  ]);
});
