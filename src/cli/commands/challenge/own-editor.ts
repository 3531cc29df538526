// The student's own editor, on a file that has only the parts to change.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { asTyped, type Texts } from '../../../app/challenge/mended.js';
import { decodeText } from '../../../common/base/encoding.js';
import { removeRecursively } from '../../../common/platform/node/remove.js';
import { shellWord } from '../../../common/text/visible.js';

const noteMark = '--|';
const headingOf = (id: string) => `-- == ${id} ==`;

export function ownEditor(): string | undefined {
  const { env, stdin } = process;
  return (stdin.isTTY && (env.VISUAL || env.EDITOR)) || undefined;
}

/** Null if the editor fails. It blocks, so that no prompt reads the editor's keys. */
export function editInFile(editor: string, notes: readonly string[], texts: Texts): Texts | null {
  let folder: string | undefined;
  try {
    folder = mkdtempSync(join(tmpdir(), 'inbox-sim-'));
    const path = join(folder, 'challenge.sql');
    const sections = Object.entries(texts).map(([id, text]) => `\n${headingOf(id)}\n${text.trimEnd()}\n`);
    writeFileSync(path, [...notes.map((line) => `${noteMark} ${line}\n`), ...sections].join(''));
    const quoted = process.platform === 'win32' ? `"${path}"` : shellWord(path);
    const { status } = spawnSync(`${editor} ${quoted}`, { shell: true, stdio: 'inherit', env: process.env });
    const saved = status === 0 ? decodeText(readFileSync(path)) : null;
    return typeof saved === 'string' ? partsOf(saved, Object.keys(texts)) : null;
  } catch {
    return null;
  } finally {
    if (folder) removeRecursively(folder);
  }
}

/** Lines above every heading belong to the first part, so a deleted heading loses nothing. */
function partsOf(file: string, ids: readonly string[]): Texts {
  const found = new Map<string, string[]>();
  let [current = ''] = ids;
  for (const line of asTyped(file).split('\n')) {
    const heading = ids.find((id) => line.trim() === headingOf(id));
    current = heading ?? current;
    const lines = found.get(current) ?? [];
    if (!heading && !line.startsWith(noteMark) && (lines.length > 0 || line.trim() !== '')) lines.push(line);
    if (heading || lines.length > 0) found.set(current, lines);
  }
  return Object.fromEntries([...found].map(([id, lines]) => [id, lines.join('\n').trimEnd()]));
}
