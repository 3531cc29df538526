import { widthOf } from '../../../common/text/layout.ts';
import { withoutColors } from '../../../common/text/paint.ts';
import { courseLessons } from '../../catalog/course.ts';
import { currentCourse } from '../../catalog/current-course.ts';
import { type GlossaryTerm, glossaries, termsInSentence } from '../../messages/glossary.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Formatter } from '../formatter.ts';

/** Terms that get no hint, because backend developers know them or the context explains them. */
const everydayTerms = ['kafka', 'event', 'record', 'log', 'duplicate', 'transaction', 'commit', 'rollback'] as const;

/** Terms that the first chapter introduces and nearly every later lesson mentions. */
const basicTerms = [
  'broker',
  'topic',
  'partition',
  'offset',
  'position',
  'producer',
  'consumer',
  'consumer group',
  'redelivery',
  'inbox',
] as const;

/** The terms that each lesson explains in its own text. Later lessons in the course show no hints for them. */
const explainedIn = new Map<string, readonly GlossaryTerm[]>([
  ['kafka-from-zero', [...basicTerms, 'committed offset', 'marker', 'invariant']],
  ['order-without-event', ['dual write']],
  ['outbox-keeps-the-order', ['outbox', 'relay']],
  ['poison-record', ['poison record', 'lag']],
]);

/** A newcomer may run these before any other lesson. */
const entryLessons = ['kafka-from-zero', 'duplicate-900'];

function termsIntroducedBefore(id: string): GlossaryTerm[] {
  if (entryLessons.includes(id)) return [];
  const course = currentCourse();
  const ids = courseLessons(course).map((lesson) => lesson.id);
  const earlierLessonIds = ids.slice(0, Math.max(0, ids.indexOf(id)));
  const isAfterFirstChapter = course.chapters
    .slice(1)
    .some(({ lessons }) => lessons.some((lesson) => lesson.id === id));
  return [
    ...(isAfterFirstChapter ? basicTerms : []),
    ...earlierLessonIds.flatMap((lessonId) => explainedIn.get(lessonId) ?? []),
  ];
}

/** Collects the glossary terms that a lesson's report uses, for one `explain` hint at its end. */
export class TermHints {
  readonly format: Formatter;
  readonly #knownTerms: Set<GlossaryTerm>;
  /** Names that must not be mistaken for terms: a participant may be called `publisher` or `consumer`. */
  readonly #names: ReadonlySet<string>;
  /** In order of first appearance. */
  readonly #newTerms: GlossaryTerm[] = [];

  constructor({ id, processes, actors }: Scenario, format: Formatter) {
    this.format = format;
    this.#knownTerms = new Set([...everydayTerms, ...termsIntroducedBefore(id)]);
    this.#names = new Set([...processes, ...actors].map(({ name }) => name));
  }

  read(block: string): void {
    const plain = withoutColors(block);
    for (const { term, start, end } of termsInSentence(plain, this.format.language)) {
      if (this.#knownTerms.has(term) || this.#names.has(plain.slice(start, end))) continue;
      this.#knownTerms.add(term);
      this.#newTerms.push(term);
    }
  }

  /** Returns a line with as many terms as fit, or no line if the screen is too narrow for the command. */
  hintLines(): string[] {
    const { words, options, language, columns, paint } = this.format;
    for (let count = this.#newTerms.length; count > 0; count--) {
      const names = this.#newTerms.slice(0, count).map((term) => glossaries[language][term].name.replaceAll(' ', '-'));
      const args = `explain ${names.join(' ')}`;
      const text = words.newTerms(options.toCommand?.(args) ?? `inbox-sim ${args}`, count);
      if (widthOf(text) <= columns) return [paint.quiet(text)];
    }
    return [];
  }
}
