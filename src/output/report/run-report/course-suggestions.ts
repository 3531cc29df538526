// Suggests what to do after a lesson or challenge in a course.

import type { Language } from '../../../common/model/text.js';
import { type Course, courseLessons } from '../../../simulator/course/course.js';
import { courseWordings } from '../../wording/course-wordings.js';
import { pathWordings } from '../../wording/path-wordings.js';
import { wordings } from '../../wording/wordings.js';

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
  const { path = [] } = course;
  const texts = pathWordings[language].next;
  const index = path.findIndex(({ lesson, challenges }) => [lesson, ...challenges].some((each) => each.id === id));
  const [stop, following] = [path[index], path[index + 1]];
  if (!stop) return [];
  const challenge = stop.challenges[stop.challenges.findIndex((each) => each.id === id) + 1];
  if (challenge) return [{ command: `run ${challenge.id}`, why: texts.challenge[challenge.challenge] }];
  const homework = stop.homework.length > 0 ? [{ command: 'list homework', why: texts.homework }] : [];
  if (following)
    return [...homework, { command: `run ${following.lesson.id}`, why: texts.lesson(index + 2, path.length) }];
  if (course.chapters.length > 0) return [...homework, { command: 'list deeper', why: texts.end }];
  return homework.length > 0 ? homework : [afterCourse(course, language)];
}

/** Suggests a lesson's companion lesson and, if the lesson is in a chapter, what comes next. */
export function nextInChapters(course: Course, id: string, language: Language): Suggestion[] {
  const { suggestions } = wordings[language].story;
  const lessons = courseLessons({ chapters: course.chapters }).map((lesson) => lesson.id);
  const twin = course.twins.find((pair) => pair.includes(id))?.find((other) => other !== id);
  const offerTwin = (isNext: boolean) => (twin ? [{ command: `run ${twin}`, why: suggestions.twin(isNext) }] : []);
  if (!lessons.includes(id))
    return nextOnPath(course, id, language).some(({ command }) => command === `run ${twin}`) ? [] : offerTwin(false);
  const next = lessons[lessons.indexOf(id) + 1];
  return [
    ...offerTwin(twin === next),
    ...(next === undefined ? [afterCourse(course, language)] : []),
    ...(next && next !== twin ? [{ command: `run ${next}`, why: suggestions.next }] : []),
  ];
}

function afterCourse({ homework }: Course, language: Language): Suggestion {
  return homework.length > 0
    ? { command: 'list homework', why: courseWordings[language].homeworkNext }
    : { command: 'new my-scenario', why: wordings[language].story.suggestions.newScenario };
}
