import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { inFolder, program } from '../../../support/cli.ts';
import { type Files, startTwice } from '../../../support/modules/started-service.ts';
import { root } from '../../../support/pages.ts';
import { writeFiles } from '../../../support/write-files.ts';

const withOptions = (compilerOptions: object): Files => ({ 'tsconfig.json': JSON.stringify({ compilerOptions }) });
const twice = (...reports: unknown[]) => [reports, reports];

describe('a TypeScript entry', () => {
  test.each<[string, Files, string | undefined]>([
    ['nodenext', withOptions({ module: 'nodenext' }), 'true'],
    ['CommonJS', withOptions({ module: 'CommonJS' }), 'true'],
    ['the defaults of tsc', withOptions({}), 'true'],
    [
      'nodenext in a module',
      { ...withOptions({ module: 'nodenext' }), 'package.json': '{ "type": "module" }' },
      undefined,
    ],
    ['esnext', withOptions({ module: 'esnext' }), undefined],
    ['only a new target', withOptions({ target: 'es2022' }), undefined],
    ['no tsconfig.json', {}, undefined],
  ])('loads .env before a later import only if it is built as CommonJS: %s', async (_name, settings, expected) => {
    const reports = await startTwice({
      'main.ts': `process.loadEnvFile(__dirname + '/.env'); import { commitFirst } from './config'; report(commitFirst);`,
      'config.ts': 'export const commitFirst = process.env.COMMIT_FIRST;',
      '.env': 'COMMIT_FIRST=true',
      ...settings,
    });
    expect(reports).toEqual(twice(expected));
  });

  test.each([
    'const envelope = { $meta: 1 };',
    'const $meta = "import.meta"; // import.meta',
    'const text = `\nmodule.exports = __toCommonJS(a);\nimport a from "b";\nvar __decorateClass = 1;\n`;',
  ])('keeps its imports in place beside %j', async (code) => {
    const reports = await startTwice({
      'main.ts': `report('main'); import { 'a-b' as name } from './config'; ${code}\nreport(name);`,
      'config.ts': `report('config'); const name = 'anna'; export { name as 'a-b' };`,
      ...withOptions({ module: 'commonjs', emitDecoratorMetadata: true }),
    });
    expect(reports).toEqual(twice('main', 'config', 'anna'));
  });

  test.each<[string, string]>([
    ['import.meta', `import { dirname } from 'path'; const __dirname = dirname(import.meta.filename);`],
    ['createRequire', `import { createRequire } from 'module'; const require = createRequire(import.meta.url);`],
    ['an export', `import 'path'; const __dirname = '.'; const module = 1; export const exports = module;`],
  ])('may declare the variables of CommonJS itself, with %s', async (_name, declarations) => {
    const main = `${declarations} report(typeof __dirname, require('path').posix.sep);`;
    expect(await startTwice({ 'main.ts': main, ...withOptions({ module: 'nodenext' }) })).toEqual(twice('string', '/'));
  });

  test('may mix the module syntax of TypeScript with that of CommonJS', async () => {
    const reports = await startTwice({
      'main.ts': `report('main'); import * as next from './next'; import clock = require('./clock');
        import { now } from './clock';
        Object(clock).now = () => 'replaced';
        report(next(), now(), require.main === module);
        import('./late.mjs').then((late) => report(late.default));`,
      'next.ts': `report('next'); import { now } from './clock'; export = () => now();`,
      'clock.ts': `report('clock'); export function now() { return 'real'; }`,
      'late.mjs': `export default await 'late';`,
      ...withOptions({ module: 'commonjs' }),
    });
    expect(reports).toEqual(twice('main', 'next', 'clock', 'replaced', 'replaced', true, 'late'));
  });

  test('keeps its line numbers when its imports stay in place', async () => {
    const main = `let line: string;\nimport {\n  sep,\n} from 'path';\nexport type Gap = 1;\nexport const at = sep && locateCaller();\nreport(at);`;
    expect(await startTwice({ 'main.ts': main, ...withOptions({ module: 'commonjs' }) })).toEqual(twice('main.ts:6'));
  });

  test('${configDir} is the folder of the project, also in a shared tsconfig', async () => {
    const reports = await startTwice({
      'main.ts': `import { name } from '@/name'; report(name);`,
      'src/name.ts': `export const name = 'project';`,
      'shared/src/name.ts': `export const name = 'shared';`,
      'tsconfig.json': '{ "extends": "./shared/base.json" }',
      'shared/base.json': '{ "compilerOptions": { "paths": { "@/*": ["${configDir}/src/*"] } } }',
    });
    expect(reports).toEqual(twice('project'));
  });

  test.each([
    ['en', 'main.ts: needs esbuild, which is installed but does not start'],
    ['ru', 'main.ts: нужен esbuild; он установлен, но не запускается'],
  ])('an esbuild without its binary is a setup error (%s)', (language, problem) =>
    inFolder(async (cwd) => {
      writeFiles(cwd, { 'main.ts': '' });
      for (const file of ['package.json', 'lib/main.js'])
        cpSync(join(root, 'node_modules/esbuild', file), join(cwd, 'node_modules/esbuild', file));
      const scenario = join(root, 'test/e2e/package/modules/payments.yaml');
      const args = ['run', scenario, '--entry', 'billing=main.ts', '--lang', language];
      const { code, err } = await program(args, { cwd, env: {} });
      const advice = 'npm install --save-dev --include=optional esbuild';
      expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(`${problem}[^]*@esbuild/[^]*${advice}`) });
    }),
  );
});
