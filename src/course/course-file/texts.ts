import type { FileProblem } from '../../common/model/diagnostic.ts';
import { expectedText } from '../../common/model/expected.ts';
import type { LocalText } from '../../common/model/text.ts';
import { courseLimits } from '../limits.ts';

/** Diagnostic fragments that follow the word "expected". */
export const expected = {
  course: expectedText({
    en: 'a course with "title" and "chapters"',
    ru: 'описание курса с ключами "title" и "chapters"',
  }),
  lesson: expectedText({
    en: 'the id of a bundled lesson, or the path of a file such as lessons/my-lesson.yaml',
    ru: 'id встроенного урока или путь к файлу, например lessons/my-lesson.yaml',
  }),
  knownLesson: (similar: string | undefined) =>
    expectedText({
      en: `the id of a bundled lesson (${similar ? `did you mean ${similar}?` : 'see "inbox-sim list --all"'}) or, for your own lesson, the path of its file, such as lessons/my-lesson.yaml`,
      ru: `id встроенного урока (${similar ? `может быть, ${similar}?` : 'см. "inbox-sim list --all"'}), а для своего урока — путь к его файлу, например lessons/my-lesson.yaml`,
    }),
  challenge: expectedText({
    en: 'the id of a bundled challenge, or the path of a file such as challenges/my-challenge.yaml',
    ru: 'id встроенной задачи или путь к файлу, например challenges/my-challenge.yaml',
  }),
  knownChallenge: (similar: string | undefined) =>
    expectedText({
      en: `the id of a bundled challenge (${similar ? `did you mean ${similar}?` : 'see "inbox-sim list path"'}) or, for your own challenge, the path of its file`,
      ru: `id встроенной задачи (${similar ? `может быть, ${similar}?` : 'см. "inbox-sim list path"'}), а для своей задачи — путь к её файлу`,
    }),
  notChallenge: expectedText({
    en: 'a lesson (a challenge belongs in "path", under the "challenge" key of an entry)',
    ru: 'урок (задачу указывают в "path", в ключе "challenge" одного из этапов)',
  }),
  notLesson: expectedText({
    en: 'a challenge, which is a scenario with the key "challenge"',
    ru: 'задача, то есть сценарий с ключом "challenge"',
  }),
  notOnPath: expectedText({
    en: 'a lesson that is not on the path (the chapters list only the other lessons)',
    ru: 'урок не из маршрута (в главах перечисляют только остальные уроки)',
  }),
  someStop: expectedText({
    en: 'at least one entry with "lesson" and "minutes"',
    ru: 'хотя бы один этап с ключами "lesson" и "minutes"',
  }),
  besidePath: (key: string) =>
    expectedText({
      en: `"path" beside "${key}", because "${key}" ends the learning path`,
      ru: `ключ "path" рядом с "${key}", потому что "${key}" завершает маршрут`,
    }),
  someRule: expectedText({ en: 'at least one entry with "rule"', ru: 'хотя бы один пункт с ключом "rule"' }),
  shorterRecap: (lines: number) =>
    expectedText({
      en: `a recap that fits on one screen: at most ${courseLimits.recapLines} lines of ${courseLimits.recapColumns} columns, not ${lines}`,
      ru: `памятка на один экран: не больше ${courseLimits.recapLines} строк по ${courseLimits.recapColumns} символов, а сейчас строк ${lines}`,
    }),
  fewerChallenges: expectedText({
    en: `at most ${courseLimits.challenges} challenges`,
    ru: `не больше ${courseLimits.challenges} задач`,
  }),
  someChapter: expectedText({ en: 'at least one chapter', ru: 'хотя бы одна глава' }),
  someLesson: expectedText({ en: 'at least one lesson', ru: 'хотя бы один урок' }),
  fewerLessons: expectedText({
    en: `a course of at most ${courseLimits.lessons} lessons`,
    ru: `курс не больше чем из ${courseLimits.lessons} уроков`,
  }),
  fewerTasks: expectedText({
    en: `at most ${courseLimits.homework} tasks`,
    ru: `не больше ${courseLimits.homework} заданий`,
  }),
  pair: expectedText({ en: 'the ids of two different lessons', ru: 'пара id двух разных уроков' }),
  command: expectedText({ en: 'a command on one line', ru: 'команда в одну строку' }),
  pathOfFile: (path: string) =>
    expectedText({ en: `the path with its extension: ${path}`, ru: `путь вместе с расширением: ${path}` }),
};

/** Diagnostic fragments that follow "cannot use FILE:". */
export const lessonProblems = {
  outside: {
    en: 'the path must be relative and stay in the project: the nearest folder with .git, or else with package.json, or else the folder of the course file',
    ru: 'путь должен быть относительным и не выходить из проекта: это ближайшая папка с .git, иначе с package.json, иначе папка с файлом курса',
  },
  missing: {
    en: 'there is no such file; the path is relative to the folder of the course file',
    ru: 'такого файла нет; путь отсчитывается от папки с файлом курса',
  },
  'not-lesson': {
    en: 'it is not a scenario; a lesson has "id", "title" and "steps"',
    ru: 'это не сценарий; в уроке должны быть "id", "title" и "steps"',
  },
  invalid: { en: 'the lesson has errors', ru: 'в уроке есть ошибки' },
  'reserved-id': {
    en: 'its id is "index", and a site needs index.html for its contents; change the id',
    ru: 'у урока id "index", а index.html на сайте занят оглавлением; измените id',
  },
} satisfies Partial<Record<FileProblem, LocalText>> & Record<string, LocalText>;
