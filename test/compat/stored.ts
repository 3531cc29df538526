import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizeSource } from '../../src/common/yaml/normalize-source.ts';
import { corrected } from './corrected.ts';
import { corrections } from './corrections.ts';

export function pathOf(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

/** The file as the release printed it. Git may have changed its line endings. */
export function original(file: string): string {
  return normalizeSource(readFileSync(pathOf(file), 'utf8'));
}

/** The stored file with its corrections applied. */
export function stored(file: string): string {
  return corrected(file, original(file), corrections);
}
