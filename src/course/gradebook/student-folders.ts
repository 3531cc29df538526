// Decides which folders belong to one student each. A student controls what is inside such a folder, so the folders
// beside it outvote its contents, and the outermost folder wins.

import type { ClassFiles } from './class-files.ts';
import { findOwnSegments } from './folder-layout.ts';
import type { GradeReport } from './grade-reports.ts';
import { findParticipant } from './moodle-participant.ts';
import { type PathNames, type Segment, wordsKey } from './path-names.ts';

/** A folder, with what the files at any depth in it show. */
interface Folder {
  readonly segment: Segment;
  readonly subfolders: Map<string, Folder>;
  /** The keys of the names in its results files. */
  readonly typedNames: Set<string>;
  /** The files and folders below it that name the owner of a solution. */
  readonly owners: Set<Segment['path']>;
  /** Whether one of those is a full name. */
  hasFullNames: boolean;
  /** Whether this folder names the owner of a solution. */
  isOwner: boolean;
  /** Whether it has anything besides reports. */
  hasWork: boolean;
}

/** A folder, and the students' folders that it holds if it is a group's. */
interface Candidate extends Folder {
  readonly inner: readonly Segment[];
  /** The number of students that it holds if it is a group's. */
  readonly size: number;
}

export class StudentFolders {
  /** In the order of their first files. None is inside another. */
  readonly all: readonly Segment[];
  private readonly paths: ReadonlySet<string>;
  private readonly names: PathNames;
  private readonly topFolders = new Map<string, Folder>();
  /** The keys of the names on the teacher's reports of `check`. */
  private readonly checkedNames = new Set<string>();
  /** The keys of the folders that hold the results of several students. A folder of solutions may repeat them. */
  private readonly groupNames = new Set<string>();
  /** The paths of the folders that look like a group's, although they stand among students' folders. */
  private readonly groupsAmongStudents = new Set<string>();

  /** Of the reports in `files`, only the `trusted` ones say anything about the layout. */
  constructor(files: ClassFiles, trusted: readonly GradeReport[], names: PathNames) {
    this.names = names;
    const assignments = groupSolutions(files, trusted);
    const workPaths = [...assignments.flat(), ...files.results.map(({ file }) => file), ...files.otherPaths];
    for (const path of workPaths) for (const folder of this.addPath(path)) folder.hasWork = true;
    for (const { file } of files.reports) this.addPath(file);
    for (const { file, results } of files.results)
      for (const folder of this.addPath(file)) folder.typedNames.add(wordsKey(results.name));
    for (const [file, owner] of findOwnSegments(assignments, names)) this.addOwner(file, owner);
    for (const { file, assignment } of trusted) {
      const [own, parent] = names.split(file).toReversed();
      if (assignment.kind === 'check' && own && own.key !== parent?.key) this.checkedNames.add(own.key);
    }
    const topFolders = [...this.topFolders.values()];
    this.addGroupNames(topFolders, new Set(this.findAmong(topFolders).map(({ path }) => path)));
    this.all = this.findAmong(topFolders);
    this.paths = new Set(this.all.map(({ path }) => path));
  }

  /** Returns the student's folder that holds the file. */
  find(file: string): Segment | undefined {
    return this.names.split(file).find(({ path }) => this.paths.has(path));
  }

  /** Whether a student may have put the file there. */
  isSubmitted(file: string): boolean {
    return this.names.split(file).some(({ path }) => this.paths.has(path) || this.groupsAmongStudents.has(path));
  }

  /** Returns the folders of the path, outermost first. */
  private addPath(path: string): Folder[] {
    const folders: Folder[] = [];
    for (const segment of this.names.split(path).filter(({ isFolder }) => isFolder)) {
      const siblings = folders.at(-1)?.subfolders ?? this.topFolders;
      folders.push(siblings.getOrInsertComputed(segment.path, () => createFolder(segment)));
    }
    return folders;
  }

  private addOwner(file: string, owner: Segment): void {
    for (const folder of this.addPath(file)) {
      if (folder.segment.path === owner.path) {
        folder.isOwner = true;
        return;
      }
      folder.owners.add(owner.path);
      folder.hasFullNames ||= owner.isFullName;
    }
  }

  private addGroupNames(folders: readonly Folder[], studentFolders: ReadonlySet<string>): void {
    for (const { segment, typedNames, subfolders } of folders) {
      if (studentFolders.has(segment.path) || typedNames.size < 2) continue;
      this.groupNames.add(segment.key);
      this.addGroupNames([...subfolders.values()], studentFolders);
    }
  }

  /** Returns the students' folders among and below the subfolders of one folder. */
  private findAmong(folders: readonly Folder[]): Segment[] {
    const candidates = folders.map((folder): Candidate => {
      const inner = this.findAmong([...folder.subfolders.values()]);
      const { owners, typedNames } = folder;
      return { ...folder, inner, size: Math.max(inner.length, owners.size, typedNames.size > 1 ? typedNames.size : 0) };
    });
    const named = candidates.filter(({ segment }) => segment.key !== '');
    const students = new Set(named.some(({ hasWork }) => hasWork) ? this.selectStudents(named) : []);
    return candidates.flatMap((folder) => (students.has(folder) ? folder.segment : folder.inner));
  }

  private selectStudents(folders: readonly Candidate[]): readonly Candidate[] {
    const areGroups = areMostCrowded(folders);
    const fullNameCount = folders.filter(({ segment }) => segment.isFullName).length;
    const hasClassmates = folders.filter(({ typedNames }) => typedNames.size > 0).length > 1;
    const isCertain = (folder: Candidate) =>
      findParticipant(folder.segment.path) !== null ||
      (!areGroups && (this.isOneStudents(folder, hasClassmates) || (folder.segment.isFullName && fullNameCount > 1)));
    const certain = new Set(folders.filter(isCertain));
    const isLikely = (folder: Candidate) => certain.has(folder) || hasOneTypedName(folder);
    // Solutions are counted on their own, so that a student's other files cannot change the outcome.
    const isClass =
      (!areGroups && outnumbersRest(folders, isSoleOwner, ({ owners }) => owners.size)) ||
      outnumbersRest(folders, isLikely, ({ size }) => size);
    if (!isClass) return [...certain];
    // Such as `late`, beside folders that are named after students.
    const isGroup = ({ segment, hasFullNames }: Candidate) =>
      fullNameCount > folders.length / 2 && !segment.isFullName && hasFullNames;
    const groups = folders.filter((folder) => !certain.has(folder) && isGroup(folder));
    for (const { segment } of groups) this.groupsAmongStudents.add(segment.path);
    return folders.filter((folder) => !groups.includes(folder));
  }

  /** Whether the folder is a student's, even if the folders beside it are not. */
  private isOneStudents(folder: Candidate, hasClassmates: boolean): boolean {
    const { segment, typedNames, inner, size, hasWork } = folder;
    if (segment.isKnown || (segment.isFullName && isSoleOwner(folder))) return true;
    if (typedNames.has(segment.key)) return inner.length === 0;
    if (this.groupNames.has(segment.key)) return false;
    if (hasClassmates && folder.owners.size === 1 && hasOneTypedName(folder)) return true;
    return size === 0 && (folder.isOwner || (hasWork && this.checkedNames.has(segment.key)));
  }
}

function createFolder(segment: Segment): Folder {
  const flags = { hasFullNames: false, isOwner: false, hasWork: false };
  return { segment, subfolders: new Map(), typedNames: new Set(), owners: new Set(), ...flags };
}

/** Returns the paths of each challenge's solutions, graded or not. */
function groupSolutions({ solutions }: ClassFiles, reports: readonly GradeReport[]): string[][] {
  const graded = reports.flatMap(({ assignment: { kind, cases }, grades }) =>
    kind === 'challenge' ? grades.map(({ file }) => ({ file, challenge: cases.join() })) : [],
  );
  const gradedFiles = new Set(graded.map(({ file }) => file));
  const all = [...graded, ...solutions.filter(({ file }) => !gradedFiles.has(file))];
  return [...Map.groupBy(all, ({ challenge }) => challenge).values()].map((group) => group.map(({ file }) => file));
}

function isSoleOwner({ isOwner, owners }: Folder): boolean {
  return isOwner && owners.size === 0;
}

function hasOneTypedName({ typedNames, inner, hasFullNames }: Candidate): boolean {
  return typedNames.size === 1 && inner.length === 0 && !hasFullNames;
}

/** Whether most of the folders hold the work of several students, whatever their names are. */
function areMostCrowded(folders: readonly Candidate[]): boolean {
  const crowded = folders.filter(
    ({ segment, typedNames, inner }) =>
      (typedNames.size > 1 && !typedNames.has(segment.key)) || inner.filter(({ isKnown }) => isKnown).length > 1,
  );
  const isOneStudent = crowded.length === 1 && crowded.every((folder) => folder.segment.isFullName && folder.isOwner);
  return crowded.length > folders.length / 2 && !isOneStudent;
}

/** Whether several folders are students', and more students have one of those than are inside the other folders. */
function outnumbersRest(
  folders: readonly Candidate[],
  isStudent: (folder: Candidate) => boolean,
  countInside: (folder: Candidate) => number,
): boolean {
  const insideCount = folders.reduce((sum, folder) => sum + (isStudent(folder) ? 0 : countInside(folder)), 0);
  // Two folders in the working directory may be `submissions` and `late`, beside the teacher's own.
  const isTopLevel = folders.some(({ segment }) => !segment.path.includes('/'));
  return folders.filter(isStudent).length > Math.max(isTopLevel ? 2 : 1, insideCount);
}
