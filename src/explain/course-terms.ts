import { courseFile } from '../course/grammar.js';
import type { Language } from '../model/text.js';
import { courseKeys } from '../wording/ru/explain-course-keys.js';
import { grammarKeys } from './grammar-keys.js';
import { plainTerm, type Term } from './term.js';
import { explainWordings } from './terms.js';

const about = {
  en: 'A YAML file with the title and the chapters of your own course. Give it to list, menu, run, show, open, site, test, check or results as --course FILE. "inbox-sim new --template course" writes one.',
  ru: 'Файл YAML с названием и главами вашего курса. Его указывают как --course ФАЙЛ в list, menu, run, show, open, site, test, check и results. Создать такой файл: "inbox-sim new --template course".',
};

/** The terms for a course file and its keys. */
export function courseTerms(language: Language): Term[] {
  const { innerKeys: listKeys } = explainWordings[language];
  const keys = grammarKeys(courseFile.schema).flatMap(({ name, parents, description, innerKeys }) => {
    // `en` and `ru` are explained with the scenario language.
    if (description === undefined) return [];
    const places = parents.map((path) => [...path, name].join('.'));
    const text = language === 'ru' ? (courseKeys[places[0] ?? ''] ?? description) : description;
    return plainTerm(
      'course-key',
      name,
      [text, ...(innerKeys.length > 0 ? [listKeys(innerKeys.join(', '))] : [])],
      places,
    );
  });
  const file = plainTerm('word', 'course-file', [about[language], listKeys(Object.keys(courseFile.fields).join(', '))]);
  return [file, ...keys];
}
