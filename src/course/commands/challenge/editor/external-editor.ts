// Opens the student's text editor on a file that contains only the editable parts.

import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText } from '../../../../common/base/encoding.ts';
import { quoteForPosix } from '../../../../common/text/visible.ts';
import { normalizeTypography, type PartTexts } from '../../../challenge/edited-challenge.ts';

const notePrefix = '--|';
const partHeading = (id: string) => `-- == ${id} ==`;

export function configuredEditor(): string | undefined {
  const { env, stdin } = process;
  if (!stdin.isTTY) return undefined;
  return env.VISUAL || env.EDITOR || undefined;
}

/**
 * Opens the texts in an external editor and returns the result, or null if the editor fails. The call is synchronous,
 * so that no prompt consumes the editor's keystrokes.
 */
export function editInFile(editor: string, notes: readonly string[], texts: PartTexts): PartTexts | null {
  try {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'inbox-sim-'));
    const path = join(folder.path, 'challenge.sql');
    const sections = Object.entries(texts).map(([id, text]) => `\n${partHeading(id)}\n${text.trimEnd()}\n`);
    writeFileSync(path, [...notes.map((line) => `${notePrefix} ${line}\n`), ...sections].join(''));
    const quoted = process.platform === 'win32' ? `"${path}"` : quoteForPosix(path);
    const { status } = spawnSync(`${editor} ${quoted}`, { shell: true, stdio: 'inherit', env: process.env });
    const saved = status === 0 ? decodeText(readFileSync(path)) : null;
    return typeof saved === 'string' ? splitIntoParts(saved, Object.keys(texts)) : null;
  } catch {
    return null;
  }
}

/** Lines before the first heading belong to the first part, so deleting a heading loses nothing. */
function splitIntoParts(file: string, ids: readonly string[]): PartTexts {
  const linesByPart = new Map<string, string[]>();
  let [currentId = ''] = ids;
  for (const line of normalizeTypography(file).split('\n')) {
    const heading = ids.find((id) => line.trim() === partHeading(id));
    currentId = heading ?? currentId;
    const lines = linesByPart.get(currentId) ?? [];
    const isCode = !heading && !line.startsWith(notePrefix);
    const isLeadingBlank = lines.length === 0 && line.trim() === '';
    if (isCode && !isLeadingBlank) lines.push(line);
    if (heading || lines.length > 0) linesByPart.set(currentId, lines);
  }
  return Object.fromEntries([...linesByPart].map(([id, lines]) => [id, lines.join('\n').trimEnd()]));
}
