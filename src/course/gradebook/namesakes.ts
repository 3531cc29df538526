// Separates students who have the same name, by the ids in Moodle's folder names.

import type { Submission } from './class-results.ts';
import { type FileOwner, wordsKey } from './file-owners.ts';
import { findParticipant, isSameDownload, type Participant } from './moodle-participant.ts';

interface Work {
  readonly file: string;
  /** Null for a results file. */
  readonly assignment: string | null;
}

interface MoodleWork extends Work, Participant {
  readonly key: string;
  /** The name in a results file. */
  readonly typedName?: string;
}

/** If the name in a results file also fits another Moodle participant, replaces it with the name on its folder. */
export function replaceSharedNames(submissions: readonly Submission[], gradedFiles: readonly string[]): Submission[] {
  const typed = submissions.flatMap(({ file, results }) =>
    toMoodleWork({ file, assignment: null }).map((work) => ({ ...work, typedKey: wordsKey(results.name) })),
  );
  const graded = gradedFiles.flatMap((file) => toMoodleWork({ file, assignment: null }));
  const folderKeys = new Set([...typed, ...graded].map(({ key }) => key));
  return submissions.map(({ file, results }) => {
    const own = typed.find((work) => work.file === file);
    if (!own || own.typedKey === own.key) return { file, results };
    const isOtherStudent = (other: MoodleWork) =>
      other.key !== own.key || (other.id !== own.id && isSameDownload(own, other));
    const isShared =
      folderKeys.has(own.typedKey) || typed.some((other) => other.typedKey === own.typedKey && isOtherStudent(other));
    return { file, results: isShared ? { ...results, name: own.name } : results };
  });
}

export class Namesakes {
  /** For each shared name, the files of the first assignment that shows the most students. They define the rows. */
  private readonly byName = new Map<string, MoodleWork[]>();
  private readonly works: readonly MoodleWork[];
  private readonly mixedDownloads = new Set<string>();

  constructor(submissions: readonly Submission[], grades: readonly Work[]) {
    this.works = [
      ...grades.flatMap(toMoodleWork),
      ...submissions.flatMap(({ file, results }) =>
        toMoodleWork({ file, assignment: null }).map((work) => ({ ...work, typedName: results.name })),
      ),
    ];
    for (const [download, works] of Map.groupBy(this.works, (work) => work.download))
      if (holdsSeveralAssignments(works)) this.mixedDownloads.add(download);
    for (const [key, works] of Map.groupBy(this.works, (work) => work.key)) {
      const groups = works.map((work) => works.filter((other) => this.isSameAssignment(work, other)));
      const [largest = []] = groups.sort((one, other) => countIds(other) - countIds(one));
      if (countIds(largest) > 1) this.byName.set(key, largest);
    }
  }

  /**
   * Corrects an `owner` who was found by name alone. `isNamedByTeacher` says that the teacher copied the file's name
   * from a student's folder, so that its id is valid outside the download.
   */
  identify(work: Work, owner: FileOwner, isNamedByTeacher = false): FileOwner {
    const [own] = toMoodleWork(work);
    const ownerKey = 'name' in owner ? wordsKey(owner.name) : '';
    const namesakes = this.byName.get(own?.key ?? '') ?? this.byName.get(ownerKey);
    if (!namesakes) return owner;
    const match =
      own && namesakes.find((other) => (isNamedByTeacher ? own.id === other.id : this.isSameStudent(own, other)));
    if (match) return { kind: 'path', name: this.rowName(match) };
    // A typed name identifies a student in another assignment only if every namesake typed a different one.
    const typedNames = namesakes.map((other) => this.distinctName(other));
    const name = own && this.distinctName(own);
    if (name && typedNames.includes(name) && typedNames.every(Boolean)) return { kind: 'path', name };
    return { kind: 'ambiguous', names: [...new Set(namesakes.map((other) => this.rowName(other)))] };
  }

  private rowName(work: MoodleWork): string {
    return this.distinctName(work) ?? `${work.name} (${work.id})`;
  }

  /** The name in the student's results file, if it is not the shared one. */
  private distinctName(work: MoodleWork): string | undefined {
    return this.works
      .filter((other) => this.isSameStudent(work, other))
      .flatMap(({ typedName }) => typedName ?? [])
      .find((name) => !this.byName.has(wordsKey(name)));
  }

  private isSameStudent(one: MoodleWork, other: MoodleWork): boolean {
    return one.id === other.id && one.key === other.key && this.isSameAssignment(one, other);
  }

  private isSameAssignment(one: MoodleWork, other: MoodleWork): boolean {
    if (one.assignment === other.assignment) return one.assignment !== null || isSameDownload(one, other);
    const isMixed = this.mixedDownloads.has(one.download) || one.download !== other.download;
    return isSameDownload(one, other) && (one.id === other.id || !isMixed);
  }
}

function toMoodleWork({ file, assignment }: Work): MoodleWork[] {
  const participant = findParticipant(file);
  return participant ? [{ file, assignment, ...participant, key: wordsKey(participant.name) }] : [];
}

/** If several Moodle assignments were unpacked into one folder, most names have another id in each. */
function holdsSeveralAssignments(works: readonly MoodleWork[]): boolean {
  const names = [...Map.groupBy(works, ({ key }) => key).values()];
  const withChangingIds = names.filter((own) =>
    [...Map.groupBy(own, ({ assignment }) => assignment).values()].every((part) => countIds(part) < countIds(own)),
  );
  return withChangingIds.length > names.length / 2;
}

function countIds(works: readonly MoodleWork[]): number {
  return new Set(works.map(({ id }) => id)).size;
}
