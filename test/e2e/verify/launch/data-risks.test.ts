import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { findDataRisks } from '../../../../src/verify/launch/data-risks.ts';
import { inFolder } from '../../../support/cli.ts';
import { toForwardSlashes } from '../../../support/paths.ts';
import { processOf, serviceWith } from '../../../support/verify/launch.ts';
import { writeFiles } from '../../../support/write-files.ts';

const unused = { postgres: 25_990, kafka: 25_991 };

function envFilesOf(
  paths: readonly string[],
  cwds: readonly string[],
  run = 'true',
  mostFolders?: number,
): Promise<string[]> {
  return inFolder(async (root) => {
    writeFiles(root, Object.fromEntries(paths.map((path) => [path, 'A=1\n'])));
    const processes = cwds.map((cwd) => ({ ...processOf('one', run), cwd }));
    const dangers = await findDataRisks(
      serviceWith({ folder: join(root, 'project/shop'), processes }),
      unused,
      mostFolders,
    );
    return dangers.map((danger) =>
      danger.kind === 'env-file' ? toForwardSlashes(relative(root, danger.path)) : danger.kind,
    );
  });
}

test('finds env files in the working folders and their parents, up to the repository root', async () => {
  const found = [
    'project/shop/.env.local',
    'project/shop/app.env',
    'project/.env',
    'project/shop/api/.env',
    'project/relay/.env.production',
  ];
  const harmless = [
    '.env',
    'project/.git/HEAD',
    'project/.env.example',
    'project/sample.env',
    'project/shop/.env/bin/python',
    'project/other/.env',
    'project/.envrc',
  ];
  expect(await envFilesOf([...found, ...harmless], ['api', '${folder}/../relay', '${files}', 'missing'])).toEqual(
    found,
  );
});

test('finds env files in all subfolders except dependency folders', async () => {
  const found = ['project/shop/api/.env', 'project/shop/config/.env', 'project/shop/a/b/c/d/prod.env'];
  const harmless = ['node_modules/lib/.env', 'venv/pyvenv.cfg', 'venv/lib/.env'].map((path) => `project/shop/${path}`);
  expect(await envFilesOf([...found, ...harmless], ['.'])).toEqual(found);
});

test.each([
  'cd ../api && node main.cjs',
  'cd .. && cd api; ./run',
  'make --directory=../api',
  `sh -c 'cd "\${folder}/../api"; ./run'`,
  'python ../api/main.py',
])('finds env files in folders that the command refers to: %s', async (run) => {
  expect(await envFilesOf(['project/api/.env', 'project/api/main.py', 'project/shop/a'], ['.'], run)).toEqual([
    'project/api/.env',
  ]);
});

test('a folder that is too large to search counts as a data risk', async () => {
  expect(await envFilesOf(['project/shop/a/b/c/.env'], ['.'], 'true', 2)).toEqual(['too-large']);
});

test('without a repository, the root is the outermost folder with a project file', async () => {
  const files = ['project/.env', 'project/shop/.env', 'project/shop/go.mod'];
  expect(await envFilesOf(files, ['.'])).toEqual(['project/shop/.env']);
  expect(await envFilesOf([...files, 'project/compose.yaml'], ['.'])).toEqual(['project/shop/.env', 'project/.env']);
});

test.for(['127.0.0.1', '::1', '0.0.0.0', '::'])(
  'detects a listener on %s without connecting to it',
  async (host, { skip }) => {
    let connections = 0;
    const server = createServer(() => connections++).listen(0, host);
    await once(server, 'listening').catch(() => skip('this machine has no IPv6'));
    const { port } = server.address() as AddressInfo;
    const dangers = await inFolder((folder) => findDataRisks(serviceWith({ folder }), { ...unused, kafka: port }));
    await once(server.close(), 'close');
    expect({ dangers, connections }).toEqual({
      dangers: [{ kind: 'listener', server: 'kafka', port }],
      connections: 0,
    });
  },
);

test('concurrent checks do not take each other for a listener', () =>
  inFolder(async (folder) => {
    const checks = Array.from({ length: 4 }, () => findDataRisks(serviceWith({ folder }), unused));
    expect(await Promise.all(checks)).toEqual([[], [], [], []]);
  }));
