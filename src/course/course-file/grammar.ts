import { list, localText, mapping, oneOrMore, optional, required, withSpan } from '../../common/yaml/collections.ts';
import { described, integer, type Read, type Rule, textMatching } from '../../common/yaml/rules.ts';
import { courseLimits } from '../limits.ts';
import { expected } from './texts.ts';

// The grammar checks only the shape of a course file. `link.ts` finds the lessons afterwards.

const optionalKey = <T>(description: string, rule: Rule<T>) => optional(described(description, rule));
const requiredKey = <T>(description: string, rule: Rule<T>) => required(described(description, rule));

const singleLine = /^.{1,500}$/;

const idPattern = /^[a-z0-9][a-z0-9-]{0,63}$/;

const id = textMatching(idPattern, 'scenario-id');

const lesson = textMatching(singleLine, expected.lesson);

const challenge = textMatching(singleLine, expected.challenge);

const chapter = mapping({
  id: optionalKey(
    'The chapter id in URLs and in the JSON output of "list". The default is chapter-1, chapter-2 and so on.',
    id,
  ),
  title: requiredKey('The chapter heading.', localText),
  audience: optionalKey(
    'One sentence on who needs the chapter. The contents page shows it under the heading.',
    localText,
  ),
  lessons: requiredKey(
    'The lessons in reading order. Each is the id of a bundled lesson, or a scenario path relative to the course file.',
    withSpan(list(lesson)),
  ),
  challenge: optionalKey(
    'An optional challenge that ends the chapter, or a list of them. Each is the id of a bundled challenge, or the path of a scenario with the key "challenge".',
    oneOrMore(challenge),
  ),
});

const task = mapping({
  title: requiredKey('The task heading.', localText),
  text: requiredKey('What the student should do, and when the task counts as complete.', localText),
  commands: optionalKey(
    'Commands for the student to type. They are only shown, and never run.',
    oneOrMore(textMatching(singleLine, expected.command)),
  ),
});

const stop = mapping({
  lesson: requiredKey(
    'The lesson at this stage of the learning path: the id of a bundled lesson, or the path of a scenario. Do not list it in a chapter too.',
    lesson,
  ),
  minutes: requiredKey(
    'How long the lesson and its challenges take, without the homework.',
    integer(1, courseLimits.minutes),
  ),
  challenge: optionalKey(
    'The challenge that follows the lesson, or a list of them. Each is the id of a bundled challenge, or the path of a scenario with the key "challenge".',
    oneOrMore(challenge),
  ),
  homework: optionalKey('Homework that a student can start after this lesson.', withSpan(list(task))),
});

const finalStop = mapping({
  challenge: requiredKey(
    'The final challenge: the id of a bundled challenge, or the path of a scenario with the key "challenge".',
    challenge,
  ),
  minutes: requiredKey('How long the final challenge takes.', integer(1, courseLimits.minutes)),
});

const recapRule = mapping({
  rule: requiredKey('One rule to remember, in a sentence or two.', localText),
  lesson: optionalKey('The id of the lesson that shows what happens without this rule.', id),
});

export const courseFileGrammar = mapping({
  id: optionalKey(
    'Identifies the course in stored progress and in results files. The default is derived from the title, so without an id a new title starts a new course.',
    id,
  ),
  title: requiredKey('The name of the course.', localText),
  about: optionalKey('A few sentences under the title in the contents.', localText),
  path: optionalKey(
    'The learning path: a short list of essential lessons with time estimates. Students see it first, and the rest of the course is optional.',
    withSpan(list(stop)),
  ),
  final: optionalKey('A challenge that ends the learning path, and has no lesson of its own.', withSpan(finalStop)),
  recap: optionalKey(
    'The rules that a student takes away from the learning path. They follow its last challenge, and must fit on one screen.',
    withSpan(list(recapRule)),
  ),
  chapters: requiredKey(
    'The chapters in reading order. In a course with a path they cover advanced topics, and the list may be empty.',
    withSpan(list(chapter)),
  ),
  twins: optionalKey(
    'Pairs of lessons, by id, that differ in one detail. Each lesson suggests the other when it ends.',
    list(withSpan(list(id))),
  ),
  homework: optionalKey('Tasks that follow the last lesson.', withSpan(list(task))),
});

export type ParsedCourse = Read<typeof courseFileGrammar>;
export type ParsedStop = Read<typeof stop>;
export type ParsedTask = Read<typeof task>;
export type ParsedChapter = Read<typeof chapter>;
export type ParsedRule = Read<typeof recapRule>;
