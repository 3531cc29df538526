// Finds out whose work a file is. Everything in a student's folder is that student's, whatever names it has.

import type { ClassFiles } from './class-files.ts';
import { nameKey, type Submission } from './class-results.ts';
import { maxDepthOfName } from './folder-layout.ts';
import { findParticipant } from './moodle-participant.ts';
import { Namesakes, type Work } from './namesakes.ts';
import { type PathNames, type Segment, wordsKey } from './path-names.ts';
import type { StudentFolders } from './student-folders.ts';

/** A row of the gradebook. */
export interface Student {
  name: string;
  /** The name on the student's folder or graded file. Null if there are only results files. */
  readonly pathName: string | null;
  /** Whether `pathName` is a full name, which the name in a results file never replaces. */
  readonly hasFullName: boolean;
  /** The name that the student shares with others in a download from Moodle. */
  readonly sharedName?: string;
  readonly folders: string[];
  readonly results: Submission[];
  /** False if the student has only an empty folder. */
  hasFiles: boolean;
}

export type FileOwner =
  | { readonly kind: 'student'; readonly student: Student }
  | { readonly kind: 'ambiguous'; readonly names: readonly string[]; readonly sharedName?: string }
  | { readonly kind: 'nameless' };

export class FileOwners {
  /** The results files that may belong to any of several namesakes, and the names of their rows. */
  readonly unmatchedResults: { readonly file: string; readonly names: readonly string[] }[] = [];
  private readonly names: PathNames;
  private readonly folders: StudentFolders;
  private readonly namesakes: Namesakes;
  private readonly byPathName = new Map<string, Student>();
  /** The students who have only results files, by `nameKey`. */
  private readonly withoutPath = new Map<string, Student>();
  /** The students who are not known by the name in a path, by the key of the name that they typed. */
  private readonly byTypedName: ReadonlyMap<string, readonly Student[]>;
  /** The students by the names of their results files outside the students' folders, and of those files' folders. */
  private readonly byAlias = new Map<string, Set<Student>>();

  /** `grades` are the teacher's. */
  constructor(files: ClassFiles, grades: readonly Work[], folders: StudentFolders, names: PathNames) {
    this.names = names;
    this.folders = folders;
    const ungraded = [...folders.all.map(({ path }) => `${path}/`), ...files.results.map(({ file }) => file)];
    const works = [...grades, ...ungraded.map((file) => ({ file, assignment: null }))];
    this.namesakes = new Namesakes(works.map((work) => this.toPlace(work)));
    for (const { path } of folders.all) {
      const owner = this.findByPlace({ file: `${path}/`, assignment: null });
      if (owner?.kind === 'student') owner.student.folders.push(path);
    }
    const looseResults: Submission[] = [];
    for (const submission of files.results) {
      const owner = this.findByPlace({ file: submission.file, assignment: null });
      if (owner) this.addResults(submission, owner);
      else looseResults.push(submission);
    }
    this.addLooseResults(looseResults);
    for (const student of this.byPathName.values()) student.name = this.chooseName(student);
    const typed = this.students.filter(({ name, pathName }) => name !== pathName);
    this.byTypedName = Map.groupBy(typed, ({ name }) => wordsKey(name));
    for (const file of files.otherPaths) if (!file.endsWith('/')) this.addOtherFile(file);
  }

  get students(): Student[] {
    return [...this.byPathName.values(), ...this.withoutPath.values()];
  }

  /**
   * Returns the owner of a solution or of the teacher's report of `check`. If it is in no student's folder, and the name
   * in `ownSegment` is new, adds a student.
   */
  identify(work: Work, ownSegment: Segment | undefined, isNamedByTeacher = false): FileOwner {
    const known = this.find(work, isNamedByTeacher);
    if (known) return known;
    if (!ownSegment?.key) return { kind: 'nameless' };
    return markSender(toOwner([...(this.byAlias.get(ownSegment.key) ?? [])]) ?? this.claim(ownSegment, work));
  }

  /** Returns the owner by the student's folder, or by a student's name in the path. It adds no student by name. */
  find(work: Work, isNamedByTeacher = false): FileOwner | null {
    const byPlace = this.findByPlace(work, isNamedByTeacher);
    if (byPlace) return markSender(byPlace);
    for (const segment of this.names.split(work.file).slice(-maxDepthOfName).reverse()) {
      const owner = this.findByName(segment.fullKey, work) ?? this.findByName(segment.key, work);
      if (owner) return markSender(owner);
    }
    return null;
  }

  /** Outside the students' folders, a file such as `Anna Kim.docx` counts only if the roster or Moodle has its name. */
  private addOtherFile(file: string): void {
    const work = { file, assignment: null };
    const own = this.names.split(file.replace(/\.\w+$/, '')).at(-1);
    const owner = this.findByPlace(work) ?? (own?.isKnown ? this.claim(own, work) : null);
    if (owner) markSender(owner);
  }

  /** Cuts off the part of the path that the student chose. */
  private toPlace({ file, assignment }: Work): Work {
    const folder = this.folders.find(file);
    return { file: folder ? `${folder.path}/` : file, assignment };
  }

  private findByPlace(work: Work, isNamedByTeacher = false): FileOwner | null {
    const place = this.toPlace(work);
    const participant = findParticipant(place.file);
    const segment = participant ? { name: participant.name, isFullName: true } : this.folders.find(work.file);
    return segment ? this.claim(segment, place, isNamedByTeacher) : null;
  }

  /** Returns the student with this name in a path, who is added if necessary. */
  private claim({ name, isFullName }: Pick<Segment, 'name' | 'isFullName'>, work: Work, isNamedByTeacher = false) {
    const rows = this.namesakes.findRows(name, work, isNamedByTeacher);
    if (rows && rows.length > 1) return { kind: 'ambiguous', names: rows, sharedName: name } as const;
    const pathName = rows?.[0] ?? name;
    const student = this.byPathName.getOrInsertComputed(wordsKey(pathName), () => ({
      ...createStudent(pathName),
      pathName,
      hasFullName: isFullName,
      ...(rows && { sharedName: name }),
    }));
    return { kind: 'student', student } as const;
  }

  private findByName(key: string, work: Work): FileOwner | null {
    return this.findByPathName(key, work) ?? toOwner(this.byTypedName.get(key) ?? []);
  }

  private findByPathName(name: string, { assignment }: Work): FileOwner | null {
    const names = this.namesakes.findRows(name, { file: '', assignment });
    if (names) return { kind: 'ambiguous', names, sharedName: name };
    const student = this.byPathName.get(wordsKey(name));
    return student ? { kind: 'student', student } : null;
  }

  private addResults(submission: Submission, owner: FileOwner): void {
    if (owner.kind === 'student') owner.student.results.push(submission);
    markSender(owner);
    if (owner.kind === 'ambiguous') this.unmatchedResults.push({ file: submission.file, names: owner.names });
  }

  /** Such a file joins the folder that has the student's name, or the name that only this student's files have. */
  private addLooseResults(submissions: readonly Submission[]): void {
    const listAliases = ({ file }: Submission) => {
      const segments = this.names.split(file).slice(-2).reverse();
      return segments.flatMap(({ key }) => key || []);
    };
    const typedByAlias = new Map<string, Set<string>>();
    for (const submission of submissions)
      for (const alias of listAliases(submission))
        typedByAlias.getOrInsert(alias, new Set()).add(nameKey(submission.results.name));
    for (const [key, own] of Map.groupBy(submissions, ({ results }) => nameKey(results.name))) {
      const name = own[0]?.results.name ?? '';
      const aliases = own.flatMap(listAliases);
      const ownAliases = aliases.filter((alias) => typedByAlias.get(alias)?.size === 1);
      const [byPath] = [name, ...ownAliases].flatMap(
        (candidate) => this.findByPathName(candidate, { file: '', assignment: null }) ?? [],
      );
      const owner = byPath ?? { kind: 'student', student: this.withoutPath.getOrInsert(key, createStudent(name)) };
      for (const submission of own) this.addResults(submission, owner);
      if (owner.kind !== 'student') continue;
      const fileNames = own.flatMap(({ file }) => this.names.split(file).at(-1)?.key ?? []);
      for (const alias of [...ownAliases, ...fileNames]) this.byAlias.getOrInsert(alias, new Set()).add(owner.student);
    }
  }

  /** A login on a folder gives way to the name in its results file, unless that is the name on another folder. */
  private chooseName(student: Student): string {
    const typedName = student.results[0]?.results.name;
    if (student.hasFullName || typedName === undefined) return student.name;
    const owner = this.findByPathName(typedName, { file: '', assignment: null });
    return owner === null || (owner.kind === 'student' && owner.student === student) ? typedName : student.name;
  }
}

function createStudent(name: string): Student {
  return { name, pathName: null, hasFullName: false, folders: [], results: [], hasFiles: false };
}

function toOwner(students: readonly Student[]): FileOwner | null {
  const [student, other] = students;
  if (other) return { kind: 'ambiguous', names: students.map(({ name }) => name) };
  return student ? { kind: 'student', student } : null;
}

function markSender(owner: FileOwner): FileOwner {
  if (owner.kind === 'student') owner.student.hasFiles = true;
  return owner;
}
