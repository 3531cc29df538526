// Writes the manual's tables of keys from the grammar, with the texts of `explain`. A comment stands above each table:
//
//   <!-- keys of groups.<name> -->        all keys of that mapping
//   <!-- keys of steps: crash restart --> some of them
//   <!-- keys of service.input -->        the same in a service file
//   <!-- options of relay -->             the options of these programs
//   <!-- settings of consumer -->         the simulated Kafka settings of a topic, broker, consumer or producer
//   <!-- commands of inline code -->      the commands of inline code

import { posix } from 'node:path';
import { assertDefined } from '../../../src/common/base/assert.ts';
import { formatDuration } from '../../../src/common/base/time.ts';
import { LANGUAGES, type Language } from '../../../src/common/model/text.ts';
import { type GrammarKey, grammarKeys } from '../../../src/explain/grammar-keys.ts';
import { allMeanings } from '../../../src/explain/meanings.ts';
import { explainWordings } from '../../../src/explain/terms.ts';
import { brokerSettings, topicSettings } from '../../../src/servers/kafka/config/broker-config.ts';
import { consumerSettings, producerSettings } from '../../../src/servers/kafka/config/client-config.ts';
import type { Setting, Settings } from '../../../src/servers/kafka/config/settings.ts';
import { formatOptionValue } from '../../../src/simulator/programs/option.ts';
import { programs } from '../../../src/simulator/programs/registry.ts';
import { serviceFileGrammar } from '../../../src/verify/service-file/grammar.ts';
import { anchorOf, headingsOf, manual, readText } from '../../support/pages.ts';
import { commandRows } from './command-table.ts';
import { code, markdownTable, type Row } from './markdown.ts';
import { needPhrases } from './setting-needs.ts';

interface Table {
  readonly page: string;
  /** The heading above the table. */
  readonly heading: string;
  readonly kind: string;
  readonly subject: string;
  /** Null for all keys. */
  readonly names: readonly string[] | null;
}

const commentAndTable = /^(<!-- (keys|options|settings|commands) of (.+?)(?:: (.+))? -->)\n\n(?:\|.*\n)*/gm;
const topLevel = 'the file';
const words = {
  en: {
    head: ['Key', 'Meaning'],
    optionsHead: ['Option', 'Default', 'Meaning'],
    settingsHead: ['Setting', 'Default in Kafka', 'Meaning'],
    required: 'Required.',
    see: 'See',
    asIn: 'As in',
    usedBy: 'For',
    simulatedValues: 'Simulated values:',
  },
  ru: {
    head: ['Ключ', 'Что задаёт'],
    optionsHead: ['Опция', 'По умолчанию', 'Что задаёт'],
    settingsHead: ['Настройка', 'По умолчанию в Kafka', 'Что задаёт'],
    required: 'Обязательный.',
    see: 'См.',
    asIn: 'Как в разделе',
    usedBy: 'Для',
    simulatedValues: 'Симулируются значения:',
  },
};
const serviceKeys = grammarKeys(serviceFileGrammar.schema).map(
  (key): GrammarKey => ({ ...key, parents: key.parents.map((path) => ['service', ...path]) }),
);
const keys = [...grammarKeys(), ...serviceKeys];
const keysByParent = new Map<string, GrammarKey[]>();
for (const key of keys) {
  for (const parent of new Set(key.parents.map((path) => path.join('.') || topLevel)))
    keysByParent.set(parent, [...keysUnder(parent), key]);
}
const meanings = { en: allMeanings('en'), ru: allMeanings('ru') };
const allSettings: readonly Settings[] = [topicSettings, brokerSettings, consumerSettings, producerSettings];

const tables = manual.flatMap((page) => {
  const text = readText(page);
  return [...text.matchAll(commentAndTable)].map(({ 2: kind = '', 3: subject = '', 4: names, index }): Table => {
    const heading = headingsOf(text.slice(0, index)).at(-1) ?? '';
    return { page, heading, kind, subject, names: names?.split(' ') ?? null };
  });
});

export const pagesWithTables = [...new Set(tables.map(({ page }) => page))];

/** Returns the page text with all tables regenerated. */
export function withCurrentTables(page: string): string {
  const own = tables.filter((table) => table.page === page);
  return readText(page).replaceAll(
    commentAndTable,
    (_, comment) => `${comment}\n\n${markdownTable(rowsOf(assertDefined(own.shift(), 'table')))}`,
  );
}

/**
 * The keys, options and settings that no table documents. A key may be documented under another parent if it means the
 * same there.
 */
export function missingFromTables(): string[] {
  const idOf = (key: GrammarKey) => `${key.name} ${textOf(key, 'en')}`;
  const shown = new Set(ofKind('keys').flatMap((table) => entriesOf(table).map(({ key }) => idOf(key))));
  const programOptions = new Set(ofKind('options').flatMap((table) => programOptionsOf(table).map(({ name }) => name)));
  const isKnob = (key: GrammarKey) => pathOf(key).startsWith('processes.') && programOptions.has(key.name);
  const hasOwnTable = (key: GrammarKey) => ofKind('keys').some(({ subject }) => subject === pathOf(key));
  return [
    ...keys.filter((key) => !shown.has(idOf(key)) && !isKnob(key) && !hasOwnTable(key)).map(pathOf),
    ...allSettings
      .map(({ component }) => component)
      .filter((of) => !ofKind('settings').some(({ subject }) => subject === of)),
  ];
}

function ofKind(kind: string, language: Language = 'en'): Table[] {
  return tables.filter((table) => table.kind === kind && languageOf(table) === language);
}

function languageOf({ page }: Table): Language {
  return page.startsWith('docs/ru/') ? 'ru' : 'en';
}

function pathOf({ parents: [parent = []], name }: GrammarKey): string {
  return [...parent, name].join('.');
}

function keysUnder(path: string): GrammarKey[] {
  return keysByParent.get(path) ?? [];
}

function textOf(key: GrammarKey, language: Language): string {
  const isOfService = serviceKeys.includes(key);
  const path = isOfService ? pathOf(key).replace('service.', '') : pathOf(key);
  const term = meanings[language].find(
    ({ kind, name, places }) => name === key.name && places?.includes(path) && (kind === 'service-key') === isOfService,
  );
  return assertDefined(term?.paragraphs[0], `the text of ${path}`);
}

interface Entry {
  readonly label: string;
  readonly key: GrammarKey;
  /** The table that lists the keys of its value. */
  readonly inner: Table | undefined;
}

/** A mapping without a table of its own follows its key, as `replay.commits` follows `replay`. */
function entriesOf(table: Table): Entry[] {
  const withInner = (key: GrammarKey, label: string): Entry[] => {
    const childrenAt = (path: string) =>
      keysUnder(path).filter(({ name }) => !LANGUAGES.some((language) => language === name));
    const children = [pathOf(key), `${pathOf(key)}.<name>`].flatMap(childrenAt);
    const candidates = ofKind('keys', languageOf(table)).filter(({ subject }) =>
      keysUnder(subject).some((child) => children.includes(child)),
    );
    const inner = candidates.find(({ page }) => posix.basename(page, '.md') === key.name) ?? candidates[0];
    const following = inner ? [] : childrenAt(pathOf(key));
    return [{ label, key, inner }, ...following.flatMap((child) => withInner(child, `${label}.${child.name}`))];
  };
  const all = keysUnder(table.subject);
  const find = (name: string) =>
    assertDefined(
      all.find((key) => key.name === name),
      `the key ${name} of ${table.subject} in ${table.page}`,
    );
  return (table.names?.map(find) ?? all).flatMap((key) => withInner(key, key.name));
}

function rowsOf(table: Table): Row[] {
  if (table.kind === 'commands') return commandRows(languageOf(table));
  if (table.kind === 'options') return programOptionRows(table);
  return table.kind === 'settings' ? settingRows(table) : keyRows(table);
}

function keyRows(table: Table): Row[] {
  const language = languageOf(table);
  const { head, required, see, asIn } = words[language];
  const repeats = findRepeats(table);
  const repeatedLabels = repeats.flatMap(({ labels }) => labels);
  const newEntries = entriesOf(table).filter(({ label }) => !repeatedLabels.includes(label));
  const rows = newEntries.map(({ label, key, inner }) => {
    const text = textOf(key, language);
    const sentences = [
      key.isRequired && !textOf(key, 'en').includes('required') && required,
      withCode(text, key.values),
      inner && inner.heading !== table.heading && `${see} ${linkTo(inner, table.page)}.`,
    ];
    return [code(label), sentences.filter(Boolean).join(' ')];
  });
  const repeatedRows = repeats.map(({ labels, earlier }) => [
    labels.map(code).join(', '),
    `${asIn} ${linkTo({ ...earlier, names: null }, table.page)}.`,
  ]);
  return [head, ...mergeEqualRows(rows), ...repeatedRows];
}

/** Keys with the same text share the row of the last one, so that each follows its parent. */
function mergeEqualRows(rows: readonly Row[]): Row[] {
  return rows.flatMap((row) => {
    const [, text = ''] = row;
    const equal = rows.filter(([, other]) => other === text);
    return equal.at(-1) === row ? [[equal.map(([label]) => label).join(', '), text]] : [];
  });
}

/** Groups the keys that an earlier section of the page describes. One or two keys keep their text instead of a link. */
function findRepeats(table: Table): { earlier: Table; labels: string[] }[] {
  const earlierTables = tables
    .slice(0, tables.indexOf(table))
    .filter(({ page, heading, kind }) => page === table.page && heading !== table.heading && kind === 'keys');
  const findFirstTable = ({ key }: Entry) =>
    earlierTables.find((earlier) => entriesOf(earlier).some((other) => isSameOptionalKey(key, other.key)));
  return earlierTables
    .map((earlier) => ({
      earlier,
      labels: entriesOf(table)
        .filter((entry) => findFirstTable(entry) === earlier)
        .map(({ label }) => label),
    }))
    .filter(({ labels }) => labels.length > 2);
}

function isSameOptionalKey(left: GrammarKey, right: GrammarKey): boolean {
  if (left.isRequired || right.isRequired) return false;
  return left.name === right.name && textOf(left, 'en') === textOf(right, 'en');
}

function programOptionsOf({ subject }: Table) {
  return [
    ...new Set(
      programs.filter(({ name }) => subject.split(' ').includes(name)).flatMap(({ programOptions }) => programOptions),
    ),
  ];
}

function programOptionRows(table: Table): Row[] {
  const language = languageOf(table);
  const { optionsHead, usedBy } = words[language];
  const rows = programOptionsOf(table).flatMap((option): Row[] => {
    const { name, summary, defaultValue, range } = option;
    const users = programs
      .filter(({ programOptions }) => programOptions.includes(option))
      .map((program) => code(program.name));
    const owner = table.subject.includes(' ') ? ` ${usedBy} ${users.join(', ')}.` : '';
    const values = Object.entries(range.kind === 'words' ? range.words : {});
    return [
      [
        code(name),
        defaultValue === null ? '' : code(formatOptionValue(option, defaultValue)),
        `${sentence(summary[language])}${owner}`,
      ],
      ...values.map(([value, meaning]) => [code(`${name}: ${value}`), '', sentence(meaning[language])]),
    ];
  });
  return [optionsHead, ...rows];
}

function settingRows(table: Table): Row[] {
  const { subject } = table;
  const language = languageOf(table);
  const { settingsHead, simulatedValues } = words[language];
  const { simulated } = assertDefined(
    allSettings.find(({ component }) => component === subject),
    `the settings of ${subject}`,
  );
  const rows = Object.entries(simulated).map(([name, setting]) => {
    const initial = setting.type === 'duration-ms' ? formatDuration(setting.default) : setting.default;
    const values = setting.type === 'enum' ? setting.values : [];
    const text = withCode(assertDefined(explainWordings[language].settings[name], `the text of ${name}`), []);
    const list = values.length > 0 ? ` ${simulatedValues} ${values.map(code).join(', ')}.` : '';
    return [code(name), initial === null ? '' : code(String(initial)), text + describeNeeds(setting, language) + list];
  });
  return [settingsHead, ...rows];
}

function describeNeeds({ needs = [] }: Setting, language: Language): string {
  const phrases = needs.flatMap((need) => needPhrases[need]?.[language] ?? []);
  return phrases.length === 0 ? '' : ` ${{ en: 'Needs', ru: 'Требует' }[language]} ${phrases.join(', ')}.`;
}

/** A table with only some of the keys stands for its whole page. */
function linkTo({ page, names, ...table }: Table, from: string): string {
  const heading = names === null ? table.heading : (headingsOf(readText(page))[0] ?? '');
  const file = page === from ? '' : posix.relative(posix.dirname(from), page);
  return `[${heading.replace(/^#+ /, '')}](${file}${heading.startsWith('# ') ? '' : `#${anchorOf(heading)}`})`;
}

function sentence(text: string): string {
  return withCode(`${text}.`, []).replace(/^\p{L}/u, (first) => first.toUpperCase());
}

/** The parts of terminal text to format as code in Markdown. */
const codeInText = [
  /\$\{[\w.]+\}/u, // a template
  /[{[]\S.*?[}\]](?=[.,](?: |$))/u, // YAML
  /"[^"]+"(?:: "[^"]+")?/u,
  /\.\/[\w.]*\w/u, // a path
  /[\p{L}\d]+(?:[._][\p{L}\d]+)+/u, // a name with a dot or an underscore
  /--[a-z-]+|~|\$\d/u,
].map(({ source }) => source);
const hyphenatedValues = [...new Set(keys.flatMap(({ values }) => values))].filter((value) => value.includes('-'));

function withCode(text: string, values: readonly string[]): string {
  // In a list of values, but not as an ordinary word of the sentence.
  const listed = values.map((value) => `(?<=[:,)] |\\bor | или )${value}(?=[.,]| or | или | \\()`);
  const pattern = new RegExp([...codeInText, ...listed, ...hyphenatedValues].join('|'), 'gu');
  // A word loses its quotes; a number or "-" needs them in YAML.
  return text.replaceAll(pattern, (found) => code(found.replace(/^"([a-z][^"]*)"$/, '$1')));
}
