import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizeSource } from '../../src/scenario/yaml/normalize-source.js';
import { corrected } from './corrected.js';
import { corrections } from './corrections.js';

export function pathOf(file: string): string {
  return fileURLToPath(new URL(file, import.meta.url));
}

/** As a release printed it; Git may have written other line ends. */
export function original(file: string): string {
  return normalizeSource(readFileSync(pathOf(file), 'utf8'));
}

/** What a stored file holds once its corrections are made. */
export function stored(file: string): string {
  return corrected(file, original(file), corrections);
}
