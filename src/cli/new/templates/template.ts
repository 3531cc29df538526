import type { Language, LocalText } from '../../../common/model/text.ts';

export const SCENARIO_TEMPLATES = ['code', 'operations', 'program', 'challenge'] as const;
/** `code` has inline code; `operations` scripts actors; `program` runs a built-in program; `challenge` is an exercise. */
export type ScenarioTemplateName = (typeof SCENARIO_TEMPLATES)[number];

export const EXAMPLES = ['go', 'typescript', 'python', 'java'] as const;
export type ExampleName = (typeof EXAMPLES)[number];

/** An example without the body of its handler. */
const HOMEWORK = EXAMPLES.map((name) => `homework-${name}` as const);
export type HomeworkName = (typeof HOMEWORK)[number];

export const TEMPLATES = [...SCENARIO_TEMPLATES, 'module', ...EXAMPLES, 'service', 'course', ...HOMEWORK] as const;
export type TemplateName = (typeof TEMPLATES)[number];

export function isExample(template: TemplateName | undefined): template is ExampleName | HomeworkName {
  return [...EXAMPLES, ...HOMEWORK].some((name) => name === template);
}

export function exampleOf(template: ExampleName | HomeworkName): ExampleName {
  return template.replace('homework-', '') as ExampleName;
}

/** Returns the scenario's YAML, without the `$schema` line. */
export type Template = (id: string, language: Language) => string;

/** Lets a template keep both translations of a text side by side. */
export function inLanguage(language: Language): (text: LocalText) => string {
  return (text) => text[language];
}

/** The first lines of every template: usage hints and the id. */
export function header(id: string, language: Language): string {
  const t = inLanguage(language);
  return `\
# ${t({ en: 'Run:       inbox-sim run', ru: 'Запуск:     inbox-sim run' })} ./${id}.yaml
# ${t({ en: 'Validate:  inbox-sim validate', ru: 'Проверка:   inbox-sim validate' })} ./${id}.yaml
id: ${yamlId(id)}
# ${t({ en: 'You can write a text in both languages: {en: ..., ru: ...}', ru: 'Текст можно написать на двух языках: {en: ..., ru: ...}' })}
`;
}

/** Quotes an id that an editor could read as a number, a boolean or null. */
export function yamlId(id: string): string {
  const isYamlKeyword = /^(true|false|null|yes|no|on|off)$/.test(id);
  return /^[a-z]/.test(id) && !isYamlKeyword ? id : `"${id}"`;
}
