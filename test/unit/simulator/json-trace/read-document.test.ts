import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { limits } from '../../../../src/common/base/limits.ts';
import { readTraceDocument } from '../../../../src/simulator/json-trace/read-document.ts';
import { cli } from '../../../support/cli.ts';

const text = readFileSync('test/compat/v0.1.0/traces/lesson-duplicate-900.no-rollback.ru.json', 'utf8');
const document = JSON.parse(text);
const windows = `\uFEFF${JSON.stringify(document, null, 2).replaceAll('\n', '\r\n')}`;
const edited = (keys: object) => JSON.stringify({ ...document, ...keys });

describe('readTraceDocument', () => {
  it.each([
    ['a string with BOM and CRLF', windows],
    ['UTF-8 with BOM and CRLF', Buffer.from(windows)],
    ["PowerShell's UTF-16", Buffer.from(windows, 'utf16le')],
    ['big-endian UTF-16', Buffer.from(windows, 'utf16le').swap16()],
  ])('reads %s', (_, content) => {
    expect(readTraceDocument(content)).toEqual({ document });
  });

  it('refuses UTF-16 without a BOM', () => {
    expect(readTraceDocument(Buffer.from(text, 'utf16le'))).toEqual(readTraceDocument(Buffer.from([0xe9])));
  });

  it('reads a trace of this release', async () => {
    const { out } = await cli(['run', 'commit-lost-in-network', '--format', 'json']);
    expect(readTraceDocument(out)).toEqual({ document: JSON.parse(out) });
  });

  it('accepts keys that a later release adds', () => {
    expect(readTraceDocument(edited({ later: [1] }))).toEqual({ document: { ...document, later: [1] } });
  });

  it.each(
    [
      ['is empty', 'пуст', '\r\n'],
      ['not UTF-8 text', 'UTF-8', Buffer.from([0x7b, 0xcf, 0xf0])],
      ['not JSON', 'не JSON', 'title: A scenario'],
      ['truncated', 'обрывается', text.slice(0, 500)],
      ['not a trace', 'не трейс', 'null'],
      ['not a trace', 'не трейс', '{"name": "a package"}'],
      ['version 2', 'версии 2', edited({ version: 2, steps: null })],
      ['"final" is missing', 'нет ключа "final"', edited({ final: undefined })],
      ['"steps" has an invalid', 'значение в "steps"', edited({ steps: {} })],
      ['"steps[0].operations[0].client" has', 'повреждён', edited({}).replace('"client":"ok"', '"client":"fine"')],
      ['larger than 64 MB', 'больше 64 МБ', new Uint8Array(limits.traceBytes + 1)],
    ].map(([en, ru, content]) => [String(en), String(ru), () => content ?? ''] as const),
  )('rejects an invalid file: %s', (en, ru, content) => {
    expect(readTraceDocument(content())).toEqual({
      problem: { en: expect.stringContaining(en), ru: expect.stringContaining(ru) },
    });
  });
});
