import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { importsOf } from '../../support/sources/imports.ts';
import { readSources, sourceOf } from '../../support/sources/source.ts';
import {
  barrelRule,
  determinismRule,
  kafkaClientRule,
  levelRule,
  nameRule,
  namesRule,
  packageRule,
  plainCodeRule,
  productRule,
  type Rule,
  scheduleKindRule,
  sqlRule,
  storedRule,
  translationRule,
  vocabularyRule,
} from './rules.ts';

const sources = readSources(fileURLToPath(new URL('../../../src', import.meta.url)));

const rules: readonly (readonly [name: string, rule: Rule])[] = [
  ['imports go to lower levels only', levelRule],
  ['each product uses only those in its row of the table', productRule],
  ["Kafka's clients only send requests", kafkaClientRule],
  ['only the roles of verify read names', namesRule],
  ["no code tests a schedule's kind", scheduleKindRule],
  ['SQL is read in one module', sqlRule],
  ['stored output has its own messages', storedRule],
  ['the core is deterministic', determinismRule],
  ['packages stay in their folders', packageRule],
  ['no file only re-exports', barrelRule],
  ['names are kebab-case', nameRule],
  ['code is not packed', plainCodeRule],
  ['inline translations have one form', translationRule],
  ['names use the standard terms', vocabularyRule],
];

/** An import as the formatter writes it, outside a comment. */
const plainImport = /^(?!\s*[*/]).*(?:(?: from|^import) '[^']+';$|\bimport\('[^']+'\))/gm;

/** Applies `rule` to made-up files, given as path and text. */
function found(rule: Rule, files: Readonly<Record<string, string>>): string[] {
  return rule(Object.entries(files).map(([path, text]) => sourceOf(path, text)));
}

describe('the sources', () => {
  it('are all read', () => {
    const paths = sources.map(({ path }) => path);
    expect(
      paths.filter((path) =>
        ['common/base/assert.ts', 'build.ts', 'page/main.tsx', 'servers/postgres/pglite/worker.ts'].includes(path),
      ),
    ).toEqual(['build.ts', 'common/base/assert.ts', 'page/main.tsx', 'servers/postgres/pglite/worker.ts']);
  });

  it('import only files that exist, which shows that the scanner reads paths correctly', () => {
    const paths = new Set(sources.map(({ path }) => path));
    const isStyle = (file: string) =>
      file.endsWith('.css') && existsSync(new URL(`../../../src/${file}`, import.meta.url));
    const files = sources.flatMap((source) => importsOf(source).flatMap(({ file }) => file ?? []));
    expect(files.filter((file) => !paths.has(file) && !isStyle(file))).toEqual([]);
  });

  it('have no import that the scanner misses and a plain search finds', () => {
    const plain = sources.map(({ text }) => [...text.matchAll(plainImport)].length);
    expect(sources.map((source) => importsOf(source).length)).toEqual(plain);
  });

  it.each(rules)('%s', (_name, rule) => {
    expect(rule(sources)).toEqual([]);
  });
});

const advice = 'move what both need to a folder that both may use, or hand it in as an argument';

describe('the level rule', () => {
  it('allows the same folder, lower levels, other products and packages', () => {
    const files = {
      'servers/kafka/a.ts': "import { b } from './b.ts'; import { c } from '../../common/model/c.ts'; import 'yaml';",
      'simulator/engine/a.ts': "import { b } from '../trace/b.ts'; import { c } from '../../servers/kafka/c.ts';",
      'simulator/report/a.ts': "import { a } from '../stored/a.ts';",
    };
    expect(found(levelRule, files)).toEqual([]);
  });

  it('rejects a higher level, the same level and a folder without one, also for types', () => {
    const files = {
      'common/base/a.ts': "import type { B } from '../model/b.ts';",
      'servers/kafka/a.ts': "\nexport { b } from '../postgres/b.ts';",
      'simulator/engine/a.ts': "const b = import('../report/b.ts');",
    };
    expect(found(levelRule, files)).toEqual([
      `src/common/base/a.ts:1: common/base (level 0) may not import src/common/model/b.ts; ${advice}`,
      `src/servers/kafka/a.ts:2: servers/kafka (level 0) may not import src/servers/postgres/b.ts; ${advice}`,
      `src/simulator/engine/a.ts:1: simulator/engine (level 3) may not import src/simulator/report/b.ts; ${advice}`,
    ]);
  });
});

describe('the product rule', () => {
  it('allows the table, and any lower product for the commands and the API', () => {
    const files = {
      'explore/a.ts': "import '../simulator/engine/a.ts'; import '../common/api/a.ts';",
      'verify/report/a.ts': "import '../../simulator/picture/a.ts';",
      'verify/commands/a.ts': "import '../../course/a.ts'; import '../../terminal/a.ts';",
      'cli/a.ts': "import '../library/a.ts'; import '../verify/commands/a.ts';",
      'index.ts': "import './verify/api/a.ts';",
    };
    expect(found(productRule, files)).toEqual([]);
  });

  it('rejects another product, a folder outside the table, and an import of a higher layer', () => {
    const files = {
      'verify/a.ts': "import type { T } from '../simulator/trace/t.ts';",
      'helpers/a.ts': "import '../servers/a.ts';",
      'explore/a.ts': "import './api/a.ts';",
      'verify/api/a.ts': "import '../../cli/a.ts';",
      'simulator/commands/a.ts': "import '../../course/commands/a.ts';",
    };
    expect(found(productRule, files)).toEqual([
      `src/verify/a.ts:1: verify may not import src/simulator/trace/t.ts; ${advice}`,
      `src/helpers/a.ts:1: helpers may not import src/servers/a.ts; ${advice}`,
      `src/explore/a.ts:1: the logic of explore may not import src/explore/api/a.ts; ${advice}`,
      `src/verify/api/a.ts:1: the api of verify may not import src/cli/a.ts; ${advice}`,
      `src/simulator/commands/a.ts:1: simulator may not import src/course/commands/a.ts; ${advice}`,
    ]);
  });
});

describe('the Kafka client rule', () => {
  it('detects imports of broker code, including type imports, and allows protocol imports', () => {
    const files = {
      'servers/kafka/consumer/a.ts': "import type { B } from '../broker/b.ts';\nimport { p } from '../protocol/p.ts';",
      'servers/kafka/client/a.ts': "import { N } from '../network.ts';",
      'servers/kafka/broker/b.ts': "import { t } from './topics.ts';",
    };
    expect(found(kafkaClientRule, files)).toEqual([
      "src/servers/kafka/consumer/a.ts:1: src/servers/kafka/broker/b.ts is the broker's side; send a request instead",
      "src/servers/kafka/client/a.ts:1: src/servers/kafka/network.ts is the broker's side; send a request instead",
    ]);
  });
});

it('the SQL rule finds a pattern for raw SQL and a count of brackets, except in the module', () => {
  const pattern = 'const isWrite = /^\\s*insert\\s/i.test(text);';
  const files = {
    'verify/a.ts': `${pattern}\nconst isTag = /^INSERT /.test(tag);`,
    'verify/b.ts': "import '../servers/postgres/sql/lexer.ts';\nif (isOperator(token, '(')) depth++;",
    'servers/postgres/sql/a.ts': pattern,
  };
  expect(found(sqlRule, files)).toEqual([
    'src/verify/a.ts:1: use a phrase or a word filter of sql/phrases.ts',
    'src/verify/b.ts:2: use the tree of sql/tree.ts',
  ]);
});

it('the rule about names finds an import from outside the roles', () => {
  const files = {
    'verify/compare/roles/a.ts': "import { n } from './names.ts';",
    'verify/compare/b.ts': "import { n } from './roles/names.ts';",
  };
  expect(found(namesRule, files)).toEqual([
    'src/verify/compare/b.ts:1: only src/verify/compare/roles reads names; ask Roles instead',
  ]);
});

describe('the stored output rule', () => {
  it('finds the reports, their words and the texts of lower levels, and allows the other direction', () => {
    const files = {
      'simulator/stored/a.ts': "import type { W } from '../messages/w.ts';\nimport { r } from '../report/r.ts';",
      'simulator/stored/b.ts': 'use(limits.report, variant.summary, storedLimits);',
      'simulator/report/r.ts': "import { a } from '../stored/a.ts'; use(limits.report);",
    };
    const instead = 'may change in any release; write what you need in src/simulator/stored';
    expect(found(storedRule, files)).toEqual([
      `src/simulator/stored/a.ts:1: src/simulator/messages/w.ts ${instead}`,
      `src/simulator/stored/a.ts:2: src/simulator/report/r.ts ${instead}`,
      `src/simulator/stored/b.ts:1: limits ${instead}`,
      `src/simulator/stored/b.ts:1: .summary ${instead}`,
    ]);
  });
});

describe('the determinism rule', () => {
  const clock = 'use the virtual clock, or the Host';
  const choices = 'draw from the choices, so that a run can be replayed';

  it.each([
    ['const a = Date.now();', `Date.now; ${clock}`],
    ['const a = new Date();', `new Date(); ${clock}`],
    ['const a = new Date;', `new Date; ${clock}`],
    ['Math.random();', `Math.random; ${choices}`],
    ['crypto.randomUUID();', `randomUUID; ${choices}`],
    ['const a = `${Math.random()}`;', `Math.random; ${choices}`],
  ])('finds %s', (text, finding) => {
    expect(found(determinismRule, { 'simulator/engine/a.ts': `\n${text}` })).toEqual([
      `src/simulator/engine/a.ts:2: ${finding}`,
    ]);
  });

  it('allows everything in src/cli and src/build.ts', () => {
    const text = 'use(Date.now(), Math.random());';
    expect(found(determinismRule, { 'cli/main.ts': text, 'build.ts': text })).toEqual([]);
  });

  it('allows a fixed instant, strings and comments', () => {
    const text = ['const a = new Date(instant).toISOString();', "const c = 'Date.now()'; // Math.random()"].join('\n');
    expect(found(determinismRule, { 'simulator/engine/a.ts': text })).toEqual([]);
  });
});

describe('the plain code rule', () => {
  it.each([
    ['const [a, b] = [x[0], { y }];', 'declare each variable on its own'],
    ['use([...[a, b], c]);', 'write the items without the spread'],
    ['use({ ...{ a, b }, c });', 'write the items without the spread'],
    ['rows.map((each) => each.id);', 'use a specific noun instead of "each"'],
    ['for (const each of rows) use(each);', 'use a specific noun instead of "each"'],
  ])('finds %s', (text, instead) => {
    expect(found(plainCodeRule, { 'course/a.ts': text })).toEqual([`src/course/a.ts:1: ${instead}`]);
  });

  it.each([
    '[a, b] = [b, a];',
    'const [first, ...rest] = [...rows, last];',
    'const [first] = [...rows].sort();',
    'const [[first] = []] = rows;',
    'use(...[a, b].map(f));',
    'const { each } = step;',
  ])('allows %s', (text) => {
    expect(found(plainCodeRule, { 'course/a.ts': text })).toEqual([]);
  });
});

it('the translation rule finds languages that are passed by position', () => {
  const files = {
    'course/a.ts': 'function f(en: string, ru: string) {}',
    'course/b.ts': 'function f({ en, ru }: LocalText) {}',
  };
  expect(found(translationRule, files)).toEqual([
    'src/course/a.ts:1: take a LocalText, so that callers write { en, ru }',
  ]);
});

describe('the package rule', () => {
  it('allows each package in its folders', () => {
    const files = {
      'servers/postgres/a.ts': "import { PGlite } from '@electric-sql/pglite';",
      'simulator/scenario/a.ts': "import 'yaml'; import 'node:path';",
      'terminal/a.ts': "import 'commander'; import 'chalk';",
      'common/text/a.ts': "import 'chalk'; import 'cli-table3';",
    };
    expect(found(packageRule, files)).toEqual([]);
  });

  it('finds a package or its subpath in another folder, and a package without a folder', () => {
    const files = {
      'simulator/engine/a.ts': "import { live } from '@electric-sql/pglite/live';",
      'simulator/report/a.ts': "import type { Document } from 'yaml';",
      'simulator/scenario/a.ts': "import 'chalk';",
      'common/base/a.ts': "import 'fs';",
    };
    expect(found(packageRule, files)).toEqual([
      'src/simulator/engine/a.ts:1: @electric-sql/pglite belongs to src/servers/postgres; use what that folder offers',
      'src/simulator/report/a.ts:1: yaml belongs to src/common/yaml and src/simulator/scenario and src/verify/service-file; use what that folder offers',
      'src/simulator/scenario/a.ts:1: chalk belongs to src/terminal and src/common/text; use what that folder offers',
      "src/common/base/a.ts:1: fs has no folder; write 'node:' before a module of Node, " +
        'or say in test/project/conventions/rules.ts which folder may use the package',
    ]);
  });
});

describe('the other rules', () => {
  it('find a file that only re-exports, unless it is the package entry', () => {
    const files = {
      'kafka/all.ts':
        "// Everything.\nexport * from './a.ts';\nexport type { B } from './b.ts';\nexport * as c from './c.ts';",
      'kafka/again.ts': "import { a } from './a.ts';\nexport { a };",
      'kafka/own.ts': "export { a } from './a.ts';\nexport const b = 1;",
      'index.ts': "export { a } from './kafka/a.ts';",
    };
    const instead = 'it only passes on what other files export; import from those files, and remove it';
    expect(found(barrelRule, files)).toEqual([`src/kafka/all.ts: ${instead}`, `src/kafka/again.ts: ${instead}`]);
  });

  it('find names that are not kebab-case', () => {
    const files = {
      'kafka/murmur2.ts': '',
      'kafka/partitionLog.ts': '',
      'Kafka/log.ts': '',
      'kafka/a_b.ts': '',
      'a/b-c.ts': '',
    };
    const instead = 'name files and folders in kebab-case: small letters and digits, words joined by "-"';
    expect(found(nameRule, files)).toEqual([
      `src/kafka/partitionLog.ts: ${instead}`,
      `src/Kafka/log.ts: ${instead}`,
      `src/kafka/a_b.ts: ${instead}`,
    ]);
  });
});

describe('the vocabulary rule', () => {
  it.each([
    ['a word within a name', 'course/a.ts', 'planTrials();', 'Trial; say subtest, test case or dry run'],
    ['a variable', 'cli/a.ts', 'throw refusal;', 'refusal; say unsupported, rejection or permanent error'],
    ['a word in its own product', 'verify/a.ts', 'let goal;', 'goal; say expected state'],
  ])('finds %s', (_name, path, text, finding) => {
    expect(found(vocabularyRule, { [path]: text })).toEqual([`src/${path}:1: ${finding}`]);
  });

  it.each([
    ['a stored id', 'verify/a.ts', "const kinds = { refusal: 'refusal-1' };"],
    ['another meaning in another product', 'course/a.ts', 'let goal;'],
    ['a longer word', 'course/a.ts', 'const isMendable = isPresent(feedback);'],
  ])('allows %s', (_name, path, text) => {
    expect(found(vocabularyRule, { [path]: text })).toEqual([]);
  });
});
