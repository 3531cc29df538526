import { execFileSync } from 'node:child_process';
import { transformSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { EntryLoadError } from '../../../../src/javascript/entry/load-error.ts';
import { type Files, startTwice, withService } from '../../../support/modules/started-service.ts';

const counter = 'let count = 0; exports.next = () => ++count;';

const nodeServices: Record<string, Files> = {
  CommonJS: {
    'main.js': `#!/usr/bin/env node
      report(require.main === module, !module.parent, process.argv[1] === __filename, this === exports);
      report(require('./' + 'lib').next(), require('orm')(__dirname + '/lib').next(), ++require('./data').count);
      report(require('module')._load('./lib', module).next(), require('./lib/child'));
      delete require.cache[require.resolve('./lib')];
      report(require('./lib').next());
      try { require('optional'); } catch (error) { report(error.code); }`,
    'lib/index.js': counter,
    'lib/child.js': `module.exports = [require.main === module, !module.parent, require('.').next()];`,
    'data.json': '\uFEFF{ "count": 0 }',
    'node_modules/orm/index.js': 'module.exports = (path) => require(path);',
  },
  'import() in CommonJS': {
    'main.cjs': `
      const loader = { import(name) { return name; } }; // import('comment')
      report(loader.import("import('text')"), /import(x)/.source);
      const url = require('url').pathToFileURL(__dirname + '/late.mjs');
      import('./late.mjs').then(async ({ next }) => {
        report(next(), (await Function('return path => import(path)')()(url)).next());
        const { next: again } = await import(url);
        report(again(), \`\${(await import(url)).next()}\`);
      });`,
    'late.mjs': 'let count = await 10; export const next = () => ++count;',
  },
  'ES modules': {
    'main.js': `
      import { createRequire } from 'node:module';
      import url, * as urls from 'url';
      import Named, { count, next as step, self } from '#state';
      import data from './data.json' with { type: 'json' };
      import old, { next } from './old.cjs';
      const require = createRequire(import.meta.url);
      step();
      report({ count }, ((count) => count)(7), self(), (await import('#state'))['odd name'], Named.name, ++data.count, typeof module, typeof this);
      report(old.next(), next(), require('./old.cjs').next(), \`\nimport a from "b";\n\`);
      report(process.argv[1] === url.fileURLToPath(import.meta.url), urls.URL === URL);
      report(import.meta.resolve('./main.js') === import.meta.url, import.meta.filename === process.argv[1]);`,
    'package.json': '{ "type": "module", "imports": { "#*": "./*.js" } }',
    'state.js': `export let count = 0;\r\nexport const next = () => ++count;
      export function self() { return typeof this; }
      export { count as 'odd name' };
      export default class Account { static all = [Account]; }`,
    'data.json': '{ "count": 0 }',
    'old.cjs': counter,
  },
  'top-level await and cycles': {
    'main.mjs': `import './slow.mjs'; import * as all from './all.mjs';
      // Only a newer Node has this name.
      report(Object.keys(all).filter((name) => name !== 'module.exports').sort(), all.b);`,
    'slow.mjs': `report('before'); for await (const value of [1]) report(value); await (0); report('after');`,
    'all.mjs': `export * from './a.mjs'; export * from './b.mjs'; export * as space from './a.mjs';
      export * from './old.cjs'; export { default as other } from './a.mjs'; export function hoisted() { return 2; }`,
    'a.mjs': `export const a = 1; export default 5; report('a');`,
    'b.mjs': `import { a, hoisted } from './all.mjs'; export const b = a + hoisted();`,
    'old.cjs': counter,
  },
  'a cycle that calls a hoisted function': {
    'main.mjs': `import './early.mjs'; export function make() { const inner = () => 1; return inner.name; }`,
    'early.mjs': `import { make } from './main.mjs'; report(make());`,
  },
  'names that are strings': {
    'main.mjs': String.raw`import { "a-b" as dash, 'say "hi"; from' as self, "*" as star, "" as none, grow } from './it\'s.mjs';
      import * as all from './all.mjs';
      grow();
      report(dash, self(), self${'``'}, star, none, Object.keys(all), all['x, y as z'], all['\\']['a-b']);
      export { dash as 'from main' }; export function early() { return typeof self; }`,
    "it's.mjs": `let count = 1; export const grow = () => count++; function self() { return typeof this; }
      export { count as 'a-b', self as 'say "hi"; from', count as '*', count as '' };`,
    'all.mjs': String.raw`export { 'a-b' as 'x, y as z' } from "./it's.mjs"; export * as '\\' from "./it's.mjs";
      import { early } from './main.mjs'; report(early());`,
  },
  'text that looks like module syntax': {
    'main.mjs': [
      `import { sep } from 'path'; import old from './old.cjs';`,
      'report(old, typeof sep, String.raw`\nexport { a };\nvar main_default;\n//# sourceMappingURL=a.map\n`);',
      `report("new Function('path', 'return import(path)')", (await import /* late */ ('./old.cjs')).default);`,
    ].join('\n'),
    'old.cjs': `module.exports = ["Function('import(a)')", { import: () => 1 }. import()];
      import // late
      ('path').then(({ posix }) => module.exports.length = posix.sep.length + 1);`,
  },
  'variables with a dollar sign': {
    'main.mjs': `import old from './old.cjs'; const $meta = 1; const $imports = 2; const $export = 3;
      report($meta, $imports, $export, old, typeof import.meta.url);`,
    'old.cjs':
      'const { $meta, $export } = { $meta: 4, $export: 5 }; module.exports = [$meta, $export, typeof $imports];',
  },
  'an undeclared ES module that awaits an argument': { 'main.js': 'report(await 1);' },
  'an ES module that looks for CommonJS': {
    'main.mjs': `if (typeof module === 'object') module.exports = 1; else report(typeof exports);`,
  },
  'a package that imports itself': {
    'main.js': `import { kind } from 'billing/util'; import old from './old.cjs'; report(kind, old);`,
    'package.json': JSON.stringify({
      name: 'billing',
      type: 'module',
      exports: { './util': { import: './util.js', require: './util.cjs' } },
    }),
    'util.js': `export const kind = 'import';`,
    'util.cjs': `exports.kind = 'require';`,
    'old.cjs': `module.exports = require('billing/util').kind;`,
  },
  'an undeclared ES module with its own __dirname': {
    'main.js': `const __dirname = import.meta.dirname; report(typeof __dirname, typeof require);`,
  },
  'the exports of packages': {
    'main.js': `import kind from 'dual'; import next from '@only/esm/parts/count'; import old from './old.cjs';
      report(kind, old, next());`,
    'old.cjs': `module.exports = [require('dual'), require('@only/esm/parts/count').default()];`,
    'node_modules/dual/package.json': '{ "exports": { "browser": "./x", "import": "./a.mjs", "default": "./b.js" } }',
    'node_modules/dual/a.mjs': `export default 'import';`,
    'node_modules/dual/b.js': `module.exports = 'require';`,
    'node_modules/@only/esm/package.json': '{ "type": "module", "exports": { "./*": null, "./parts/*": "./*.js" } }',
    'node_modules/@only/esm/count.js': 'let count = 0; export default () => ++count;',
  },
};

function runInNode(mainFile: string): unknown {
  const setup = `const all = []; globalThis.report = (...values) => all.push(...values);
    process.on('exit', () => console.log(JSON.stringify(all)));`;
  const options = ['--no-warnings', '--import', `data:text/javascript,${encodeURIComponent(setup)}`];
  return JSON.parse(execFileSync(process.execPath, [...options, mainFile], { encoding: 'utf8', timeout: 60_000 }));
}

describe('the files of an entry', () => {
  test.each(Object.entries(nodeServices))('each start behaves like a new Node process: %s', (_name, files) =>
    withService(files, async (start, mainFile) => {
      const expected = runInNode(mainFile);
      expect([(await start()).reports, (await start()).reports]).toEqual([expected, expected]);
    }),
  );

  test.each(['commonjs', 'module'])('TypeScript with paths, in a package of type %s', async (type) => {
    const reports = await startTwice({
      'src/main.ts': `import next, { Kind, Shape } from '@app/lib'; import { later } from './later.js';
        import data from 'src/data.json';
        const shape: Shape = await next();
        report(shape, later(), Kind.Second, data.name, import.meta.main);`,
      'src/lib/index.ts': `export enum Kind { First, Second } export type Shape = number;
        let count = 0; export default () => ++count;`,
      'src/later.ts': Buffer.from(`\uFEFFexport { default as later } from './lib';`, 'utf16le'),
      'src/data.json': '{ "name": "anna" }',
      'package.json': JSON.stringify({ type }),
      'tsconfig.json': '\uFEFF{ /* shared */ "extends": "./config/base", // last\r\n}',
      'config/base.json': '{ "compilerOptions": { "baseUrl": "..", "paths": { "@app/*": ["none/*", "src/*"] } } }',
    });
    expect(reports).toEqual(Array(2).fill([1, 2, 1, 'anna', true]));
  });

  test('TypeScript may call an imported namespace, and use decorators without metadata', async () => {
    const reports = await startTwice({
      'main.ts': `import * as describe from './describe'; describe(Map);
        @((target) => describe(target)) class Account {}
        report(require.main === module);`,
      'describe.js': 'module.exports = ({ name }) => void report(name);',
      'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true } }',
    });
    expect(reports).toEqual(Array(2).fill(['Map', 'Account', true]));
  });

  const source = `import {\n  sep,\n} from 'path';\ninterface Gap {\n}\n\nreport(sep && locateCaller(),\nlocateError(new Error()));`;
  const build = (format: 'cjs' | 'esm', sourcemap: 'inline' | 'external') =>
    transformSync(source, { loader: 'ts', format, sourcemap, sourcefile: '../src/main.ts', minify: true });

  test.each<[string, () => Files]>([
    ['TypeScript', () => ({ 'my (new) service/main.ts': source })],
    ['a TypeScript module', () => ({ 'main.ts': source, 'package.json': '{ "type": "module" }' })],
    ['a build with an inline map', () => ({ 'out.mjs': build('esm', 'inline').code })],
    [
      'a build with a map file',
      () => {
        const { code, map } = build('cjs', 'external');
        return { 'out.js': `${code}//# sourceMappingURL=out.js.map\r\n`, 'out.js.map': map };
      },
    ],
  ])('locations name the original source of %s', async (_name, createFiles) => {
    expect(await startTwice(createFiles())).toEqual(Array(2).fill(['main.ts:7', 'main.ts:8']));
  });

  test.each<[string, Files]>([
    ['main.js:2: syntax error:\n  Unexpected token', { 'main.js': '\nconst = 1;' }],
    ['bad.ts:3: syntax error:', { 'main.js': `try { require('./bad'); } catch {}`, 'bad.ts': '\n\nlet a: = 1;' }],
    ['main.js:2: syntax error:\n  Expected identifier', { 'main.js': `import 'path';\nconst = 1;` }],
    ['main.ts:1: syntax error:', { 'main.ts': 'let a "top-level await";' }],
    ['data.json: syntax error:', { 'main.js': `require('./data.json');`, 'data.json': '{' }],
    ['tsconfig.json: syntax error:', { 'main.ts': '', 'tsconfig.json': '{' }],
    ['db.js: cannot find "absent"', { 'main.js': `require('./db');`, 'db.js': `require('absent');` }],
    ['main.mjs: cannot find "./absent.js"', { 'main.mjs': `import './absent.js';` }],
    [
      'main.ts: its decorators need "emitDecoratorMetadata"',
      {
        'main.ts': '@Object class Billing { constructor(clock: Date) {} }',
        'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true } }',
      },
    ],
  ])('a load error says %j', async (message, files) => {
    const error = await startTwice(files).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(EntryLoadError);
    expect(Object(error).text).toEqual({ en: expect.stringContaining(message), ru: expect.stringMatching(/[а-я]/) });
  });
});
