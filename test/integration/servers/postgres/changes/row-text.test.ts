import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { parseRowText } from '../../../../../src/servers/postgres/changes/row-text.ts';

describe('parseRowText', () => {
  it.each([
    ['(a)', ['a']],
    ['(a,b,c)', ['a', 'b', 'c']],
    ['(1,t,2026-10-03)', ['1', 't', '2026-10-03']],
    ['()', [null]],
    ['(,)', [null, null]],
    ['(a,)', ['a', null]],
    ['(,a)', [null, 'a']],
    ['(a,,b)', ['a', null, 'b']],
    ['("")', ['']],
    ['("",,"")', ['', null, '']],
    ['(null,NULL)', ['null', 'NULL']],
    ['("a b")', ['a b']],
    ['(" ")', [' ']],
    ['("a,b",c)', ['a,b', 'c']],
    ['("(a)","()")', ['(a)', '()']],
    ['("a ""b"" c")', ['a "b" c']],
    ['("""")', ['"']],
    ['("""""")', ['""']],
    ['("""",a)', ['"', 'a']],
    ['("\\\\")', ['\\']],
    ['("\\\\\\\\n","\\\\""")', ['\\\\n', '\\"']],
    ['("a\\"b")', ['a"b']],
    ['("one\ntwo\r\n\tthree")', ['one\ntwo\r\n\tthree']],
    ["(it's)", ["it's"]],
    ['("{1,2}")', ['{1,2}']],
    ['("{""a b"",NULL,""c\\\\""d""}")', ['{"a b",NULL,"c\\"d"}']],
    ['("{""k"": ""v""}")', ['{"k": "v"}']],
    ['(закрыта,"ё 🎫",👩‍👩‍👧)', ['закрыта', 'ё 🎫', '👩‍👩‍👧']],
    ['("\\\\x00ff")', ['\\x00ff']],
  ])('reads %s', (text, values) => {
    expect(parseRowText(text)).toEqual(values);
  });

  it('reads a partly quoted field, as PostgreSQL does', () => {
    expect(parseRowText('(a"b,c"d)')).toEqual(['ab,cd']);
  });

  it('reads many long values', () => {
    const values = Array.from({ length: 200 }, (_, index) => `${index},"`.repeat(500));
    const text = `(${values.map((value) => `"${value.replaceAll('"', '""')}"`).join(',')})`;
    expect(parseRowText(text)).toEqual(values);
  });

  it.each(['', 'a', '(a', 'a)', '{a}'])('rejects %j', (text) => {
    expect(() => parseRowText(text)).toThrow(`not a row: ${text}`);
  });

  // In a new process, because an endless loop cannot be stopped from inside.
  it('rejects an open quote, and text after the row', () => {
    const texts = ['("a)', '("a\\)', '(a)b)', '(a),(b)'];
    const module = JSON.stringify(new URL('../../../../../src/servers/postgres/changes/row-text.ts', import.meta.url));
    const script = `
      const { parseRowText } = await import(${module});
      for (const text of ${JSON.stringify(texts)}) {
        try { console.log(parseRowText(text)); } catch (error) { console.log(error.message); }
      }`;
    const { stdout } = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
      encoding: 'utf8',
      timeout: 3000,
    });
    expect(stdout).toEqual(texts.map((text) => `not a row: ${text}\n`).join(''));
  });
});
