import { serviceFileGrammar } from '../verify/service-file/grammar.ts';
import { KAFKA_PARTS, POSTGRES_PARTS, PROCESS_PARTS, STUB_PARTS } from '../verify/service-file/template.ts';
import { grammarKeys } from './grammar-keys.ts';
import type { ExplainWording } from './messages/explain.en.ts';
import { plainTerm, type Term } from './term.ts';

const example = `setup: [./migrations]
processes:
  api:
    run: ./bin/api
    env: {DB_DSN: "\${postgres.url}"}
input:
  - send: {topic: orders, key: anna, value: {id: e1}}`;

const templateParts = {
  postgres: POSTGRES_PARTS,
  'databases.NAME': POSTGRES_PARTS,
  kafka: KAFKA_PARTS,
  registry: STUB_PARTS,
  'processes.NAME': PROCESS_PARTS,
  'stubs.NAME': STUB_PARTS,
};

/** The terms for the service file of `verify`: its keys, their values and its templates. */
export function serviceTerms({ service, innerKeys: listKeys }: ExplainWording): Term[] {
  const keys = grammarKeys(serviceFileGrammar.schema).flatMap(({ name, parents, description, values, innerKeys }) => {
    const parentKey = parents[0]?.findLast((part) => !part.startsWith('<'));
    const localizedText = service.keys[`${parentKey}.${name}`] ?? service.keys[name];
    const text = localizedText ?? description ?? '';
    const places = parents.map((path) => [...path, name].join('.'));
    const paragraphs = [text, ...(innerKeys.length > 0 ? [listKeys(innerKeys.join(', '))] : [])];
    const isOutcome = parentKey === 'known' && name === 'is';
    const valueTerm = (value: string) =>
      plainTerm(
        isOutcome ? 'verify-outcome' : 'value',
        value,
        isOutcome ? [] : [text],
        places.map((place) => `${place}: ${value}`),
      );
    return [plainTerm('service-key', name, paragraphs, places), ...values.map(valueTerm)];
  });
  const addressTemplates = Object.entries(templateParts).map(
    ([root, names]) => `\${${root}.PART}: ${names.join(', ')}.`,
  );
  return [
    {
      ...plainTerm('word', 'service-file', [service.file, listKeys(Object.keys(serviceFileGrammar.fields).join(', '))]),
      correctExample: example,
      isForServiceFile: true,
    },
    plainTerm('word', 'template', [service.template, ...addressTemplates, service.otherTemplates]),
    ...keys,
  ];
}
