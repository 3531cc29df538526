// Generates services whose files report when they run, and what they see of each other.

import { seededRandom } from '../../../../src/common/base/random.ts';

/** `cjs` is written with `require`, and the others with `import`. */
type Extension = 'cjs' | 'mjs' | 'ts' | 'cts' | 'mts';

export interface ProjectKind {
  readonly name: string;
  /** A graph has a layer of files for each, in either order. Node refuses a cycle through both formats. */
  readonly extensions: readonly Extension[];
  readonly packageType: 'commonjs' | 'module';
  /** The option of tsconfig.json. JavaScript has none. */
  readonly module?: 'commonjs' | 'nodenext' | 'esnext';
}

export const projectKinds: readonly ProjectKind[] = [
  { name: 'CommonJS', extensions: ['cjs'], packageType: 'commonjs' },
  { name: 'ES modules', extensions: ['mjs'], packageType: 'commonjs' },
  { name: 'JavaScript in both formats', extensions: ['mjs', 'cjs'], packageType: 'commonjs' },
  { name: 'TypeScript as CommonJS', extensions: ['ts'], packageType: 'commonjs', module: 'commonjs' },
  { name: 'TypeScript as CommonJS for Node', extensions: ['ts'], packageType: 'commonjs', module: 'nodenext' },
  { name: 'TypeScript with CommonJS files', extensions: ['ts', 'cjs'], packageType: 'commonjs', module: 'commonjs' },
  { name: 'TypeScript as ES modules', extensions: ['ts'], packageType: 'module', module: 'esnext' },
  { name: 'TypeScript in both formats', extensions: ['mts', 'cts'], packageType: 'commonjs', module: 'nodenext' },
];

interface GraphFile {
  readonly id: number;
  readonly extension: Extension;
  readonly isModule: boolean;
}

type Random = ReturnType<typeof seededRandom>;

const pick = <Item>(random: Random, items: readonly Item[]) => items[random(items.length)]!;
const toSpecifier = ({ id, extension }: GraphFile) => `'./m${id}.${extension.replace('ts', 'js')}'`;

/** A cycle may read a binding too early, and the kind of the error is part of the result. */
const observe = (label: string, expression: string) =>
  `try { report('${label} ' + String(${expression})); } catch (error) { report('${label} ' + error.name); }`;

/** Every file has these exports. An `export *` may pass on those of any other file. */
const readExports = (namespace: string, id: number) => [
  `${namespace}.value${id}`,
  `${namespace}.count${id}`,
  `${namespace}.next${id}()`,
  `${namespace}.Shape${id}.name`,
  `typeof ${namespace}.default`,
];

function writeDeclarations(random: Random, { id, extension }: GraphFile): string[] {
  const next = `function next${id}() { const step = () => 1; return step.name + (count${id} += step()); }`;
  if (extension === 'cjs')
    return [
      `exports.value${id} = ${id};`,
      `exports.count${id} = 0;`,
      `exports.next${id} = () => ++exports.count${id};`,
      `exports.Shape${id} = class Shape {};`,
      pick(random, ['', `exports.default = ${id};`, `Object.defineProperty(exports, '__esModule', { value: true });`]),
    ];
  return [
    pick(random, [`export const value${id} = ${id};`, `const own = ${id};\nexport { own as value${id} };`]),
    `export var count${id} = 0;`,
    `export ${next}`,
    `export class Shape${id} {}`,
    `export default ${pick(random, [`${id}`, 'function () {}', 'function named() {}', 'class {}'])};`,
    extension.endsWith('ts') ? `export enum Kind${id} { First }\nexport interface Row${id} { id: number }` : '',
  ];
}

/** Returns a statement, and the expressions that use it. */
function writeImport(random: Random, file: GraphFile, target: GraphFile, local: string): string[] {
  const from = toSpecifier(target);
  const { id } = target;
  if (file.extension === 'cjs')
    return pick(random, [
      [`require(${from});`],
      [`const ${local} = require(${from});`, ...readExports(local, id)],
      [`const { value${id}: ${local} } = require(${from});`, local],
    ]);
  // Node cannot guess the names that CommonJS takes from an ES module, but the loader sees them.
  const reexportAll = !file.isModule && target.isModule ? `import ${from};` : `export * from ${from};`;
  return pick(random, [
    [`import ${from};`],
    [`import { value${id} as ${local} } from ${from};`],
    [`import { value${id} as ${local} } from ${from};`, local],
    [`import { next${id} as ${local}, count${id} as ${local}b } from ${from};`, `${local}()`, `${local}b`],
    [`import ${local} from ${from};`, `typeof ${local}`],
    [`import ${local}, { count${id} as ${local}b } from ${from};`, `typeof ${local}`, `${local}b`],
    [`import * as ${local} from ${from};`, ...readExports(local, id)],
    [`import * as ${local} from ${from};`, `${local}.next${random(4)}()`, `${local}.value${random(4)}`],
    [reexportAll],
    [reexportAll],
    [`export * as ${local} from ${from};`],
    [`export { count${id} as ${local}, default as ${local}b } from ${from};`],
    [`import { count${id} as ${local} } from ${from};\nexport { ${local} };`, local],
  ]);
}

function writeFile(random: Random, file: GraphFile, targets: readonly GraphFile[], mayAwait: boolean): string {
  const lines = [`report('m${file.id} starts');`];
  const insert = (line: string, first = 0) => {
    const position = first + random(lines.length + 1 - first);
    lines.splice(position, 0, line);
    return position;
  };
  for (const declaration of writeDeclarations(random, file)) insert(declaration);
  for (const [index, target] of targets.entries()) {
    const [statement = '', ...uses] = writeImport(random, file, target, `from${file.id}at${index}`);
    const position = insert(statement);
    for (const use of uses) insert(observe(`m${file.id} ${use}`, use), file.isModule ? 0 : position + 1);
  }
  for (let count = mayAwait ? random(5) - 2 : 0; count > 0; count--) insert(`await 0; report('m${file.id} resumes');`);
  if (random(30) === 0) insert(`if (report) throw new Error('m${file.id} fails');`);
  return [...lines, `report('m${file.id} ends');`].join('\n');
}

/**
 * Loads each file, up to the first error: V8 may abort if a file of a failed cycle is imported again.
 * Node guesses the names of CommonJS, so only their values count.
 */
function writeMain(files: readonly GraphFile[]): string {
  const steps = files.map((file) => {
    const hasExactNames = file.isModule && files.every(({ isModule }) => isModule);
    const names = hasExactNames ? ['Object.keys(loaded)', 'Object.prototype.toString.call(loaded)'] : [];
    const values = files.map(({ id }) => `loaded.value${id}`);
    const reexports = [0, 1, 2].map((index) => `typeof loaded.from${file.id}at${index}`);
    const uses = [...names, ...readExports('loaded', file.id), `loaded.count${file.id}`, `[${[values, reexports]}]`];
    return `if (!(loaded = await settle(import(${toSpecifier(file)})))) return;
      ${uses.map((use, index) => observe(`export ${index} of m${file.id}`, use)).join('\n')}`;
  });
  return `async function settle(loading) {
      const [result] = await Promise.allSettled([loading]);
      // After an error, other files may still be running.
      for (let tick = 0; tick < 100; tick++) await 0;
      if (result.status === 'fulfilled') return result.value;
      report(result.reason.code ?? result.reason.message);
    }
    export const done = (async () => { let loaded; ${steps.join('\n')} })();`;
}

/** The first file is the main one. It exports the promise `done`. */
export function generateGraph(kind: ProjectKind, seed: number): Record<string, string> {
  const random = seededRandom(seed);
  const layers = random(2) === 0 ? kind.extensions : kind.extensions.toReversed();
  const size = 3 + random(5);
  const files = Array.from({ length: size }, (_, id): GraphFile => {
    const extension = layers[Math.floor((id * layers.length) / size)]!;
    return { id, extension, isModule: extension.startsWith('m') || kind.packageType === 'module' };
  });
  const sources = files.map((file) => {
    const allowed = files.filter(({ id, extension }) => id > file.id || extension === file.extension);
    const targets = Array.from({ length: 1 + random(3) }, () => pick(random, allowed));
    const mayAwait = file.isModule && files[0]!.isModule;
    return [`m${file.id}.${file.extension}`, writeFile(random, file, targets, mayAwait)];
  });
  return { [kind.module ? 'main.ts' : 'main.mjs']: writeMain(files), ...Object.fromEntries(sources) };
}
