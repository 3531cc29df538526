// Tells the folders of groups from those of students, by the shape of the folder tree.

/** A folder or a file in a path. */
export interface Segment {
  /** The path up to and including this segment. */
  readonly path: string;
  /** The text that may be a student's name. */
  readonly name: string;
  readonly key: string;
  readonly isFolder: boolean;
}

type Path = readonly Segment[];

const fullNamePattern = /^\p{Lu}\p{Ll}[\p{L}'-]*(?:[ _]\p{Lu}\p{Ll}[\p{L}'-]*)+$/u;

/** A student may submit this many files with names of their own. */
const maxOwnFiles = 3;

/** A name that is in this many folders is prescribed, as `homework.yaml` is. Two may be a student's resubmission. */
const minFoldersOfCommonName = 3;

export function isFullName({ name }: Segment): boolean {
  return fullNamePattern.test(name);
}

/** Returns the paths of the folders that hold the work of several students, or stand beside such a folder. */
export function findGroupFolders(paths: readonly Path[]): string[] {
  const commonKeys = findCommonKeys(paths);
  const distinctive = paths.map((path) =>
    path.filter((segment) => isFullName(segment) || !commonKeys.has(segment.key)),
  );
  return [...findFoldersAboveNames(paths), ...findCrowdedFolders(distinctive)];
}

export function findCommonKeys(paths: readonly Path[]): Set<string> {
  const segmentsByKey = Map.groupBy(paths.flat(), ({ key }) => key);
  const isCommon = (segments: Path) => new Set(segments.map(({ path }) => path)).size >= minFoldersOfCommonName;
  return new Set([...segmentsByKey].flatMap(([key, segments]) => (isCommon(segments) ? key : [])));
}

/** Returns the folders that have several full names below them, and no full name of their own. */
function findFoldersAboveNames(paths: readonly Path[]): string[] {
  const pairs = paths.flatMap((path) => {
    const own = path.find(isFullName);
    return own ? path.slice(0, path.indexOf(own)).map((folder) => ({ folder: folder.path, key: own.key })) : [];
  });
  return [...Map.groupBy(pairs, ({ folder }) => folder)].flatMap(([folder, below]) =>
    new Set(below.map(({ key }) => key)).size > 1 ? folder : [],
  );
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
