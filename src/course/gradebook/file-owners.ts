// Finds out whose work a graded file is. Only a results file contains a name, so the other files are known by path.

import { cleanName } from '../results-file.ts';
import { nameKey, type StudentResult } from './class-results.ts';
import { findCommonKeys, findGroupFolders, isFullName, type Segment } from './folder-layout.ts';
import { findParticipant, splitPath } from './moodle-participant.ts';

type Student = Pick<StudentResult, 'name' | 'files'>;

export type FileOwner =
  /** A student who has a results file. */
  | { readonly kind: 'student'; readonly name: string }
  /** A name from the path that matches no results file. */
  | { readonly kind: 'path'; readonly name: string }
  | { readonly kind: 'ambiguous'; readonly names: readonly string[] }
  | { readonly kind: 'nameless' };

/** What the other paths of a class show. */
interface Layout {
  /** The paths of the students' folders in other assignments. */
  readonly studentFolders: ReadonlySet<string>;
  /** The names that many students use, such as a prescribed file name. */
  readonly commonKeys: ReadonlySet<string>;
}

/** A student's name is in one of the last segments of a path: the student's folder, a subfolder, or the file. */
const maxDepthOfName = 3;

/** The words that describe a file rather than its owner. */
const fileKinds = ['solution', 'answer', 'results', 'report', 'check', 'решение', 'ответ'];

const extension = /(?:\.(?:ya?ml|json|txt))+$/i;
/** What a browser adds to a repeated download, and Moodle to a student's folder. */
const addedSuffix = / ?\(\d+\)$|_\d+_assignsubmission_.*/;
const separators = /[^\p{L}\p{M}\p{N}]+/u;
/** What an absolute path, or one that leaves the working directory, starts with. */
const pathRoot = /^(?:[a-z]:)?[./\\]*[/\\]/i;
const outerSeparators = /^[\s._-]+|[\s._-]+$/g;

/** Two names have the same key if they have the same words, in any order. */
export function wordsKey(name: string): string {
  return nameKey(name).split(separators).filter(Boolean).sort().join(' ');
}

export class FileOwners {
  private readonly commonWords: RegExp;
  private readonly byName = new Map<string, Set<string>>();
  /** The students by the names of their results files, and of the folders that hold nobody else's results. */
  private readonly byAlias = new Map<string, Set<string>>();
  private readonly groupFolders = new Set<string>();
  /** The paths of the folders that hold one student's results files. */
  private readonly personalFolders = new Set<string>();

  /** `ids` are those of the course and its challenges, which saved files have in their names. */
  constructor(students: readonly Student[], ids: readonly string[]) {
    const words = [...ids.filter((id) => /^[\w-]+$/.test(id)), ...fileKinds];
    words.sort((one, other) => other.length - one.length);
    this.commonWords = new RegExp(`(?<![\\p{L}\\p{N}])(?:${words.join('|')})(?![\\p{L}\\p{N}])`, 'giu');
    const files = students.flatMap(({ name, files }) => files.map((file) => ({ name, file })));
    const paths = this.distinctSegments(
      files.map(({ file }) => file),
      students.length === 1,
    );
    const byFolder = new Map<string, Set<string>>();
    for (const [index, { name }] of files.entries()) {
      addTo(this.byName, wordsKey(name), name);
      for (const { key } of paths[index] ?? []) addTo(this.byAlias, key, name);
      for (const { key } of paths[index]?.slice(0, -1) ?? []) addTo(byFolder, key, name);
    }
    for (const [key, names] of byFolder) if (names.size > 1) this.groupFolders.add(key);
    for (const { path, key } of paths.flatMap((segments) => segments.slice(0, -1))) {
      const isPersonal =
        this.byName.has(key) || findParticipant(path) !== null || (students.length > 1 && !this.groupFolders.has(key));
      if (isPersonal) this.personalFolders.add(path);
    }
  }

  /** Whether the file is in a student's own folder, so that the student probably submitted it. */
  isSubmitted(file: string): boolean {
    return this.split(file).some(({ path }) => this.personalFolders.has(path));
  }

  /** Returns the owner of each file of each assignment. A class's folders also show whose a single file is. */
  identifyAll(assignments: readonly (readonly string[])[]): FileOwner[][] {
    const studentFolders = new Set<string>();
    for (const files of assignments) {
      const names = this.identify(files).map((owner) => ('name' in owner ? wordsKey(owner.name) : ''));
      if (new Set(names).size < 2) continue;
      for (const [index, file] of files.entries())
        for (const { path, key } of this.split(file)) if (key !== '' && key === names[index]) studentFolders.add(path);
    }
    return assignments.map((files) => this.identify(files, studentFolders));
  }

  /** Returns the owner of each file. The files must be one assignment's, because their paths are compared. */
  identify(files: readonly string[], studentFolders: ReadonlySet<string> = new Set()): FileOwner[] {
    const commonKeys = findCommonKeys(files.map((file) => this.split(file)));
    const ownerByFile = new Map<string, FileOwner | undefined>();
    // Paths with different roots may spell the same folder in different ways.
    const findRoot = (file: string) => pathRoot.exec(file.replace(/^\.[/\\]/, ''))?.[0];
    for (const tree of Map.groupBy(new Set(files), findRoot).values()) {
      const owners = this.identifyInTree(tree, { studentFolders, commonKeys });
      for (const [index, file] of tree.entries()) ownerByFile.set(file, owners[index]);
    }
    return files.map((file) => ownerByFile.get(file) ?? { kind: 'nameless' });
  }

  private identifyInTree(files: readonly string[], layout: Layout): FileOwner[] {
    const paths = this.distinctSegments(files, false, layout);
    const isStudent = ({ path, key }: Segment) =>
      this.personalFolders.has(path) || layout.studentFolders.has(path) || this.byName.has(key);
    const studentPaths = new Set(paths.flat().flatMap((segment) => (isStudent(segment) ? segment.path : [])));
    // The other files in a folder above a student's full name may be anyone's.
    const hasOneFolder = new Set(paths.map(([first]) => first?.path)).size === 1;
    const groupPaths = new Set(hasOneFolder ? [] : findGroupFolders(paths).filter((path) => !studentPaths.has(path)));
    for (const segments of paths) {
      const ownIndex = segments.findIndex(({ key }) => this.byName.has(key));
      for (const { path } of segments.slice(0, Math.max(0, ownIndex))) groupPaths.add(path);
    }
    const isPersonal = ({ path, key }: Segment) => !groupPaths.has(path) && !this.groupFolders.has(key);
    return paths.map((segments, index) => {
      const participant = findParticipant(files[index] ?? '');
      if (participant) return this.identifyParticipant(participant.name);
      const personal = segments.filter(isPersonal);
      const named = segments.flatMap(({ key }) => this.byName.get(key) ?? []);
      // A file with one student's name in another student's folder belongs to neither.
      const aliases =
        named.length > 0 ? segments.slice(0, -1).filter(({ key }) => !this.groupFolders.has(key)) : personal;
      const names = narrowDown([...named, ...aliases.flatMap(({ key }) => this.byAlias.get(key) ?? [])]);
      const [name, otherName] = names;
      if (otherName !== undefined) return { kind: 'ambiguous', names };
      if (name !== undefined) return { kind: 'student', name };
      return personal[0] ? { kind: 'path', name: personal[0].name } : { kind: 'nameless' };
    });
  }

  /** Moodle knows who uploaded a file, so the rest of its path does not matter. */
  private identifyParticipant(folderName: string): FileOwner {
    const key = wordsKey(folderName);
    const names = narrowDown([this.byName, this.byAlias].flatMap((students) => students.get(key) ?? []));
    const [name] = names;
    if (names.length > 1) return { kind: 'ambiguous', names };
    return name === undefined ? { kind: 'path', name: folderName } : { kind: 'student', name };
  }

  /**
   * Returns the segments of each path that may name a student: those below the folder that all paths share, and that
   * folder too if all the files are one student's.
   */
  private distinctSegments(files: readonly string[], hasOneOwner: boolean, layout?: Layout): Segment[][] {
    const paths = files.map((file) => this.split(file));
    const [firstPath = []] = paths;
    const isShared = ({ path }: Segment, depth: number) =>
      paths.every((segments) => segments[depth]?.path === path && depth < segments.length - 1);
    const sharedDepth = firstPath.filter(isShared).length;
    const below = (depth: number) => paths.map((segments) => segments.slice(depth).filter(({ key }) => key !== ''));
    const sharedFolders = firstPath.slice(0, sharedDepth);
    const personalDepth = sharedFolders.findLastIndex(
      ({ path }) => this.personalFolders.has(path) || layout?.studentFolders.has(path),
    );
    if (personalDepth >= 0) return below(personalDepth);
    if (layout && paths.length === 1) return below(this.findOwnDepth(firstPath, layout));
    const folder = sharedFolders.at(-1);
    const isOneStudent = hasOneOwner || below(sharedDepth).flat().length === 0 || this.byName.has(folder?.key ?? '');
    return below(folder && isOneStudent ? sharedDepth - 1 : sharedDepth);
  }

  /** The position of the student's name in a path that no other path can be compared with. */
  private findOwnDepth(path: readonly Segment[], { commonKeys }: Layout): number {
    const start = Math.max(0, path.length - maxDepthOfName);
    const findLast = (matches: (segment: Segment) => boolean) =>
      path.findLastIndex((segment, depth) => depth >= start && matches(segment));
    const depths = [
      // A file with one student's name in another student's folder belongs to neither.
      path.findIndex(({ key }, depth) => depth >= start && this.byName.has(key)),
      findLast(isFullName),
      findLast(({ key }) => key !== '' && !commonKeys.has(key)),
    ];
    return depths.find((depth) => depth >= 0) ?? path.length;
  }

  private split(file: string): Segment[] {
    const parts = splitPath(file);
    return parts.map((part, index) => {
      const stem = index === parts.length - 1 ? part.replace(extension, '') : part;
      const fullName = stem.replace(addedSuffix, '');
      const isKnown = this.byName.has(wordsKey(fullName));
      const name = cleanName(isKnown ? fullName : fullName.replace(this.commonWords, '').replace(outerSeparators, ''));
      return {
        path: parts.slice(0, index + 1).join('/'),
        name,
        key: wordsKey(name),
        isFolder: index < parts.length - 1,
      };
    });
  }
}

function addTo(namesByKey: Map<string, Set<string>>, key: string, name: string): void {
  if (key !== '') namesByKey.set(key, (namesByKey.get(key) ?? new Set<string>()).add(name));
}

/** Returns the students who fit every matching segment, or all of them if the segments contradict each other. */
function narrowDown(matches: readonly ReadonlySet<string>[]): string[] {
  const allNames = [...new Set(matches.flatMap((names) => [...names]))];
  const commonNames = allNames.filter((name) => matches.every((names) => names.has(name)));
  return commonNames.length > 0 ? commonNames : allNames;
}
