import { describe, expect, it } from 'vitest';
import { importsOf } from '../../support/sources/imports.ts';
import { sourceOf } from '../../support/sources/source.ts';

describe('the scanner', () => {
  it('finds every form of import with its line and its file', () => {
    const text = [
      "import { a } from './a.ts';",
      "import type { B } from '../model/b.ts';",
      'import {',
      '  c,',
      "} from 'yaml';",
      "export { d } from './d.ts';",
      "export type * from './e.ts';",
      "export * as f from './f.ts';",
      "import './g.ts';",
      "const h = await import('./h.ts');",
      "type I = import('./i.ts').I;",
      'import j from "./j.ts";',
      'const k = import(/* lazily */',
      "  './k.ts');",
    ].join('\n');
    expect(importsOf(sourceOf('kafka/x.ts', text))).toEqual([
      { specifier: './a.ts', file: 'kafka/a.ts', line: 1 },
      { specifier: '../model/b.ts', file: 'model/b.ts', line: 2 },
      { specifier: 'yaml', file: null, line: 5 },
      { specifier: './d.ts', file: 'kafka/d.ts', line: 6 },
      { specifier: './e.ts', file: 'kafka/e.ts', line: 7 },
      { specifier: './f.ts', file: 'kafka/f.ts', line: 8 },
      { specifier: './g.ts', file: 'kafka/g.ts', line: 9 },
      { specifier: './h.ts', file: 'kafka/h.ts', line: 10 },
      { specifier: './i.ts', file: 'kafka/i.ts', line: 11 },
      { specifier: './j.ts', file: 'kafka/j.ts', line: 12 },
      { specifier: './k.ts', file: 'kafka/k.ts', line: 14 },
    ]);
  });

  it('ignores the word import in comments, strings, templates and longer words', () => {
    const text = [
      "// import { a } from './a.ts';",
      "/* import './b.ts'; */",
      'const c = "import \'./c.ts\'";',
      "const d = `import './d.ts'`;",
      'const e = import.meta.url;',
      "export const from = 'x';",
      "export const f = Array.from('./f.ts');",
    ].join('\n');
    expect(importsOf(sourceOf('kafka/x.ts', text))).toEqual([]);
  });

  it('keeps the code between JSX tags', () => {
    const text = '<p><b>{a}</b>{Date.now()}<i c={d} /></p>';
    expect(sourceOf('page/x.tsx', text).code).toBe(text);
  });

  it('blanks comments, strings and regular expressions and keeps code, also inside templates', () => {
    const text = [
      "a('it\\'s // no comment'); // it's one",
      'b(`x ${c(`y ${d}`)} /* no comment */ ${e({ f: "}" })}`);',
      'g = /["\'`/*]\\//.test(h) / i / j;',
      'k = `\\${l} $m`;',
      '/* one',
      '"two" */ n();',
    ].join('\n');
    expect(
      sourceOf('x.ts', text)
        .code.split('\n')
        .map((line) => line.trimEnd()),
    ).toEqual([
      "a('                   ');",
      'b(`  ${c(`  ${d}`)}                  ${e({ f: " " })}`);',
      `g = ${' '.repeat('/["\'`/*]\\//'.length)}.test(h) / i / j;`,
      'k = `        `;',
      '',
      '         n();',
    ]);
  });
});
