import type { Language } from '../common/model/text.ts';
import { courseFileGrammar } from '../course/course-file/grammar.ts';
import { grammarKeys } from './grammar-keys.ts';
import { courseKeys } from './messages/course-keys.ru.ts';
import { plainTerm, type Term } from './term.ts';
import { explainWordings } from './terms.ts';

const courseDescription = {
  en: 'Lessons in reading order. Your own course is a YAML file, usually course.yaml, with a title and chapters. Pass it to list, menu, run, show, open, site, test, check or results as --course FILE. "inbox-sim new --template course" writes one.',
  ru: 'Курс — это уроки по порядку. Свой курс описывают в файле YAML, обычно course.yaml: в нём название и главы. Его указывают как --course ФАЙЛ в list, menu, run, show, open, site, test, check и results. Создать такой файл: "inbox-sim new --template course".',
};

const otherNames = ['courses', 'course file', 'course.yaml', 'курс', 'курсы', 'свой курс', 'файл курса'];

/** The terms for a course file and its keys. */
export function courseTerms(language: Language): Term[] {
  const { innerKeys: listKeys } = explainWordings[language];
  const keys = grammarKeys(courseFileGrammar.schema).flatMap(({ name, parents, description, innerKeys }) => {
    // `en` and `ru` are explained with the scenario language.
    if (description === undefined) return [];
    const keyPaths = parents.map((path) => [...path, name].join('.'));
    const russianText = courseKeys[keyPaths[0] ?? ''];
    const text = { en: description, ru: russianText ?? description }[language];
    return plainTerm(
      'course-key',
      name,
      [text, ...(innerKeys.length > 0 ? [listKeys(innerKeys.join(', '))] : [])],
      keyPaths,
    );
  });
  const courseFileTerm = plainTerm('word', 'course', [
    courseDescription[language],
    listKeys(Object.keys(courseFileGrammar.fields).join(', ')),
  ]);
  return [{ ...courseFileTerm, otherNames }, ...keys];
}
