// The short table for import into another gradebook. Self-reported scores never enter it.

import { nameKey } from './class-results.ts';
import type { Grade } from './current-grades.ts';
import type { FileOwner, Student } from './file-owners.ts';
import { type Gradebook, type GradebookRow, type Owned, summarizeWork } from './gradebook.ts';
import { findParticipant } from './moodle-participant.ts';
import { wordsKey } from './path-names.ts';
import type { Roster, RosterStudent } from './roster.ts';

export interface SummaryRow extends Pick<GradebookRow, 'name' | 'grades' | 'ungraded'> {
  readonly ids: readonly string[];
  /** The name on the student's folder or files, if there is one. */
  readonly pathName: string | null;
  /** Whether a file that was not counted may be this student's. */
  readonly isInDoubt: boolean;
  readonly hasFiles: boolean;
}

export interface GradeSummary extends Pick<Gradebook, 'assignments'> {
  readonly idHeadings: readonly string[];
  readonly rows: readonly SummaryRow[];
  /** The graded files that fit nobody in the roster, or that do not belong to one student for certain. */
  readonly unlisted: readonly { file: string; assignment: string; candidates: readonly RosterStudent[] }[];
  /** The students' folders that fit nobody in the roster, and have no graded file. */
  readonly unlistedFolders: readonly string[];
}

export function summarizeGrades({ students, identities, assignments, grades }: Gradebook): GradeSummary {
  const doubtedNames = new Set(grades.flatMap(({ owner }) => (owner.kind === 'ambiguous' ? owner.names : [])));
  const rows = students.map(({ name, grades, ungraded }, index) => {
    const { pathName = null, hasFiles = true } = identities[index] ?? {};
    return { name, ids: [], pathName, grades, ungraded, isInDoubt: doubtedNames.has(name), hasFiles };
  });
  return { assignments, idHeadings: [], rows, unlisted: [], unlistedFolders: [] };
}

/** The names that tell a student's folder or file. Other ids count only in the place of a name. */
export function listRosterNames({ students }: Roster): string[] {
  return students.flatMap(({ name, shortName, ids }) => [name, shortName, ...ids.filter((id) => id.includes('@'))]);
}

/** Has the roster's rows and no others, because Moodle aborts an import at an unknown user. */
export function summarizeForRoster(gradebook: Gradebook, roster: Roster): GradeSummary {
  const { students, identities, assignments } = gradebook;
  const index = new RosterIndex(roster, identities);
  const listGrades = index.groupWork(gradebook.grades);
  const listUngraded = index.groupWork(gradebook.ungraded);
  const present = identities.filter(({ hasFiles }) => hasFiles);
  const matches = Map.groupBy(
    present.flatMap((identity) => index.findStudent(identity).students.map((student) => ({ student, identity }))),
    ({ student }) => student,
  );
  const counted = new Set<Grade>();
  const rows = roster.students.map((student) => {
    const { certain: own, count } = listGrades(student);
    const certain = hasSeveralParticipants(own) ? [] : own;
    for (const grade of certain) counted.add(grade);
    const [match, otherMatch] = matches.get(student) ?? [];
    return {
      name: student.name,
      ids: student.ids,
      pathName: otherMatch ? null : (match?.identity.pathName ?? null),
      ...summarizeWork(certain, listUngraded(student).certain),
      isInDoubt: count > certain.length,
      hasFiles: match !== undefined,
    };
  });
  const unlisted = gradebook.grades
    .filter(({ work }) => !counted.has(work))
    .map(({ work: { file, assignment }, owner }) => ({ file, assignment, candidates: index.find(owner).students }));
  const unlistedFolders = identities
    .filter((identity, row) => index.findStudent(identity).students.length === 0 && students[row]?.grades.length === 0)
    .flatMap(({ folders }) => folders);
  return { assignments, idHeadings: roster.idHeadings, rows, unlisted, unlistedFolders };
}

function hasSeveralParticipants(grades: readonly Grade[]): boolean {
  const works = grades.flatMap(({ file, assignment }) => {
    const participant = findParticipant(file);
    return participant ? { id: participant.id, assignment } : [];
  });
  return works.some((one) => works.some((other) => one.assignment === other.assignment && one.id !== other.id));
}

interface RosterMatch {
  readonly students: readonly RosterStudent[];
  readonly isCertain: boolean;
}

class RosterIndex {
  private readonly byName: ReadonlyMap<string, readonly { readonly student: RosterStudent }[]>;
  private readonly byId: ReadonlyMap<string, readonly { readonly student: RosterStudent }[]>;
  /** The students whose name or id is on a folder or a graded file. A name that someone typed never matches them. */
  private readonly foundByPath: ReadonlySet<RosterStudent>;
  /** How many of the rows that match by a typed name match each student. */
  private readonly typedMatches: ReadonlyMap<RosterStudent, readonly RosterStudent[]>;

  constructor({ students }: Roster, identities: readonly Student[]) {
    const indexBy = (listKeys: (student: RosterStudent) => string[]) =>
      Map.groupBy(
        students.flatMap((student) => [...new Set(listKeys(student))].map((key) => ({ key, student }))),
        ({ key }) => key,
      );
    this.byName = indexBy(({ name, shortName }) => [name, shortName].map(wordsKey));
    this.byId = indexBy(({ ids }) => ids.filter(Boolean).map(nameKey));
    this.foundByPath = new Set(identities.flatMap((identity) => this.findByPath(identity)));
    const typed = identities.filter((identity) => identity.pathName !== null && this.findByPath(identity).length === 0);
    this.typedMatches = Map.groupBy(
      typed.flatMap((identity) => this.findByTypedName(identity)),
      (student) => student,
    );
  }

  /** Returns a function that lists the work that is certainly a student's, and counts all that may be. */
  groupWork<Work>(works: readonly Owned<Work>[]) {
    const entries = works.flatMap(({ work, owner }) => {
      const { students, isCertain } = this.find(owner);
      return students.map((student) => ({ student, work, isCertain }));
    });
    const byStudent = Map.groupBy(entries, ({ student }) => student);
    return (student: RosterStudent) => {
      const own = byStudent.get(student) ?? [];
      return { certain: own.flatMap(({ work, isCertain }) => (isCertain ? [work] : [])), count: own.length };
    };
  }

  find(owner: FileOwner): RosterMatch {
    if (owner.kind === 'student') return this.findStudent(owner.student);
    const names = owner.kind === 'nameless' ? [] : [...owner.names, owner.sharedName ?? ''];
    return { students: [...new Set(names.flatMap((name) => this.findName(name)))], isCertain: false };
  }

  findStudent(identity: Student): RosterMatch {
    const byPath = this.findByPath(identity);
    if (byPath.length > 0) return { students: byPath, isCertain: byPath.length === 1 && !identity.sharedName };
    const students = this.findByTypedName(identity);
    const isUnique = students.every((student) => (this.typedMatches.get(student)?.length ?? 0) <= 1);
    return { students, isCertain: students.length === 1 && isUnique };
  }

  private findByPath({ pathName, sharedName }: Student): RosterStudent[] {
    return pathName === null ? [] : this.findName(sharedName ?? pathName);
  }

  private findByTypedName({ name, pathName }: Student): RosterStudent[] {
    return this.findName(name).filter((student) => pathName === null || !this.foundByPath.has(student));
  }

  private findName(nameOrId: string): RosterStudent[] {
    const matches = this.byId.get(nameKey(nameOrId)) ?? this.byName.get(wordsKey(nameOrId)) ?? [];
    return matches.map(({ student }) => student);
  }
}
