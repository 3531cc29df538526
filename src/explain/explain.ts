import type { Language } from '../common/model/text.ts';
import { padEnd, widthOf, wrapParagraph } from '../common/text/layout.ts';
import type { CatalogEntry } from '../simulator/catalog/course.ts';
import { allMeanings } from './meanings.ts';
import type { Term } from './term.ts';
import { TERM_KINDS, type TermKind } from './term-kinds.ts';
import { explainWordings } from './terms.ts';

/** Term kinds that are omitted from the term list because they have too many entries. */
const unlistedKinds: readonly TermKind[] = [
  'variant',
  'key',
  'service-key',
  'course-key',
  'value',
  'setting',
  'sqlstate',
];

/** The output of `explain <term>`: explanations with examples. */
export function renderTerms(terms: readonly Term[], language: Language, columns: number): string {
  const wording = explainWordings[language];
  const blocks = terms.map((term) => {
    const { kind, name, displayName, paragraphs, incorrectExample, correctExample, shownBy } = term;
    const title = isTranslated(term) ? `${displayName} (${name})` : displayName;
    const exampleLines = (label: string, text: string | null) =>
      text === null ? [] : ['', label, ...text.split('\n').map((line) => `    ${line}`)];
    // Only YAML examples have a valid version. The example for a rejected statement is plain SQL.
    const isYaml = correctExample !== null;
    const omissionNote = term.isForServiceFile ? wording.service.restOmitted : wording.restOmitted;
    return [
      `${title} · ${wording.kinds[kind].one}`,
      ...paragraphs.flatMap((text) => ['', ...wrapParagraph(text, 0, columns)]),
      ...keyPathLines(term, language, columns),
      ...exampleLines(wording.wrong, incorrectExample),
      ...exampleLines(incorrectExample === null ? wording.example : wording.right, correctExample),
      ...exampleLines(wording.example, term.codeExample ?? null),
      ...(isYaml ? ['', omissionNote] : []),
      ...(shownBy === null ? [] : ['', wording.watchIt(shownBy)]),
    ].join('\n');
  });
  return `${blocks.join('\n\n\n')}\n`;
}

const maxListedLessons = 5;

/** Renders the top lesson search results under `heading`. */
export function renderFoundLessons(
  heading: string,
  lessons: readonly CatalogEntry[],
  language: Language,
  columns: number,
): string {
  const omittedCount = lessons.length - maxListedLessons;
  const items = lessons.slice(0, maxListedLessons).map(({ id, title }) => `${id} · ${title[language]}`);
  if (omittedCount > 0) items.push(explainWordings[language].moreLessons(omittedCount));
  const itemLines = items.flatMap((item) => wrapParagraph(item, 2, columns));
  return `${[...wrapParagraph(heading, 0, columns), ...itemLines].join('\n')}\n`;
}

function keyPathLines({ name, places = [] }: Term, language: Language, columns: number): string[] {
  const { whereToWrite, topLevel, placeholders } = explainWordings[language];
  const localizePlaceholders = (path: string) =>
    path.replace(/<(\w+)>/g, (_, placeholder: keyof typeof placeholders) => placeholders[placeholder]);
  const texts = places.map((place) => (place === name ? topLevel : localizePlaceholders(place)));
  return texts.length === 0 ? [] : ['', whereToWrite, ...texts.flatMap((text) => wrapParagraph(text, 4, columns))];
}

/** Lists the terms, grouped by kind. */
export function renderTermList(language: Language, columns: number): string {
  const wording = explainWordings[language];
  const terms = allMeanings(language).filter(({ kind }) => !unlistedKinds.includes(kind));
  const nameWidth = Math.max(...terms.map(({ name }) => widthOf(name))) + 2;
  const translationWidth = columns - 2 - nameWidth;
  const isNarrow = terms.some((term) => isTranslated(term) && widthOf(term.displayName) > translationWidth);
  const blocks = TERM_KINDS.filter((kind) => !unlistedKinds.includes(kind)).map((kind) => {
    const termsOfKind = terms.filter((term) => term.kind === kind);
    const untranslated = termsOfKind.filter((term) => !isTranslated(term)).map(({ displayName }) => displayName);
    const lines = [
      ...wrapParagraph(untranslated.join(', '), 2, columns),
      ...termsOfKind
        .filter(isTranslated)
        .flatMap(({ name, displayName }) =>
          isNarrow
            ? [`  ${name}`, ...wrapParagraph(displayName, 4, columns)]
            : [`  ${padEnd(name, nameWidth)}${displayName}`],
        ),
    ];
    return [`${wording.kinds[kind].many}:`, ...lines].join('\n');
  });
  blocks.push(wrapParagraph(wording.alsoExplained, 0, columns).join('\n'));
  return `${wrapParagraph(wording.heading, 0, columns).join('\n')}\n\n${blocks.join('\n\n')}\n`;
}

function isTranslated({ name, displayName }: Term): boolean {
  return displayName !== name && displayName.toLowerCase().replaceAll(' ', '-') !== name;
}
