// Suggests what to do after a lesson or challenge in a course.

import type { Language } from '../../common/model/text.ts';
import { wordings } from '../messages/wordings.ts';
import { type Course, chapterEntries, isChallenge, pathStops, stopEntries } from './course.ts';

export interface Suggestion {
  /** The command without the leading `inbox-sim`. */
  readonly command: string;
  readonly why: string;
}

/**
 * Returns suggestions after a lesson or challenge on the learning path, with the main one first. Empty for any other
 * id.
 */
export function nextOnPath(course: Course, id: string, language: Language): Suggestion[] {
  const { path = [], final } = course;
  const texts = wordings[language].nextLesson;
  const stops = pathStops(course);
  const index = stops.findIndex((stop) => stopEntries(stop).some((entry) => entry.id === id));
  const stop = stops[index];
  if (!stop) return [];
  // After the lesson itself the index is -1, so the first challenge comes next.
  const challengeIndex = stop.challenges.findIndex((entry) => entry.id === id);
  const challenge = stop.challenges[challengeIndex + 1];
  if (challenge) return [{ command: `run ${challenge.id}`, why: texts.challenge[challenge.challenge] }];
  // Homework is optional, so the path comes first.
  const homework = path[index]?.homework.length ? [{ command: 'list homework', why: texts.homework }] : [];
  const nextStop = path[index + 1];
  const nextStopNumber = index + 2;
  if (nextStop)
    return [{ command: `run ${nextStop.lesson.id}`, why: texts.lesson(nextStopNumber, path.length) }, ...homework];
  const finalChallenge = stop === final ? undefined : final?.challenges[0];
  if (finalChallenge) return [{ command: `run ${finalChallenge.id}`, why: texts.final }, ...homework];
  const recap = course.recap ? [{ command: 'list recap', why: texts.recap }] : [];
  if (course.chapters.length > 0) return [...recap, { command: 'list deeper', why: texts.end }, ...homework];
  return [...recap, ...(homework.length > 0 ? homework : [afterCourse(course, language)])];
}

/** Suggests the path's next lesson to a student who has read the lesson `id`, and leaves its challenge for later. */
export function lessonAfterChallenge({ path = [] }: Course, id: string, language: Language): Suggestion[] {
  const index = path.findIndex(({ lesson }) => lesson.id === id);
  const nextStop = index < 0 ? undefined : path[index + 1];
  const why = wordings[language].nextLesson.lesson(index + 2, path.length);
  return nextStop ? [{ command: `run ${nextStop.lesson.id}`, why }] : [];
}

/** Suggests the first lesson to a student who has opened a later one of the path, and has read none before it. */
export function startOfPath(
  { path = [] }: Course,
  id: string,
  done: readonly string[],
  language: Language,
): Suggestion[] {
  const index = path.findIndex(({ lesson }) => lesson.id === id);
  const earlierIds = path.slice(0, Math.max(0, index)).map(({ lesson }) => lesson.id);
  const [firstId] = earlierIds;
  if (!firstId || earlierIds.some((earlierId) => done.includes(earlierId))) return [];
  return [{ command: `run ${firstId}`, why: wordings[language].nextLesson.start(path.length) }];
}

/** Suggests a lesson's companion lesson and, for a lesson or challenge in a chapter, what comes next. */
export function nextInChapters(course: Course, id: string, language: Language): Suggestion[] {
  const { suggestions } = wordings[language].runReport;
  const entries = course.chapters.flatMap(chapterEntries);
  const index = entries.findIndex((entry) => entry.id === id);
  const companion = course.twins.find((pair) => pair.includes(id))?.find((other) => other !== id);
  const suggestCompanion = ({ isNext }: { isNext: boolean }) =>
    companion ? [{ command: `run ${companion}`, why: suggestions.pairedLesson(isNext) }] : [];
  if (index < 0) {
    const isAlreadySuggested = nextOnPath(course, id, language).some(({ command }) => command === `run ${companion}`);
    return isAlreadySuggested ? [] : suggestCompanion({ isNext: false });
  }
  const laterEntries = entries.slice(index + 1);
  const [nextEntry] = laterEntries;
  // A chapter's challenge is optional, so the lesson after it is suggested too.
  const nextLessonId = laterEntries.find((entry) => !isChallenge(entry))?.id;
  return [
    ...(nextEntry?.challenge
      ? [{ command: `run ${nextEntry.id}`, why: wordings[language].nextLesson.optionalChallenge }]
      : []),
    ...suggestCompanion({ isNext: companion === nextLessonId }),
    ...(nextLessonId === undefined ? [afterCourse(course, language)] : []),
    ...(nextLessonId && nextLessonId !== companion ? [{ command: `run ${nextLessonId}`, why: suggestions.next }] : []),
  ];
}

/** Returns everything that the course suggests after a lesson or challenge, with the main suggestion first. */
export function nextInCourse(course: Course, id: string, language: Language): Suggestion[] {
  return [...nextOnPath(course, id, language), ...nextInChapters(course, id, language)];
}

function afterCourse({ homework }: Course, language: Language): Suggestion {
  return homework.length > 0
    ? { command: 'list homework', why: wordings[language].nextLesson.homeworkNext }
    : { command: 'new my-scenario', why: wordings[language].runReport.suggestions.newScenario };
}
