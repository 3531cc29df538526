import { importsOf, isPackage, packageOf } from '../../support/sources/imports.ts';
import { lineOf, type Source } from '../../support/sources/source.ts';

/** A project convention check. Each finding gives the location and says what to do instead. */
export type Rule = (sources: readonly Source[]) => string[];

/** The table of docs/development/architecture.md: what the logic of each product may import, besides `common`. */
export const usedProducts: Readonly<Record<string, readonly string[]>> = {
  common: [],
  servers: [],
  simulator: ['servers'],
  explore: ['servers', 'simulator'],
  javascript: ['servers', 'simulator', 'explore'],
  course: ['servers', 'simulator', 'explore'],
  serve: ['servers', 'simulator'],
  verify: ['servers', 'serve'],
  explain: ['servers', 'simulator', 'course', 'verify'],
  page: ['servers', 'simulator', 'explore', 'course', 'verify', 'explain'],
};

/** The report of `verify` is written in the simulator's formats: its reporters, its diagram and its JSON trace. */
const extraUses: Readonly<Record<string, readonly string[]>> = { 'verify/report': ['simulator'] };

/** Within its product, each of these folders imports only from a lower level. The other folders are above them all. */
const levels: Readonly<Record<string, number>> = {
  'common/base': 0,
  'common/model': 1,
  'common/platform': 1,
  'common/processes': 2,
  'common/text': 2,
  'common/yaml': 2,
  'servers/kafka': 0,
  'servers/postgres': 0,
  'servers/wire': 1,
  'simulator/trace': 0,
  'simulator/programs': 0,
  'simulator/invariants': 1,
  'simulator/scenario': 2,
  'simulator/engine': 3,
  'simulator/suite': 4,
  'simulator/picture': 5,
  'simulator/json-trace': 6,
  'simulator/stored': 7,
  'verify/service-file': 0,
};

function productOf(path: string): string {
  return path.split('/')[0] ?? path;
}

function folderOf(path: string): string {
  return path.split('/', 2).join('/');
}

/** A `*` in `folder` stands for any product. */
function isIn(path: string, folder: string): boolean {
  return path.startsWith(`${folder.replace('*', productOf(path))}/`);
}

const layers = ['logic', 'api', 'commands'] as const;

/** The top-level folders of `src`, from the bottom. No import points upwards. */
const folderOrder: readonly string[] = [
  'common',
  'servers',
  'terminal',
  'simulator',
  'explore',
  'javascript',
  'course',
  'serve',
  'verify',
  'explain',
  'page',
  'library',
  'cli',
  'build',
];

/** The API and the commands put products together, so they may use any lower one. */
function findLayer(path: string): (typeof layers)[number] {
  if (['cli', 'terminal', '*/commands'].some((folder) => isIn(path, folder))) return 'commands';
  const isEntryPoint = !path.includes('/') || isIn(path, 'build') || isIn(path, 'library');
  return isEntryPoint || (isIn(path, '*/api') && !isIn(path, 'common')) ? 'api' : 'logic';
}

function needsNode(path: string): boolean {
  const folders = [
    'javascript',
    'serve',
    'verify',
    'common/api',
    'common/launch',
    'common/processes',
    'servers/wire',
    'servers/local-postgres',
  ];
  return findLayer(path) !== 'logic' || folders.some((folder) => isIn(path, folder));
}

function place(source: Source, line: number): string {
  return `src/${source.path}:${line}`;
}

/** Reports each import for which `findProblem` has a text. `import type` is an import too. */
function createImportRule(findProblem: (path: string, imported: string) => string | null): Rule {
  const advice = 'move what both need to a folder that both may use, or hand it in as an argument';
  return (sources) =>
    sources.flatMap((source) =>
      importsOf(source).flatMap(({ file, line }) => {
        const problem = file === null ? null : findProblem(source.path, file);
        return problem === null ? [] : `${place(source, line)}: ${problem} may not import src/${file}; ${advice}`;
      }),
    );
}

export const levelRule = createImportRule((path, imported) => {
  const level = levels[folderOf(path)];
  if (level === undefined || productOf(imported) !== productOf(path) || folderOf(imported) === folderOf(path))
    return null;
  return (levels[folderOf(imported)] ?? Infinity) < level ? null : `${folderOf(path)} (level ${level})`;
});

export const productRule = createImportRule((path, imported) => {
  const product = productOf(path);
  const layer = findLayer(path);
  if (layers.indexOf(findLayer(imported)) > layers.indexOf(layer)) return `the ${layer} of ${product}`;
  const isEntryPoint = !folderOrder.includes(product);
  if (!isEntryPoint && folderOrder.indexOf(productOf(imported)) > folderOrder.indexOf(product)) return product;
  const allowed = ['common', product, ...(usedProducts[product] ?? []), ...(extraUses[folderOf(path)] ?? [])];
  return layer !== 'logic' || allowed.includes(productOf(imported)) ? null : product;
});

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
        !needsNode(path) &&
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
    .filter(({ path }) => isIn(path, 'simulator/stored'))
    .flatMap((source) =>
      [
        ...importsOf(source).flatMap(({ file, line }) =>
          file !== null && (isIn(file, 'simulator/report') || isIn(file, '*/messages'))
            ? [{ line, what: `src/${file}` }]
            : [],
        ),
        ...[...source.code.matchAll(changingTexts)].map((match) => ({
          line: lineOf(source, match.index),
          what: match[0],
        })),
      ].map(
        ({ line, what }) =>
          `${place(source, line)}: ${what} may change in any release; write what you need in src/simulator/stored`,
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

/** These read text that need not be SQL: a step or a path, a typed line, invalid code, or prose. */
const readersOfOtherText = [
  'cli/play',
  'common/yaml',
  'simulator/diagnosis',
  'simulator/messages',
  'simulator/programs/inline',
  'simulator/scenario/link',
  'verify/service-file/draft',
];
const sqlKeyword =
  /(?<![a-z])(?:select|insert|update|delete|create|alter|conflict|returning|where|limit|listen|begin|truncate|pg_)(?![a-z])/i;
/** Tokens are in lowercase, so only a pattern for raw SQL needs to ignore the case. */
const caseInsensitivePattern = /(?<=[=(,!\s])\/(?![/* ])(?:\\.|\[(?:\\.|[^\]\\])*\]|[^/\\\n])+\/[a-z]*i[a-z]*/g;
const bracketCount = /'[()[\]]'.*(?:\+\+|--|[+-]=|\.pop\(|\.push\()/;

/** Only `src/servers/postgres/sql` matches SQL with a regular expression, or counts its brackets. */
export const sqlRule: Rule = (sources) =>
  sources
    .filter(({ path }) => !isIn(path, 'servers/postgres/sql'))
    .flatMap((source) => {
      const readsSql = importsOf(source).some(({ file }) => file !== null && isIn(file, 'servers/postgres/sql'));
      const mayMatchText = readersOfOtherText.some((folder) => isIn(source.path, folder));
      return source.text.split('\n').flatMap((line, at) => {
        if (readsSql && bracketCount.test(line)) return `${place(source, at + 1)}: use the tree of sql/tree.ts`;
        const patterns = mayMatchText ? [] : (line.match(caseInsensitivePattern) ?? []);
        const matchesSql = patterns.some((pattern) => sqlKeyword.test(pattern.replaceAll(/\\./g, ' ')));
        return matchesSql ? `${place(source, at + 1)}: use a phrase or a word filter of sql/phrases.ts` : [];
      });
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
  pg: ['servers/postgres', 'servers/wire', 'javascript', 'servers/local-postgres', 'serve', 'library/servers'],
  acorn: ['javascript'],
  ajv: ['simulator/json-trace'],
  avsc: ['servers/wire'],
  protobufjs: ['servers/wire'],
  'node-forge': ['servers/wire'],
  hysnappy: ['servers/wire'],
  lz4js: ['servers/wire'],
  re2js: ['servers/wire'],
  yaml: ['common/yaml', 'simulator/scenario', 'verify/service-file'],
  'fastest-levenshtein': ['common/yaml', 'cli', 'terminal', '*/commands'],
  commander: ['cli', 'terminal', '*/commands'],
  chokidar: ['cli', 'terminal', '*/commands'],
  'ci-info': ['terminal'],
  tinyglobby: ['cli', 'terminal', '*/commands', 'build'],
  '@inquirer/core': ['cli', 'terminal', '*/commands'],
  '@inquirer/prompts': ['cli', 'terminal', '*/commands'],
  chalk: ['terminal', 'common/text'],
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
  esbuild: ['build', 'javascript'],
};

export const packageRule: Rule = (sources) =>
  sources.flatMap((source) =>
    importsOf(source).flatMap((found) => {
      if (!isPackage(found)) return [];
      const name = packageOf(found);
      const folders = packages[name];
      if (folders?.some((folder) => isIn(source.path, folder))) return [];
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
    .filter(
      ({ path }) => !/^(?:[a-z0-9]+(?:-[a-z0-9]+)*\/)*[a-z0-9]+(?:-[a-z0-9]+)*\.(?:(?:d|en|ru)\.ts|tsx?)$/.test(path),
    )
    .map(
      ({ path }) => `src/${path}: name files and folders in kebab-case: small letters and digits, words joined by "-"`,
    );

interface RetiredWord {
  /** Matches a whole name, or a word within a name. */
  readonly pattern: RegExp;
  readonly instead: string;
  /** Left out if the word has no other meaning anywhere in `src`. */
  readonly folder?: string;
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
  { pattern: /Attack|\battack/g, instead: 'grading search', folder: 'course/challenge' },
  { pattern: /\bPlace\b/g, instead: 'Sink', folder: 'verify' },
  { pattern: /Goal|\bgoal/g, instead: 'expected state', folder: 'verify' },
  { pattern: /Scene|\bscene/g, instead: 'cause context', folder: 'verify/causes' },
  { pattern: /\b[Ff]eed\b/g, instead: 'workload', folder: 'verify' },
  { pattern: /Site|\bsite/g, instead: 'fault point', folder: 'verify' },
  { pattern: /Doubled|\bdoubled/g, instead: 'duplicated', folder: 'verify' },
];

/** Names use the standard terms. Strings are exempt, because stored ids and YAML keys keep the older words. */
export const vocabularyRule: Rule = (sources) =>
  sources.flatMap((source) =>
    retiredWords
      .filter(({ folder }) => folder === undefined || isIn(source.path, folder))
      .flatMap(({ pattern, instead }) =>
        [...source.code.matchAll(pattern)].map(
          (match) => `${place(source, lineOf(source, match.index))}: ${match[0]}; say ${instead}`,
        ),
      ),
  );
