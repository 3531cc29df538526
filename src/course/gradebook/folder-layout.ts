// Finds the student's name in the paths of an assignment's files, by the shape of their folder tree.

import { findParticipant } from './moodle-participant.ts';
import type { PathNames, Segment } from './path-names.ts';

type Path = readonly Segment[];

/** What the other paths of a class show. */
interface Layout {
  /** The paths of the students' folders in other assignments. */
  readonly studentFolders: ReadonlySet<string>;
  /** The names that many students use, such as a prescribed file name. */
  readonly commonKeys: ReadonlySet<string>;
}

/** A student's name is in one of the last segments of a path: the student's folder, a subfolder, or the file. */
export const maxDepthOfName = 3;

/** What an absolute path, or one that leaves the working directory, starts with. */
const pathRoot = /^(?:[a-z]:)?[./\\]*[/\\]/i;

/** A student may submit this many files with names of their own. */
const maxOwnFiles = 3;

/** A name that is in this many folders is prescribed, as `homework.yaml` is. Two may be a student's resubmission. */
const minFoldersOfCommonName = 3;

/**
 * Returns the segment with the student's name, for each file that has one. A class's folders also show whose a single
 * file is.
 */
export function findOwnSegments(assignments: readonly (readonly string[])[], names: PathNames): Map<string, Segment> {
  const studentFolders = new Set<string>();
  for (const files of assignments) {
    const segments = findInAssignment(files, names, new Set()).map(([, segment]) => segment);
    if (new Set(segments.map(({ key }) => key)).size < 2) continue;
    for (const { path, isFolder } of segments) if (isFolder) studentFolders.add(path);
  }
  return new Map(assignments.flatMap((files) => findInAssignment(files, names, studentFolders)));
}

function findInAssignment(files: readonly string[], names: PathNames, studentFolders: ReadonlySet<string>) {
  const entries = [...new Set(files)].map((file) => ({ file, path: names.split(file) }));
  const layout = { studentFolders, commonKeys: findCommonKeys(entries.map(({ path }) => path)) };
  // Paths with different roots may spell the same folder in different ways.
  const trees = Map.groupBy(entries, ({ file }) => pathRoot.exec(file.replace(/^\.[/\\]/, ''))?.[0]);
  return [...trees.values()].flatMap((tree) => {
    const paths = dropSharedFolders(
      tree.map(({ path }) => path),
      layout,
    );
    const hasOneFolder = new Set(paths.map(([first]) => first?.path)).size === 1;
    const groupPaths = new Set(hasOneFolder ? [] : findGroupFolders(paths)).difference(studentFolders);
    const namedFolders = paths.map((path) => path.find((segment) => segment.isFolder && segment.isFullName));
    const usesNamedFolders = namedFolders.filter(Boolean).length > paths.length / 2;
    const findOwn = (index: number) =>
      (usesNamedFolders ? namedFolders[index] : undefined) ??
      paths[index]?.find((segment) => !groupPaths.has(segment.path));
    return tree.flatMap(({ file, path }, index): [string, Segment][] => {
      // Moodle knows who uploaded a file, so the rest of its path does not matter.
      const own = findParticipant(file) ? path.find((segment) => findParticipant(segment.path)) : findOwn(index);
      return own ? [[file, own]] : [];
    });
  });
}

/**
 * Returns the segments of each path that may name a student: those below the folder that all paths share, and that
 * folder too if all the files are one student's.
 */
function dropSharedFolders(paths: readonly Path[], layout: Layout): Path[] {
  const [firstPath = []] = paths;
  const isShared = ({ path }: Segment, depth: number) =>
    paths.every((segments) => segments[depth]?.path === path && depth < segments.length - 1);
  const sharedFolders = firstPath.filter(isShared);
  const sharedDepth = sharedFolders.length;
  const below = (depth: number) => paths.map((segments) => segments.slice(depth).filter(({ key }) => key !== ''));
  const personalDepth = sharedFolders.findLastIndex(({ path }) => layout.studentFolders.has(path));
  if (personalDepth >= 0) return below(personalDepth);
  if (paths.length === 1) return below(findOwnDepth(firstPath, layout));
  const isOneStudent = below(sharedDepth).flat().length === 0 || sharedFolders.at(-1)?.isKnown;
  return below(sharedDepth > 0 && isOneStudent ? sharedDepth - 1 : sharedDepth);
}

/** The position of the student's name in a path that no other path can be compared with. */
function findOwnDepth(path: Path, { commonKeys }: Layout): number {
  const start = Math.max(0, path.length - maxDepthOfName);
  const findLast = (matches: (segment: Segment) => boolean) =>
    path.findLastIndex((segment, depth) => depth >= start && matches(segment));
  const depths = [
    path.findIndex(({ isKnown }, depth) => depth >= start && isKnown),
    findLast(isFullName),
    findLast(({ key }) => key !== '' && !commonKeys.has(key)),
  ];
  return depths.find((depth) => depth >= 0) ?? path.length;
}

function isFullName(segment: Segment): boolean {
  return segment.isFullName;
}

/** Returns the paths of the folders that hold the work of several students, or stand beside such a folder. */
function findGroupFolders(paths: readonly Path[]): string[] {
  const commonKeys = findCommonKeys(paths);
  const distinctive = paths.map((path) =>
    path.filter((segment) => isFullName(segment) || !commonKeys.has(segment.key)),
  );
  return [...findFoldersAboveNames(paths), ...findCrowdedFolders(distinctive)];
}

function findCommonKeys(paths: readonly Path[]): Set<string> {
  const segmentsByKey = Map.groupBy(paths.flat(), ({ key }) => key);
  const isCommon = (segments: Path) => new Set(segments.map(({ path }) => path)).size >= minFoldersOfCommonName;
  return new Set([...segmentsByKey].flatMap(([key, segments]) => (isCommon(segments) ? key : [])));
}

/** Returns the folders that have no full name of their own, but one below them, and another student's name. */
function findFoldersAboveNames(paths: readonly Path[]): string[] {
  const isAmongFiles = paths.some(([first]) => first && !first.isFolder);
  const pairs = paths.flatMap((path) => {
    // Where students have files instead of folders, any file is another student's.
    const own = path.find(isFullName) ?? (isAmongFiles ? path.at(-1) : undefined);
    return own ? path.slice(0, path.indexOf(own)).map((folder) => ({ folder: folder.path, own })) : [];
  });
  return [...Map.groupBy(pairs, ({ folder }) => folder)].flatMap(([folder, below]) => {
    const names = below.map(({ own }) => own);
    return names.some(isFullName) && countKeys(names) > 1 ? folder : [];
  });
}

/**
 * A class has more students than a student has files, and more students in a group than it has groups. So the folders
 * of one level are groups if one of them has more distinct entries than the level has folders. `studentDepth` is the
 * number of segments from a student's name to the end of a path.
 */
function findCrowdedFolders(paths: readonly Path[], studentDepth = 1): string[] {
  const entries = [...Map.groupBy(paths, ([first]) => first?.path ?? '')].flatMap(([path, members]) => {
    const head = members[0]?.[0];
    const below = members.map((member) => member.slice(1)).filter((rest) => rest.length > 0);
    return head ? { path, head, below, children: below.flatMap(([child]) => child ?? []) } : [];
  });
  const folders = entries.filter(({ head, below }) => below.length > 0 && !isFullName(head));
  const isCrowded = ({ children }: (typeof entries)[number]) =>
    countKeys(children) > Math.max(entries.length, maxOwnFiles) ||
    countKeys(children.filter(({ isFolder }) => isFolder)) >= Math.max(entries.length, 2);
  const crowded = folders.filter(isCrowded);
  // A folder that holds only prescribed names is a student's. One student's many files do not make groups of those.
  const studentCount = entries.filter(({ head, below }) => head.isFolder && below.length === 0).length;
  if (studentCount > crowded.length) return [];
  // A folder with one late solution is not crowded, but has the same layout as the folders beside it.
  const isWrapper = entries.length === 1 && paths.every((path) => path.length > studentDepth);
  if (crowded.length === 0 && !isWrapper) return [];
  const depths = crowded.flatMap(({ below }) => below.map((path) => path.length));
  const depth = depths.length > 0 ? depths.reduce((one, other) => Math.min(one, other)) : studentDepth;
  return folders.flatMap(({ path, below }) => [path, ...findCrowdedFolders(below, depth)]);
}

function countKeys(segments: Path): number {
  return new Set(segments.map(({ key }) => key)).size;
}
