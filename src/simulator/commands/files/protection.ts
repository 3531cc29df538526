// Overwrite protection for user-specified output files: earlier output may be replaced, but the user's own work may
// not.

import { accessSync, closeSync, constants, openSync, readSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { detectEncoding } from '../../../common/base/encoding.ts';
import { limits } from '../../../common/base/limits.ts';
import { normalizeSource } from '../../../common/yaml/normalize-source.ts';
import { isUneditedSave } from '../../../terminal/files/saved-mark.ts';
import { storedWords } from '../../stored/words/en.ts';
import { scenarioIdIn } from './scenario-id.ts';

export const snapshotFolder = '__snapshots__';

/** Why a file needs `--force`. */
export type Protection = 'read-only' | 'unreadable' | 'snapshot' | 'scenario' | 'sql' | 'project' | 'results';

/** How our own output starts. */
const outputStartPatterns = [
  // A text report, which starts with the scenario id
  /[a-z0-9-]+(?: · |\n.*──|\n\n1 {2})/,
  // A test result
  /[✓✗○] /,
  // The JUnit, TAP and GitHub reporters
  /<\?xml .*\s*<testsuites/,
  /TAP version /,
  /::(?:error|warning)/,
  // A JSON document
  /[[{\s]*"format": "inbox-sim\//,
];
const outputStart = new RegExp(`^(?:${outputStartPatterns.map(({ source }) => source).join('|')})`);

/** Also matches a results file that is damaged, or of a newer version. */
const resultsFormat = /^\s*\{[^\0]*"format":\s*"inbox-sim\/results"/;

/** Matches source code and build files. Our output does not normally have such names. */
const projectFile = new RegExp(
  [
    /\.(?:ya?ml|[cm]?[jt]sx?|go|py|java|kts?|scala|cs|csproj|rs|rb|php|exs?|sh|ps1|toml|gradle|lock|prisma)$/,
    /^(?:package|package-lock|composer|[jt]sconfig(?:\..+)?)\.json$/,
    /^(?:go\.(?:mod|sum|work)|pom\.xml|requirements\.txt|Makefile|Dockerfile|Gemfile|\.env(?:\..+)?|\.gitignore)$/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'i',
);

/**
 * Returns why the file is protected, or null. `names` are its absolute paths: as the user wrote it, and after each
 * symlink.
 */
export function detectProtection(names: readonly string[], file: string): Protection | null {
  // Even a new file there would be mistaken for a snapshot.
  if (names.some((name) => basename(dirname(name)) === snapshotFolder && /\.(?:txt|snap)$/i.test(name)))
    return 'snapshot';
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats) return null;
  if (isReadOnly(file)) return 'read-only';
  if (stats.size === 0) return null;
  const text = readFileStart(file, stats.size);
  if (text === null) return 'unreadable';
  if (hasSnapshotText(basename(file), text)) return 'snapshot';
  if (resultsFormat.test(text)) return 'results';
  if (outputStart.test(text) || isUneditedSave(text)) return null;
  if (isScenario(text)) return 'scenario';
  if (names.some((name) => /\.(?:p?sql|pgsql|ddl)$/i.test(name))) return 'sql';
  return names.some((name) => projectFile.test(basename(name))) ? 'project' : null;
}

/** We must check this ourselves: a rename needs write permission only on the folder, and root needs none. */
export function isReadOnly(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (!stats) return false;
  try {
    accessSync(file, constants.W_OK);
    const writeBits = 0o222;
    return (stats.mode & writeBits) === 0;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === (process.platform === 'win32' ? 'EPERM' : 'EACCES');
  }
}

/** Reads up to the maximum scenario size. Returns null if the file cannot be read. */
function readFileStart(file: string, size: number): string | null {
  const bytes = Buffer.alloc(Math.min(size, limits.scenarioBytes));
  try {
    const descriptor = openSync(file, 'r');
    try {
      readSync(descriptor, bytes);
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return null;
  }
  // The bytes may end within a character.
  return normalizeSource(new TextDecoder(detectEncoding(bytes)).decode(bytes));
}

/** Recognizes a snapshot by content, in any folder. A `run` report starts the same way but ends differently. */
export function hasSnapshotText(name: string, text: string): boolean {
  const [firstWord] = text.split(/\s/, 1);
  const [id] = name.split('.');
  const verdictLine = `\n${storedWords.run['as-expected']}\n`;
  return name.endsWith('.txt') && firstWord === id && text.endsWith(verdictLine);
}

/** Recognizes a scenario by content, because it may have any file name. */
function isScenario(text: string): boolean {
  const hasScenarioKey = /\b(?:steps|branches|include)["']?\s*:/.test(text);
  const isMarkup = text.startsWith('<');
  return hasScenarioKey && !isMarkup && scenarioIdIn(text) !== null;
}
