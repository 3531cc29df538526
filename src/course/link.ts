import { platform } from '#platform';
import type { FileProblem } from '../model/diagnostic.js';
import type { LocalText } from '../model/text.js';
import { toLocalText } from '../scenario/yaml/collections.js';
import { nearest } from '../scenario/yaml/nearest.js';
import type { Located, Reader } from '../scenario/yaml/reader.js';
import type { CatalogueEntry, Chapter, Course } from './course.js';
import type { ReadChapter, ReadCourse } from './grammar.js';
import { courseLimits } from './limits.js';
import { expected, lessonProblems } from './texts.js';

export type LessonProblem = FileProblem | 'not-lesson' | 'invalid';

/** Where a course finds its lessons. */
export interface LessonSources {
  readonly bundled: readonly CatalogueEntry[];
  /** Takes a path as the course file has it. */
  load(path: string): CatalogueEntry | LessonProblem;
  exists(path: string): boolean;
}

/** Finds the lessons of a course. The result counts only without errors. */
export class CourseLinker {
  readonly #lessonIds = new Set<string>();
  readonly #chapterIds = new Set<string>();
  #isLessonMissing = false;

  constructor(
    private readonly reader: Reader,
    private readonly sources: LessonSources,
  ) {}

  link({ id, title, about, chapters, twins = [], homework }: ReadCourse): Course | undefined {
    const { reader } = this;
    const surplus = chapters.value.flatMap(({ lessons }) => lessons.value)[courseLimits.lessons];
    if (surplus) return reader.wrongValue(surplus.span, expected.fewerLessons);
    if (homework && homework.value.length > courseLimits.homework)
      reader.wrongValue(homework.span, expected.fewerTasks);
    if (chapters.value.length === 0 && !reader.hasReportedIn(chapters.span))
      reader.wrongValue(chapters.span, expected.someChapter);
    if (homework?.value.length) this.#chapterIds.add('homework');
    this.#isLessonMissing = reader.hasReportedIn(chapters.span);
    return {
      id: id?.value ?? `course-${platform.sha256(title.en.trim()).slice(0, 8)}`,
      title: toLocalText(title),
      about: about ? toLocalText(about) : null,
      chapters: chapters.value.map((chapter, index) => this.#chapter(chapter, index + 1)),
      twins: twins.map((pair) => this.#twins(pair)),
      homework: (homework?.value ?? []).map((task) => ({
        title: toLocalText(task.title),
        text: toLocalText(task.text),
        commands: (task.commands ?? []).map(({ value }) => value),
      })),
    };
  }

  #chapter({ id, title, lessons }: ReadChapter, number: number): Chapter {
    const name = id?.value ?? `chapter-${number}`;
    if (this.#chapterIds.has(name)) this.reader.report('duplicate-name', (id ?? title).span, { what: 'chapter', name });
    this.#chapterIds.add(name);
    if (lessons.value.length === 0 && !this.reader.hasReportedIn(lessons.span))
      this.reader.wrongValue(lessons.span, expected.someLesson);
    return { id: name, title: toLocalText(title), lessons: lessons.value.flatMap((each) => this.#lesson(each) ?? []) };
  }

  #lesson(name: Located<string>): CatalogueEntry | undefined {
    const entry = /[/\\]|\.ya?ml$/i.test(name.value) ? this.#ownLesson(name) : this.#bundledLesson(name);
    if (!entry) this.#isLessonMissing = true;
    else if (this.#lessonIds.has(entry.id))
      this.reader.report('duplicate-name', name.span, { what: 'lesson', name: entry.id });
    else this.#lessonIds.add(entry.id);
    return entry;
  }

  #bundledLesson(name: Located<string>): CatalogueEntry | undefined {
    const { bundled } = this.sources;
    const entry = bundled.find(({ id }) => id === name.value);
    if (entry) return entry;
    if (this.#suggestPath(name)) return undefined;
    const ids = bundled.map(({ id }) => id);
    return this.reader.wrongValue(name.span, expected.knownLesson(nearest(name.value, ids)[0]), name.value);
  }

  #ownLesson(name: Located<string>): CatalogueEntry | undefined {
    const loaded = this.sources.load(name.value);
    if (typeof loaded !== 'string' && loaded.id !== 'index') return loaded;
    if (loaded === 'missing' && this.#suggestPath(name)) return undefined;
    const problem = typeof loaded === 'string' ? loaded : 'reserved-id';
    const own: Partial<Record<string, LocalText>> = lessonProblems;
    return this.reader.report('unusable-file', name.span, {
      file: name.value,
      why: own[problem] ?? (problem as FileProblem),
    });
  }

  /** Reports an own lesson that is named by its id, or without its ending. */
  #suggestPath({ value, span }: Located<string>): boolean {
    const path = [`${value}.yaml`, `${value}.yml`, `lessons/${value}.yaml`].find((each) => this.sources.exists(each));
    if (path !== undefined) this.reader.wrongValue(span, expected.pathOfFile(path), value);
    return path !== undefined;
  }

  #twins({ value: pair, span }: Located<readonly Located<string>[]>): string[] {
    const ids = pair.map(({ value }) => value);
    if ((ids.length !== 2 || ids[0] === ids[1]) && !this.reader.hasReportedIn(span))
      this.reader.wrongValue(span, expected.pair);
    for (const name of this.#isLessonMissing ? [] : pair)
      if (!this.#lessonIds.has(name.value)) this.reader.unknownName('lesson', name, [...this.#lessonIds]);
    return ids;
  }
}
