import { platform } from '#platform';
import type { FileProblem } from '../../common/model/diagnostic.ts';
import { LANGUAGES, type LocalText } from '../../common/model/text.ts';
import { toLocalText } from '../../common/yaml/collections.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import type { Located, Reader } from '../../common/yaml/reader.ts';
import {
  type CatalogEntry,
  type ChallengeEntry,
  type Chapter,
  type Course,
  type FinalStop,
  isChallenge,
  type PathStop,
  type RecapRule,
} from '../../simulator/catalog/course.ts';
import { courseLimits } from '../limits.ts';
import { wrapRecap } from '../recap.ts';
import type { ParsedChapter, ParsedCourse, ParsedRule, ParsedStop, ParsedTask } from './grammar.ts';
import { expected, lessonProblems } from './texts.ts';

export type LessonProblem = FileProblem | 'not-lesson' | 'invalid';

const slashOrYamlExtension = /[/\\]|\.ya?ml$/i;

type EntryKind = 'lesson' | 'challenge';

/** Where a course finds its lessons and challenges. */
export interface LessonSources {
  readonly bundled: readonly CatalogEntry[];
  /** Loads a lesson by its path as written in the course file. */
  load(path: string): CatalogEntry | LessonProblem;
  exists(path: string): boolean;
}

/** Resolves the lessons that a course refers to. The result is valid only if no errors were reported. */
export class CourseLinker {
  private readonly reader: Reader;
  private readonly sources: LessonSources;
  readonly #lessonIds = new Set<string>();
  readonly #challengeIds = new Set<string>();
  readonly #onPath = new Set<string>();
  readonly #chapterIds = new Set<string>();
  #isLessonMissing = false;

  constructor(reader: Reader, sources: LessonSources) {
    this.reader = reader;
    this.sources = sources;
  }

  link(parsed: ParsedCourse): Course | undefined {
    const { id, title, about, path, final, recap, chapters, twins: lessonPairs = [], homework } = parsed;
    const { reader } = this;
    if (!this.#checkSizes(parsed)) return undefined;
    for (const key of ['final', 'recap'] as const) {
      const ending = parsed[key];
      if (ending && !path) reader.wrongValue(ending.span, expected.besidePath(key));
    }
    const stops = path?.value ?? [];
    const tasks = [...stops.flatMap((stop) => stop.homework?.value ?? []), ...(homework?.value ?? [])];
    // Reserve these ids: `list` and the table of contents use them alongside the chapter ids.
    if (tasks.length > 0) this.#chapterIds.add('homework');
    if (path) this.#chapterIds.add('path').add('deeper');
    if (recap) this.#chapterIds.add('recap');
    this.#isLessonMissing = [chapters, path].some((part) => part && reader.hasReportedIn(part.span));
    return {
      id: id?.value ?? `course-${platform.sha256(title.en.trim()).slice(0, 8)}`,
      title: toLocalText(title),
      about: about ? toLocalText(about) : null,
      ...(path && { path: stops.flatMap((stop) => this.#linkStop(stop, tasks) ?? []) }),
      ...(final && { final: this.#linkFinal(final) }),
      chapters: chapters.value.map((chapter, index) => this.#linkChapter(chapter, index + 1)),
      ...(recap && { recap: this.#linkRecap(recap) }),
      twins: lessonPairs.map((pair) => this.#linkLessonPair(pair)),
      homework: tasks.map((task) => ({
        title: toLocalText(task.title),
        text: toLocalText(task.text),
        commands: (task.commands ?? []).map(({ value }) => value),
      })),
    };
  }

  /** Returns false if the course names too many files to load them. */
  #checkSizes({ path, chapters, homework }: ParsedCourse): boolean {
    const { reader } = this;
    const stops = path?.value ?? [];
    const lessons = [...stops.map(({ lesson }) => lesson), ...chapters.value.flatMap(({ lessons }) => lessons.value)];
    const challenges = [...stops, ...chapters.value].flatMap(({ challenge = [] }) => challenge);
    const excessLesson = lessons[courseLimits.lessons];
    const excessChallenge = challenges[courseLimits.challenges];
    if (excessLesson) reader.wrongValue(excessLesson.span, expected.fewerLessons);
    if (excessChallenge) reader.wrongValue(excessChallenge.span, expected.fewerChallenges);
    if (excessLesson || excessChallenge) return false;
    const taskLists = [...stops.map((stop) => stop.homework), homework];
    const listSpanPerTask = taskLists.flatMap((tasks) => tasks?.value.map(() => tasks.span) ?? []);
    const excessTaskSpan = listSpanPerTask[courseLimits.homework];
    if (excessTaskSpan) reader.wrongValue(excessTaskSpan, expected.fewerTasks);
    const { value, span } = path ?? chapters;
    if (value.length === 0 && !reader.hasReportedIn(span))
      reader.wrongValue(span, path ? expected.someStop : expected.someChapter);
    return true;
  }

  #linkStop(
    { lesson, minutes, challenge = [], homework }: ParsedStop,
    tasks: readonly ParsedTask[],
  ): PathStop | undefined {
    const entry = this.#linkLesson(lesson);
    const challenges = challenge.flatMap((name) => this.#linkChallenge(name) ?? []);
    if (!entry) return undefined;
    this.#onPath.add(entry.id);
    const indexes = (homework?.value ?? []).map((task) => tasks.indexOf(task));
    return { lesson: entry, minutes: minutes.value, challenges, homework: indexes };
  }

  #linkFinal({ value: { challenge, minutes } }: NonNullable<ParsedCourse['final']>): FinalStop {
    const entry = this.#linkChallenge(challenge);
    return { minutes: minutes.value, challenges: entry ? [entry] : [] };
  }

  #linkRecap({ value, span }: Located<readonly ParsedRule[]>): RecapRule[] {
    const { reader } = this;
    const rules = value.map(({ rule, lesson }) => ({
      text: toLocalText(rule),
      ...(lesson && { lesson: lesson.value }),
    }));
    const lines = Math.max(
      ...LANGUAGES.map((language) => wrapRecap(rules, language, courseLimits.recapColumns).length),
    );
    if (lines === 0 && !reader.hasReportedIn(span)) reader.wrongValue(span, expected.someRule);
    if (lines > courseLimits.recapLines) reader.wrongValue(span, expected.shorterRecap(lines));
    this.#checkLessonIds(value.flatMap(({ lesson }) => lesson ?? []));
    return rules;
  }

  #linkChapter({ id, title, audience, lessons, challenge = [] }: ParsedChapter, number: number): Chapter {
    const name = id?.value ?? `chapter-${number}`;
    if (this.#chapterIds.has(name)) this.reader.report('duplicate-name', (id ?? title).span, { what: 'chapter', name });
    this.#chapterIds.add(name);
    if (lessons.value.length === 0 && !this.reader.hasReportedIn(lessons.span))
      this.reader.wrongValue(lessons.span, expected.someLesson);
    return {
      id: name,
      title: toLocalText(title),
      ...(audience && { audience: toLocalText(audience) }),
      lessons: lessons.value.flatMap((lesson) => this.#linkLesson(lesson, { isInChapter: true }) ?? []),
      ...(challenge.length > 0 && { challenges: challenge.flatMap((entry) => this.#linkChallenge(entry) ?? []) }),
    };
  }

  #linkLesson(name: Located<string>, { isInChapter = false } = {}): CatalogEntry | undefined {
    let entry = this.#resolveEntry(name, 'lesson');
    if (entry && isChallenge(entry)) entry = this.reader.wrongValue(name.span, expected.notChallenge, name.value);
    if (!entry) this.#isLessonMissing = true;
    else if (isInChapter && this.#onPath.has(entry.id))
      this.reader.wrongValue(name.span, expected.notOnPath, name.value);
    else if (this.#checkUniqueId(entry, name)) this.#lessonIds.add(entry.id);
    return entry;
  }

  #linkChallenge(name: Located<string>): ChallengeEntry | undefined {
    const entry = this.#resolveEntry(name, 'challenge');
    if (!entry) return undefined;
    if (!isChallenge(entry)) return this.reader.wrongValue(name.span, expected.notLesson, name.value);
    if (this.#checkUniqueId(entry, name)) this.#challengeIds.add(entry.id);
    return entry;
  }

  /**
   * Reports a duplicate id and returns false. Lessons and challenges share one id namespace, because commands and URLs
   * accept both.
   */
  #checkUniqueId({ id, challenge }: CatalogEntry, { span }: Located<string>): boolean {
    const isNew = !this.#lessonIds.has(id) && !this.#challengeIds.has(id);
    if (!isNew) this.reader.report('duplicate-name', span, { what: challenge ? 'challenge' : 'lesson', name: id });
    return isNew;
  }

  #resolveEntry(name: Located<string>, kind: EntryKind): CatalogEntry | undefined {
    const isFilePath = slashOrYamlExtension.test(name.value);
    return isFilePath ? this.#customEntry(name, kind) : this.#bundledEntry(name, kind);
  }

  #bundledEntry(name: Located<string>, kind: EntryKind): CatalogEntry | undefined {
    const { bundled } = this.sources;
    const entry = bundled.find(({ id }) => id === name.value);
    if (entry) return entry;
    if (this.#suggestPath(name, kind)) return undefined;
    const ids = bundled
      .filter((bundledEntry) => isChallenge(bundledEntry) === (kind === 'challenge'))
      .map(({ id }) => id);
    const expectedKnownId = kind === 'challenge' ? expected.knownChallenge : expected.knownLesson;
    return this.reader.wrongValue(name.span, expectedKnownId(findSimilarNames(name.value, ids)[0]), name.value);
  }

  #customEntry(name: Located<string>, kind: EntryKind): CatalogEntry | undefined {
    const loaded = this.sources.load(name.value);
    if (typeof loaded !== 'string' && loaded.id !== 'index') return loaded;
    if (loaded === 'missing' && this.#suggestPath(name, kind)) return undefined;
    const problem = typeof loaded === 'string' ? loaded : 'reserved-id';
    const explanations: Partial<Record<string, LocalText>> = lessonProblems;
    return this.reader.report('unusable-file', name.span, {
      file: name.value,
      why: explanations[problem] ?? (problem as FileProblem),
    });
  }

  /** Suggests the full path if the course refers to a custom file by its id or without its extension. */
  #suggestPath({ value, span }: Located<string>, kind: EntryKind): boolean {
    const path = [`${value}.yaml`, `${value}.yml`, `${kind}s/${value}.yaml`].find((candidate) =>
      this.sources.exists(candidate),
    );
    if (path !== undefined) this.reader.wrongValue(span, expected.pathOfFile(path), value);
    return path !== undefined;
  }

  #linkLessonPair({ value: pair, span }: Located<readonly Located<string>[]>): string[] {
    const ids = pair.map(({ value }) => value);
    const isValidPair = ids.length === 2 && ids[0] !== ids[1];
    if (!isValidPair && !this.reader.hasReportedIn(span)) this.reader.wrongValue(span, expected.pair);
    this.#checkLessonIds(pair);
    return ids;
  }

  /** Call after the chapters are linked. */
  #checkLessonIds(names: readonly Located<string>[]): void {
    if (this.#isLessonMissing) return;
    for (const name of names)
      if (!this.#lessonIds.has(name.value)) this.reader.unknownName('lesson', name, [...this.#lessonIds]);
  }
}
