// Chooses the schedules that the reader can step through.

import { packJson } from '../../../json-trace/packed-json.js';
import type { Picture } from '../../../picture/picture.js';
import type { FoundBug } from '../bugs.js';
import { weightOf } from '../outcome.js';
import { schedulePicture } from '../page.js';
import type { Ending } from '../verdict.js';
import type { Subject } from '../view.js';

/**
 * The size limit for embedded timelines, in characters of packed JSON. Each bug's representative timeline is always
 * included.
 */
export const mostStorySize = 2_000_000;

export interface Stories {
  /** The pictures, by schedule id. */
  readonly pictures: ReadonlyMap<string, Picture>;
  /** How many timelines did not fit into the file. */
  readonly leftOut: number;
}

export function storiesOf({ clean, played }: Ending, bugs: readonly FoundBug[], subject: Subject): Stories {
  const pictures = new Map<string, Picture>();
  if (!clean) return { pictures, leftOut: 0 };
  const clearest = bugs.map((bug) => bug.clearest);
  const unpassed = played.filter((each) => weightOf(each) !== 'passed');
  const wanted = [...new Set([...clearest, ...bugs.flatMap(({ shown }) => shown), ...unpassed])].filter(
    ({ start, happenings }) => start !== null && happenings.length > 0,
  );
  let size = 0;
  for (const each of wanted) {
    const picture = schedulePicture(each, clean, subject);
    size += JSON.stringify(packJson(picture)).length;
    if (size > mostStorySize && !clearest.includes(each)) break;
    pictures.set(each.schedule.id, picture);
  }
  return { pictures, leftOut: wanted.length - pictures.size };
}
