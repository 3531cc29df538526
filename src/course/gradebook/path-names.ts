// Reads the names of students from paths. Only a results file contains a name, so other files are known by path.

import { cleanName } from '../results-file.ts';
import { nameKey } from './class-results.ts';
import { findParticipant, splitPath } from './moodle-participant.ts';

/** A folder or a file in a path. */
export interface Segment {
  /** The path up to and including this segment. */
  readonly path: string;
  /** The text that may be a student's name. It is empty if the segment has only common words. */
  readonly name: string;
  readonly key: string;
  /** The key with the common words, one of which may be a surname. */
  readonly fullKey: string;
  readonly isFolder: boolean;
  /** Whether the name is in the roster, or Moodle wrote it. */
  readonly isKnown: boolean;
  /** Whether the name is known, or has several capitalized words. */
  readonly isFullName: boolean;
}

/** The words that describe a file or a folder rather than its owner. */
const fileKinds = ['solution', 'answer', 'results', 'reports', 'report', 'feedback', 'check', 'решение', 'ответ'];

const fullNamePattern = /^\p{Lu}\p{Ll}[\p{L}'-]*(?:[ _]\p{Lu}\p{Ll}[\p{L}'-]*)+$/u;
const extension = /(?:\.(?:ya?ml|json|txt))+$/i;
/** What a browser adds to a repeated download, and Moodle to a student's folder. */
const addedSuffix = / ?\(\d+\)$|_\d+_assignsubmission_.*/;
const separators = /[^\p{L}\p{M}\p{N}]+/u;
const outerSeparators = /^[\s._-]+|[\s._-]+$/g;

/** Two names have the same key if they have the same words, in any order. */
export function wordsKey(name: string): string {
  return nameKey(name).split(separators).filter(Boolean).sort().join(' ');
}

export class PathNames {
  private readonly commonWords: RegExp;
  private readonly knownKeys: ReadonlySet<string>;
  private readonly paths = new Map<string, readonly Segment[]>();
  private readonly stems = new Map<string, Omit<Segment, 'path' | 'isFolder'>>();

  /** `ids` are those of the course and its challenges, which saved files have in their names. */
  constructor(ids: readonly string[], knownNames: readonly string[]) {
    const words = [...ids.filter((id) => /^[\w-]+$/.test(id)), ...fileKinds];
    words.sort((one, other) => other.length - one.length);
    this.commonWords = new RegExp(`(?<![\\p{L}\\p{N}])(?:${words.join('|')})(?![\\p{L}\\p{N}])`, 'giu');
    this.knownKeys = new Set(knownNames.map(wordsKey).filter(Boolean));
  }

  /** The last segment is a file, unless the path ends with a slash. */
  split(file: string): readonly Segment[] {
    return this.paths.getOrInsertComputed(file, () =>
      splitPath(file).map((part, index, parts) => {
        const isFolder = index < parts.length - 1 || file.endsWith('/');
        const stem = isFolder ? part : part.replace(extension, '');
        const names = this.stems.getOrInsertComputed(`${isFolder} ${stem}`, () => this.read(stem, isFolder));
        return { path: parts.slice(0, index + 1).join('/'), isFolder, ...names };
      }),
    );
  }

  private read(stem: string, isFolder: boolean): Omit<Segment, 'path' | 'isFolder'> {
    const fullName = cleanName(stem.replace(addedSuffix, ''));
    const fullKey = wordsKey(fullName);
    const isKnown = this.knownKeys.has(fullKey) || findParticipant(stem) !== null;
    const ownWords = cleanName(fullName.replace(this.commonWords, '').replace(outerSeparators, ''));
    const keepsAllWords = isKnown || (isFolder && ownWords !== '' && fullNamePattern.test(fullName));
    const name = keepsAllWords ? fullName : ownWords;
    const key = wordsKey(name);
    const isFullName = isKnown || this.knownKeys.has(key) || fullNamePattern.test(name);
    return { name, key, fullKey, isKnown, isFullName };
  }
}

/** Returns the challenge ids in the innermost segment that has any, except those that are part of a longer one. */
export function findNamedChallenges(segments: readonly string[], ids: readonly string[]): string[] {
  const toWords = (text: string) => `-${text.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')}-`;
  const bySegment = segments.map(toWords).map((words) => ids.filter((id) => words.includes(toWords(id))));
  const named = bySegment.findLast((found) => found.length > 0) ?? [];
  return named.filter((id) => !named.some((other) => other !== id && other.includes(id)));
}
