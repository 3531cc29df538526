import { cleanName } from '../results-file.ts';

/** The student whose name Moodle put on a downloaded folder or file. */
export interface Participant {
  readonly name: string;
  /** Identifies the student within one Moodle assignment. It is neither a user id nor an ID number. */
  readonly id: string;
  /** The folder into which the assignment was unpacked, with a slash before each segment. */
  readonly download: string;
}

export function splitPath(file: string): string[] {
  return file.split(/[/\\]/).filter((part) => part !== '' && part !== '.');
}

/** The outermost match counts, because the student chooses the names inside it. */
export function findParticipant(file: string): Participant | null {
  let download = '';
  for (const part of splitPath(file)) {
    const [, name, id] = /^(.+?)_(\d+)_assignsubmission_/.exec(part) ?? [];
    if (name && id) return { name: cleanName(name), id, download };
    if (part !== '..') download += `/${part}`;
  }
  return null;
}

/** A report may spell a folder's path from another working directory. */
export function isSameDownload(one: Participant, other: Participant): boolean {
  return one.download.endsWith(other.download) || other.download.endsWith(one.download);
}
