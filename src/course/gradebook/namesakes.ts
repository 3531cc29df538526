// Separates students who have the same name, by the ids in Moodle's folder names.

import { findParticipant, isSameDownload, type Participant } from './moodle-participant.ts';
import { wordsKey } from './path-names.ts';

export interface Work {
  readonly file: string;
  /** Null for a folder, and for a file that was not graded. */
  readonly assignment: string | null;
}

interface MoodleWork extends Work, Participant {
  readonly key: string;
}

export class Namesakes {
  /** For each shared name, the files of the first assignment that shows the most students. They define the rows. */
  private readonly byName = new Map<string, MoodleWork[]>();
  private readonly mixedDownloads = new Set<string>();

  constructor(allWorks: readonly Work[]) {
    const toKey = ({ download, id, key, assignment }: MoodleWork) => JSON.stringify([download, id, key, assignment]);
    const distinctWorks = [...new Map(allWorks.flatMap(toMoodleWork).map((work) => [toKey(work), work])).values()];
    for (const [download, works] of Map.groupBy(distinctWorks, (work) => work.download))
      if (holdsSeveralAssignments(works)) this.mixedDownloads.add(download);
    for (const [key, works] of Map.groupBy(distinctWorks, (work) => work.key)) {
      const groups = works.map((work) => works.filter((other) => this.isSameAssignment(work, other)));
      const [largest = []] = groups.sort((one, other) => countIds(other) - countIds(one));
      if (countIds(largest) > 1) this.byName.set(key, largest);
    }
  }

  /**
   * Returns the rows that the work of the student with this `name` may belong to, or null if the name is unique.
   * `isNamedByTeacher` says that the teacher copied the file's name from a student's folder, so that its id is valid
   * outside the download.
   */
  findRows(name: string, work: Work, isNamedByTeacher = false): string[] | null {
    const namesakes = this.byName.get(wordsKey(name));
    if (!namesakes) return null;
    const [own] = toMoodleWork(work);
    const match =
      own && namesakes.find((other) => own.id === other.id && (isNamedByTeacher || this.isSameAssignment(own, other)));
    return [...new Set((match ? [match] : namesakes).map((other) => `${other.name} (${other.id})`))];
  }

  private isSameAssignment(one: MoodleWork, other: MoodleWork): boolean {
    if (one.assignment !== null && one.assignment === other.assignment) return true;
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
  const withChangingIds = names.filter((own) => {
    const graded = own.filter(({ assignment }) => assignment !== null);
    const parts = [...Map.groupBy(graded, ({ assignment }) => assignment).values()];
    return countIds(own) > 1 && parts.every((part) => countIds(part) < countIds(own));
  });
  return names.length > 1 && withChangingIds.length > names.length / 2;
}

function countIds(works: readonly MoodleWork[]): number {
  return new Set(works.map(({ id }) => id)).size;
}
