// The files that hold a student's code. Each version of a challenge's starter code has its own.

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isObject } from '../../../common/base/is-object.ts';
import { courseEntries } from '../../../simulator/catalog/course.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import type { ChallengePart } from '../../../simulator/scenario/challenge.ts';
import { readState, type StateData, type StoredState, statePath } from '../../../terminal/files/state-folder.ts';

export interface DraftFile extends StoredState {
  /** Where changes are saved. Null if there is no state folder. */
  readonly path: string | null;
  /** The id of the challenge's course. Undefined for a file that is run by its path. */
  readonly course: string | undefined;
  /** The latest draft for other starter code. If `path` does not exist yet, `data` comes from it. */
  readonly earlierPath: string | null;
  readonly isCarriedOver: boolean;
}

const hashSuffix = /-[0-9a-f]{8}\.json$/;

export function openDraftFile({ file, scenario }: LoadedScenario, parts: readonly ChallengePart[]): DraftFile {
  const path = draftPath(scenario.id, parts);
  const course = courseEntries(currentCourse()).some(({ id }) => id === file.target) ? currentCourse().id : undefined;
  const stored = readState(path, isValidDraft);
  // A draft without a course may belong to any. Releases up to 0.14.0 stored none.
  const earlier = listOtherVersions(path)
    .map((otherPath) => ({ path: otherPath, ...readState(otherPath, isValidDraft) }))
    .find(({ data }) => data.texts && (!data.course || !course || data.course === course));
  const carriedOver = stored.failure === null && !stored.data.texts ? earlier : undefined;
  const { data, failure } = carriedOver ?? stored;
  return { data, failure, path, course, earlierPath: earlier?.path ?? null, isCarriedOver: carriedOver !== undefined };
}

/** The name has a hash of the starter code, because two courses may share a challenge id. */
function draftPath(id: string, parts: readonly ChallengePart[]): string | null {
  const starterCode = parts.map((part) => [part.id, part.start]);
  const hash = createHash('sha256').update(JSON.stringify([id, starterCode]));
  const safeId = id.replace(/[^\w-]/g, '_').slice(0, 60);
  const shortHash = hash.digest('hex').slice(0, 8);
  return statePath(process.env, 'challenges', `${safeId}-${shortHash}.json`);
}

/** Returns the other drafts of the same challenge id, the most recently edited first. */
function listOtherVersions(path: string | null): string[] {
  if (path === null) return [];
  const ownName = basename(path);
  const isOtherVersion = (name: string) =>
    name !== ownName && name.replace(hashSuffix, '') === ownName.replace(hashSuffix, '');
  try {
    return readdirSync(dirname(path))
      .filter(isOtherVersion)
      .map((name) => join(dirname(path), name))
      .filter(existsSync)
      .toSorted((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs);
  } catch {
    // Reading or writing `path` reports a problem with the folder.
    return [];
  }
}

function isValidDraft({ texts }: StateData): boolean {
  return isObject(texts) && Object.values(texts).every((text) => typeof text === 'string');
}
