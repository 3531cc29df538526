import { importsOf, isPackage, packageOf } from '../../support/sources/imports.js';
import { lineOf, type Source } from '../../support/sources/source.js';

/** A project convention check. Each finding gives the location and says what to do instead. */
export type Rule = (sources: readonly Source[]) => string[];

/** The levels of docs/development/architecture.md, layer by layer. A file directly in `src` counts as a folder. */
export const levels: Readonly<Record<string, number>> = {
  'common/base': 0,
  'common/model': 1,
  'common/platform': 1,
  'common/processes': 2,
  'common/text': 2,
  'common/yaml': 2,
  'servers/kafka': 3,
  'servers/postgres': 3,
  'servers/wire': 4,
  'simulator/trace': 5,
  'simulator/programs': 5,
  'simulator/invariants': 6,
  'simulator/scenario': 7,
  'simulator/engine': 8,
  'simulator/course': 8,
  'simulator/explore': 9,
  'simulator/grade': 9,
  'simulator/suite': 9,
  'simulator/stepping': 10,
  'verify/service-file': 5,
  verify: 6,
  'output/picture': 11,
  'output/json-trace': 12,
  'output/stored': 13,
  'output/wording': 14,
  'output/report': 15,
  'output/explain': 16,
  app: 17,
  build: 17,
  modules: 18,
  library: 19,
  // The entry points have the same level, so none can import another.
  cli: 20,
  page: 20,
  'build.ts': 20,
  'index.ts': 20,
  'servers.ts': 20,
};

function layerOf(path: string): string {
  return path.split('/')[0] ?? path;
}

/** The entry of `levels` that holds the file, or the folder that needs one. */
function folderOf(path: string): string {
  const inLayer = path.split('/', 2).join('/');
  return inLayer in levels || !(layerOf(path) in levels) ? inLayer : layerOf(path);
}

function place(source: Source, line: number): string {
  return `src/${source.path}:${line}`;
}

/** A file imports only from its own folder or from a lower level; `import type` is an import too. */
export const levelRule: Rule = (sources) =>
  sources.flatMap((source) => {
    const own = folderOf(source.path);
    const level = levels[own];
    if (level === undefined) {
      return [
        `src/${source.path}: its folder has no level; give it one in the table of docs/development/architecture.md and in test/project/conventions/rules.ts`,
      ];
    }
    return importsOf(source).flatMap(({ file, line }) => {
      if (file === null || folderOf(file) === own || (levels[folderOf(file)] ?? Infinity) < level) return [];
      return [
        `${place(source, line)}: ${own} (level ${level}) imports src/${file}; ` +
          'move what both need to a lower level, or hand it in as an argument',
      ];
    });
  });

const products = ['simulator', 'verify'];

/** The two products import nothing of each other, whatever their levels. */
export const productRule: Rule = (sources) =>
  sources
    .filter(({ path }) => products.includes(layerOf(path)))
    .flatMap((source) =>
      importsOf(source)
        .filter(
          ({ file }) => file !== null && products.includes(layerOf(file)) && layerOf(file) !== layerOf(source.path),
        )
        .map(
          ({ file, line }) =>
            `${place(source, line)}: src/${file} is the other product; move what both need to src/common or src/servers`,
        ),
    );

const useClock = 'use the virtual clock, or the Host';
const useChoices = 'draw from the choices, so that a run can be replayed';

const nondeterministic: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/\bDate\s*\.\s*now\b/g, useClock],
  [/\bnew\s+Date\s*(?:\(\s*\)|(?![\w\s(]))/g, useClock],
  [/\bMath\s*\.\s*random\b/g, useChoices],
  [/\b(?:randomUUID|randomBytes|randomInt|getRandomValues)\b/g, useChoices],
];

/** The core uses neither the real date nor randomness. Biome bans Node's modules and globals there. */
export const determinismRule: Rule = (sources) =>
  sources
    .filter(
      ({ path }) =>
        !['cli', 'library', 'modules', 'common/processes', 'servers/wire', 'verify'].includes(folderOf(path)) &&
        path !== 'build.ts' &&
        // A draft's date is only shown in a list, and never reaches a run.
        path !== 'page/playground/state/drafts.ts',
    )
    .flatMap((source) =>
      nondeterministic.flatMap(([pattern, instead]) =>
        [...source.code.matchAll(pattern)].map(
          (match) => `${place(source, lineOf(source, match.index))}: ${match[0].replaceAll(/\s+/g, ' ')}; ${instead}`,
        ),
      ),
    );

/** Lower levels also have texts and limits that a release may change. */
const changingTexts =
  /\b(?:limits|faultTexts|describeOperation|builtInOperations|statementKinds|stepWord|invariantTexts|[a-z]+Sentences)\b|\.summary\b/g;

/** Stored output keeps its bytes, so it takes no words from the output for people, whatever the levels become. */
export const storedRule: Rule = (sources) =>
  sources
    .filter(({ path }) => folderOf(path) === 'output/stored')
    .flatMap((source) =>
      [
        ...importsOf(source).flatMap(({ file, line }) =>
          file !== null && ['output/report', 'output/wording'].includes(folderOf(file))
            ? [{ line, what: `src/${file}` }]
            : [],
        ),
        ...[...source.code.matchAll(changingTexts)].map((match) => ({
          line: lineOf(source, match.index),
          what: match[0],
        })),
      ].map(
        ({ line, what }) =>
          `${place(source, line)}: ${what} may change in any release; write what you need in src/output/stored`,
      ),
    );

/** The simulated clients and the protocol know the broker only as `handle`, like a client behind a TCP port. */
export const kafkaClientRule: Rule = (sources) =>
  sources
    .filter(({ path }) => /^servers\/kafka\/(?:client|consumer|producer|protocol)\//.test(path))
    .flatMap((source) =>
      importsOf(source)
        .filter(({ file }) => file !== null && /^servers\/kafka\/(?:broker\/|network\.ts)/.test(file))
        .map(({ file, line }) => `${place(source, line)}: src/${file} is the broker's side; send a request instead`),
    );

/** Names are only hints for inferring roles. Code that compares, classifies or explains a difference uses the roles. */
export const namesRule: Rule = (sources) =>
  sources
    .filter(({ path }) => !path.startsWith('verify/compare/roles/'))
    .flatMap((source) =>
      importsOf(source)
        .filter(({ file }) => file === 'verify/compare/roles/names.ts')
        .map(({ line }) => `${place(source, line)}: only src/verify/compare/roles reads names; ask Roles instead`),
    );

/** Only a schedule has a `workload` or `faults` beside its `kind`. */
const scheduleKindTests = [/\b\w*schedule\.kind [!=]== '/i, /\{ kind, (?:workload|faults)\b.*\bkind [!=]== '/];

/** What distinguishes a kind of schedule belongs to its definition and its presentation. */
export const scheduleKindRule: Rule = (sources) =>
  sources.flatMap((source) =>
    source.text
      .split('\n')
      .flatMap((line, at) =>
        scheduleKindTests.some((pattern) => pattern.test(line))
          ? `${place(source, at + 1)}: add a property to KindDefinition or KindPresentation instead`
          : [],
      ),
  );

/** Whether the bracket at `start` opens a whole expression, as in `[a, b];` but not in `[a, b].map(f)`. */
function isPlainLiteral(code: string, start: number): boolean {
  let depth = 0;
  for (let at = start; at < code.length; at++) {
    if ('[{'.includes(code.charAt(at))) depth++;
    else if (']}'.includes(code.charAt(at)) && --depth === 0) return /^\s*[,;)\]}]/.test(code.slice(at + 1));
  }
  return false;
}

/** Each pattern ends at the opening bracket of a literal. */
const packedLiterals: readonly (readonly [pattern: RegExp, instead: string])[] = [
  [/\b(?:const|let) \[(?:[^[\].]|\.(?!\.))*\] = \[/g, 'declare each variable on its own'],
  [/\.\.\.[[{]/g, 'write the items without the spread'],
];

/** Packing that Biome has no rule for. */
export const plainCodeRule: Rule = (sources) =>
  sources.flatMap((source) => {
    const finding = (offset: number, instead: string) => `${place(source, lineOf(source, offset))}: ${instead}`;
    const literals = packedLiterals.flatMap(([pattern, instead]) =>
      [...source.code.matchAll(pattern)]
        .filter((match) => isPlainLiteral(source.code, match.index + match[0].length - 1))
        .map((match) => finding(match.index, instead)),
    );
    const names = [...source.code.matchAll(/\(each(?:[,:][^()]*)?\) =>|\bconst each\b/g)].map((match) =>
      finding(match.index, 'use a specific noun instead of "each"'),
    );
    return [...literals, ...names];
  });

/** A message is either in a catalog, which has one object per language, or inline as `{ en, ru }`. */
export const translationRule: Rule = (sources) =>
  sources.flatMap((source) =>
    [...source.code.matchAll(/[([]\s*en: string,\s*ru: string/g)].map(
      (match) => `${place(source, lineOf(source, match.index))}: take a LocalText, so that callers write { en, ru }`,
    ),
  );

/** The folders that may import each package. No folder may import a package that is missing here. */
const packages: Readonly<Record<string, readonly string[]>> = {
  '@electric-sql/pglite': ['servers/postgres'],
  pg: ['servers/postgres', 'servers/wire', 'modules', 'library'],
  acorn: ['modules'],
  ajv: ['output/json-trace'],
  avsc: ['servers/wire'],
  protobufjs: ['servers/wire'],
  'node-forge': ['servers/wire'],
  hysnappy: ['servers/wire'],
  lz4js: ['servers/wire'],
  zstddec: ['servers/wire'],
  yaml: ['common/yaml', 'simulator/scenario', 'verify/service-file'],
  'fastest-levenshtein': ['common/yaml', 'cli'],
  commander: ['cli'],
  chokidar: ['cli'],
  'ci-info': ['cli'],
  tinyglobby: ['cli'],
  '@inquirer/core': ['cli'],
  '@inquirer/prompts': ['cli'],
  chalk: ['cli', 'common/text'],
  'cli-table3': ['common/text'],
  'string-width': ['common/platform', 'page'],
  preact: ['page'],
  '@codemirror/autocomplete': ['page'],
  '@codemirror/commands': ['page'],
  '@codemirror/lang-yaml': ['page'],
  '@codemirror/language': ['page'],
  '@codemirror/lint': ['page'],
  '@codemirror/state': ['page'],
  '@codemirror/view': ['page'],
  '@lezer/highlight': ['page'],
  '@noble/hashes': ['page'],
  fflate: ['page'],
  esbuild: ['build', 'modules'],
};

export const packageRule: Rule = (sources) =>
  sources.flatMap((source) =>
    importsOf(source).flatMap((found) => {
      if (!isPackage(found)) return [];
      const name = packageOf(found);
      const folders = packages[name];
      if (folders?.includes(folderOf(source.path))) return [];
      return [
        folders
          ? `${place(source, found.line)}: ${name} belongs to src/${folders.join(' and src/')}; use what that folder offers`
          : `${place(source, found.line)}: ${name} has no folder; write 'node:' before a module of Node, ` +
            'or say in test/project/conventions/rules.ts which folder may use the package',
      ];
    }),
  );

/** Only the package entry may consist of re-exports. Biome's noBarrelFile would miss re-exported types. */
export const barrelRule: Rule = (sources) =>
  sources.flatMap((source) => {
    if (source.path === 'index.ts') return [];
    const passedOn = /\bexport\s+(?:type\s+)?(?:\{[^}]*\}|\*(?:\s+as\s+\w+)?)(?:\s*from\s*(['"]) *\1)?\s*;?/g;
    const imported = /\bimport\b[^'"`;()]*?\bfrom\s*(['"]) *\1\s*;?/g;
    const rest = source.code.replace(passedOn, '').replace(imported, '').trim();
    if (rest !== '' || source.code.trim() === '') return [];
    return [`src/${source.path}: it only passes on what other files export; import from those files, and remove it`];
  });

/** Biome's useFilenamingConvention would miss the names of folders. */
export const nameRule: Rule = (sources) =>
  sources
    .filter(({ path }) => !/^(?:[a-z0-9]+(?:-[a-z0-9]+)*\/)*[a-z0-9]+(?:-[a-z0-9]+)*\.(?:d\.ts|tsx?)$/.test(path))
    .map(
      ({ path }) => `src/${path}: name files and folders in kebab-case: small letters and digits, words joined by "-"`,
    );

interface RetiredWord {
  /** Matches a whole name, or a word within a name. */
  readonly pattern: RegExp;
  readonly instead: string;
  /** Left out if the word has no other meaning anywhere in `src`. */
  readonly layer?: string;
}

const retiredWords: readonly RetiredWord[] = [
  // `refusal` alone is a stored id, so it may be the key of a table.
  { pattern: /Refusal|REFUSAL|\brefusal(?!:)/g, instead: 'unsupported, rejection or permanent error' },
  { pattern: /Trial|\btrial/g, instead: 'subtest, test case or dry run' },
  { pattern: /(?<![\w.])present(?=\()/g, instead: 'assertDefined' },
  { pattern: /\bPass\b/g, instead: 'Iteration' },
  { pattern: /Excuse/g, instead: 'tolerated difference' },
  { pattern: /[aA]sAnnounced/g, instead: 'expected' },
  { pattern: /Mend(?![a-z])|\bmend(?=[A-Z])/g, instead: 'fix' },
  { pattern: /Attack|\battack/g, instead: 'grading search', layer: 'app' },
  { pattern: /\bPlace\b/g, instead: 'Sink', layer: 'verify' },
  { pattern: /Goal|\bgoal/g, instead: 'expected state', layer: 'verify' },
  { pattern: /Scene|\bscene/g, instead: 'cause context', layer: 'verify' },
  { pattern: /\b[Ff]eed\b/g, instead: 'workload', layer: 'verify' },
  { pattern: /Site|\bsite/g, instead: 'fault point', layer: 'verify' },
  { pattern: /Doubled|\bdoubled/g, instead: 'duplicated', layer: 'verify' },
];

/** Names use the standard terms. Strings are exempt, because stored ids and YAML keys keep the older words. */
export const vocabularyRule: Rule = (sources) =>
  sources.flatMap((source) =>
    retiredWords
      .filter(({ layer }) => layer === undefined || layer === layerOf(source.path))
      .flatMap(({ pattern, instead }) =>
        [...source.code.matchAll(pattern)].map(
          (match) => `${place(source, lineOf(source, match.index))}: ${match[0]}; say ${instead}`,
        ),
      ),
  );
