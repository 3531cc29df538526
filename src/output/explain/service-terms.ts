import { serviceFileGrammar } from '../../verify/service-file/grammar.js';
import { KAFKA_PARTS, POSTGRES_PARTS, PROCESS_PARTS, STUB_PARTS } from '../../verify/service-file/template.js';
import type { ExplainWording } from '../wording/en/explain.js';
import { grammarKeys } from './grammar-keys.js';
import { plainTerm, type Term } from './term.js';

const example = `setup: [./migrations]
processes:
  api:
    run: ./bin/api
    env: {DB_DSN: "\${postgres.url}"}
input:
  - send: {topic: orders, key: anna, value: {id: e1}}`;

const parts = {
  postgres: POSTGRES_PARTS,
  'databases.NAME': POSTGRES_PARTS,
  kafka: KAFKA_PARTS,
  'processes.NAME': PROCESS_PARTS,
  'stubs.NAME': STUB_PARTS,
};

/** The terms for the service file of `verify`: its keys, their values and its templates. */
export function serviceTerms({ service, innerKeys: listKeys }: ExplainWording): Term[] {
  const keys = grammarKeys(serviceFileGrammar.schema).flatMap(
    ({ name, aliases, parents, description, values, innerKeys }) => {
      const owner = parents[0]?.findLast((part) => !part.startsWith('<'));
      const text = service.keys[`${owner}.${name}`] ?? service.keys[name] ?? description ?? '';
      const places = parents.map((path) => [...path, name].join('.'));
      const paragraphs = [text, ...(innerKeys.length > 0 ? [listKeys(innerKeys.join(', '))] : [])];
      const isOutcome = owner === 'known' && name === 'is';
      const valueTerm = (value: string) =>
        plainTerm(
          isOutcome ? 'verify-outcome' : 'value',
          value,
          isOutcome ? [] : [text],
          places.map((place) => `${place}: ${value}`),
        );
      return [{ ...plainTerm('service-key', name, paragraphs, places), otherNames: aliases }, ...values.map(valueTerm)];
    },
  );
  const addresses = Object.entries(parts).map(([root, names]) => `\${${root}.PART}: ${names.join(', ')}.`);
  return [
    {
      ...plainTerm('word', 'service-file', [service.file, listKeys(Object.keys(serviceFileGrammar.fields).join(', '))]),
      right: example,
      isOfService: true,
    },
    plainTerm('word', 'template', [service.template, ...addresses, service.otherTemplates]),
    ...keys,
  ];
}
