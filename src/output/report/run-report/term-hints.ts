import { widthOf } from '../../../common/text/layout.js';
import { courseLessons } from '../../../simulator/course/course.js';
import { currentCourse } from '../../../simulator/course/current-course.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import { type GlossaryTerm, glossaries, termsInSentence } from '../../wording/glossary.js';
import { type Formatter, indent } from '../formatter.js';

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
const explainedIn: Readonly<Record<string, readonly GlossaryTerm[]>> = {
  'kafka-from-zero': [...basicTerms, 'committed offset', 'marker', 'invariant'],
  'order-without-event': ['dual write'],
  'outbox-keeps-the-order': ['outbox', 'relay'],
  'poison-record': ['poison record', 'lag'],
};

/** A newcomer may run these before any other lesson. */
const entryLessons = ['kafka-from-zero', 'duplicate-900'];

function termsIntroducedBefore(id: string): GlossaryTerm[] {
  if (entryLessons.includes(id)) return [];
  const course = currentCourse();
  const ids = courseLessons(course).map((lesson) => lesson.id);
  const earlier = ids.slice(0, Math.max(0, ids.indexOf(id)));
  const isLater = course.chapters.slice(1).some(({ lessons }) => lessons.some((lesson) => lesson.id === id));
  return [
    ...(isLater ? basicTerms : []),
    ...earlier.flatMap((each) => (Object.hasOwn(explainedIn, each) && explainedIn[each]) || []),
  ];
}

/** The right margin for hints, the same as for step results. */
const lastColumn = 80;

// biome-ignore lint/suspicious/noControlCharactersInRegex: it matches the escape sequences of colours.
const colorCodes = /\u001b\[[\d;]*m/g;

/**
 * Adds an `explain` hint below the lesson block in which a term first appears. The hint is right-aligned and replaces
 * the blank line before the next block, so the report gets no longer. Pass every block through {@link next}, in order.
 */
export class TermHints {
  readonly #known: Set<GlossaryTerm>;
  /** Names that must not be mistaken for terms: a participant may be called `publisher` or `consumer`. */
  readonly #names: ReadonlySet<string>;
  /** The terms that have appeared but have no hint yet. */
  readonly #waiting: GlossaryTerm[] = [];
  #endsWithHint = false;

  constructor(
    { id, processes, actors }: Scenario,
    readonly format: Formatter,
  ) {
    this.#known = new Set([...everydayTerms, ...termsIntroducedBefore(id)]);
    this.#names = new Set([...processes, ...actors].map(({ name }) => name));
  }

  /** Replaces the block's leading blank line with a hint. */
  next(block: string): string {
    if (block === '') return '';
    const isReplaced = this.#endsWithHint;
    this.#endsWithHint = false;
    if (!block.startsWith('\n')) return block;
    return (isReplaced ? '' : this.#hintLine() || '\n') + block.slice(1);
  }

  /** Collects the terms in a block. Call it after {@link next}. */
  read(block: string): void {
    const plain = block.replace(colorCodes, '');
    for (const { term, start, end } of termsInSentence(plain, this.format.language)) {
      if (this.#known.has(term) || this.#names.has(plain.slice(start, end))) continue;
      this.#known.add(term);
      this.#waiting.push(term);
    }
  }

  /** Returns the hint immediately. Use it after a block that is always followed by a blank line. */
  now(): string {
    const line = this.#hintLine();
    this.#endsWithHint = line !== '';
    return line;
  }

  /**
   * Builds a hint with as many pending terms as fit. Empty if there are none, or if the screen is too narrow for the
   * command.
   */
  #hintLine(): string {
    const { words, options, language, columns, paint } = this.format;
    for (let count = this.#waiting.length; count > 0; count--) {
      const names = this.#waiting.slice(0, count).map((term) => glossaries[language][term].name.replaceAll(' ', '-'));
      const args = `explain ${names.join(' ')}`;
      const text = words.newTerms(options.toCommand?.(args) ?? `inbox-sim ${args}`, count);
      const margin = Math.min(columns, lastColumn) - widthOf(text);
      if (margin < indent) continue;
      this.#waiting.splice(0, count);
      return `${' '.repeat(margin)}${paint.quiet(text)}\n`;
    }
    return '';
  }
}
