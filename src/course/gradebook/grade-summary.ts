// The short table for import into another gradebook. Self-reported scores never enter it.

import { nameKey } from './class-results.ts';
import { type FileOwner, FileOwners, wordsKey } from './file-owners.ts';
import { bestGrades, type Gradebook, type MatchedGradebook, type OwnedGrade, type StudentGrade } from './gradebook.ts';
import { findParticipant, splitPath } from './moodle-participant.ts';
import type { Roster, RosterStudent } from './roster.ts';

interface SummaryRow {
  readonly name: string;
  readonly ids: readonly string[];
  readonly grades: readonly StudentGrade[];
  /** `review` means that a grade is unfinished, or that a file that was not counted may be this student's. */
  readonly status: 'graded' | 'review' | 'not-graded' | 'nothing';
}

export interface GradeSummary extends Pick<Gradebook, 'assignments'> {
  readonly idHeadings: readonly string[];
  readonly rows: readonly SummaryRow[];
  /** The graded files that fit nobody in the roster, or that do not belong to one student for certain. */
  readonly unlisted: readonly { file: string; assignment: string; candidates: readonly RosterStudent[] }[];
}

export function summarizeGrades({ students, assignments, unmatched }: Gradebook): GradeSummary {
  const doubtedNames = unmatched.flatMap(({ owner }) => (owner.kind === 'ambiguous' ? owner.names : []));
  const rows = students.map(({ name, grades: allGrades }) => {
    const grades = allGrades.filter(({ isSelfReported }) => !isSelfReported);
    return { name, ids: [], grades, status: findStatus(grades, doubtedNames.includes(name), true) };
  });
  return { assignments, idHeadings: [], rows, unlisted: [] };
}

/**
 * Has the roster's rows and no others, because Moodle aborts an import at an unknown user. `submittedFiles` are all
 * known files, graded or not.
 */
export function summarizeForRoster(
  gradebook: MatchedGradebook,
  roster: Roster,
  submittedFiles: readonly string[],
): GradeSummary {
  const index = new RosterIndex(roster, gradebook.fileNameIds);
  const matches = index.match(gradebook.gradeGroups).filter(({ grade }) => !grade.isSelfReported);
  const submitters = new Set([
    ...gradebook.submissions.flatMap(({ results }) => index.find(results.name)),
    ...submittedFiles.flatMap((file) => index.findInPath(file)),
  ]);
  const counted = new Set<OwnedGrade>();
  const rows = roster.students.map((student) => {
    const possible = matches.filter(({ candidates }) => candidates.includes(student));
    const own = possible.filter(({ isCertain }) => isCertain).map(({ grade }) => grade);
    const certain = hasSeveralParticipants(own) ? [] : own;
    for (const grade of certain) counted.add(grade);
    const grades = bestGrades(certain);
    const status = findStatus(grades, possible.length > certain.length, submitters.has(student));
    return { name: student.name, ids: student.ids, grades, status };
  });
  const unlisted = matches
    .filter(({ grade }) => !counted.has(grade))
    .map(({ grade: { file, assignment }, candidates }) => ({ file, assignment, candidates }));
  return { assignments: gradebook.assignments, idHeadings: roster.idHeadings, rows, unlisted };
}

function findStatus(grades: readonly StudentGrade[], isInDoubt: boolean, hasFiles: boolean): SummaryRow['status'] {
  if (isInDoubt || grades.some(({ result, score }) => result === 'undecided' || score === null)) return 'review';
  if (grades.length > 0) return 'graded';
  return hasFiles ? 'not-graded' : 'nothing';
}

function hasSeveralParticipants(grades: readonly OwnedGrade[]): boolean {
  const works = grades.flatMap(({ file, assignment }) => {
    const participant = findParticipant(file);
    return participant ? { id: participant.id, assignment } : [];
  });
  return works.some((one) => works.some((other) => one.assignment === other.assignment && one.id !== other.id));
}

class RosterIndex {
  private readonly byName = new Map<string, RosterStudent[]>();
  private readonly byId = new Map<string, RosterStudent[]>();
  private readonly owners: FileOwners;

  constructor({ students }: Roster, fileNameIds: readonly string[]) {
    for (const student of students) {
      for (const key of new Set([student.name, student.shortName].map(wordsKey)))
        this.byName.set(key, [...(this.byName.get(key) ?? []), student]);
      for (const key of new Set(student.ids.map(nameKey))) this.byId.set(key, [...(this.byId.get(key) ?? []), student]);
    }
    // Other ids count only in the place of a name: `1.yaml` in a student's folder is not the work of student 1.
    const emails = [...this.byId.keys()].filter((id) => id.includes('@'));
    const names = [...students.flatMap(({ name, shortName }) => [name, shortName]), ...emails];
    this.owners = new FileOwners(
      names.map((name) => ({ name, files: [] })),
      fileNameIds,
    );
  }

  find(nameOrId: string): RosterStudent[] {
    return this.byId.get(nameKey(nameOrId)) ?? this.byName.get(wordsKey(nameOrId)) ?? [];
  }

  findInPath(file: string): RosterStudent[] {
    const participant = findParticipant(file);
    if (participant) return this.find(participant.name);
    const byFileName = this.owners
      .identify([file.replace(/\.\w+$/, '')])
      .flatMap((owner) => (owner.kind === 'path' ? [] : this.findOwner(owner)));
    return [...byFileName, ...splitPath(file).flatMap((part) => this.find(part))];
  }

  /** Goes by the path, and by the name in the student's results file. They must not contradict each other. */
  match(groups: MatchedGradebook['gradeGroups']) {
    const owners = this.owners.identifyAll(groups.map((grades) => grades.map(({ file }) => file))).flat();
    return groups.flat().map((grade, index) => {
      const owner = owners[index] ?? { kind: 'nameless' };
      const byPath = this.findOwner(owner);
      const byResults = this.findOwner(grade.owner.kind === 'path' && byPath.length > 0 ? owner : grade.owner);
      const agree = byPath.some((student) => byResults.includes(student));
      const candidates = agree ? byPath : [...byPath, ...byResults];
      const hasId = listNames(owner).some((name) => this.byId.has(nameKey(name)));
      const isUnique = !grade.hasNamesake && grade.owner.kind !== 'ambiguous';
      return { grade, candidates, isCertain: candidates.length === 1 && (hasId || isUnique) };
    });
  }

  /** Returns the students who fit all of the owner's names, or else those who fit any. */
  private findOwner(owner: FileOwner): RosterStudent[] {
    const matches = listNames(owner).map((name) => this.find(name));
    const all = [...new Set(matches.flat())];
    const common = all.filter((student) => matches.every((students) => students.includes(student)));
    return common.length > 0 ? common : all;
  }
}

function listNames(owner: FileOwner): readonly string[] {
  if (owner.kind === 'nameless') return [];
  return owner.kind === 'ambiguous' ? owner.names : [owner.name];
}
