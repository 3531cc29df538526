import type { Located, Reader } from '../../../common/yaml/reader.js';
import { tokenize } from '../../../servers/postgres/sql/lexer.js';
import { type FixChallenge, numberPlaceholder, type OutageTarget } from '../challenge.js';
import { type FirstInput, findFirstInput } from '../first-input.js';
import type { ParsedChallenge } from '../grammar/challenge.js';
import type { Scenario } from '../scenario.js';

const problemTexts = {
  noInput: {
    en: '"outage" and "backlog" need a step with a "request" or a "produce" in the first branch',
    ru: 'для "outage" и "backlog" в первой ветке нужен шаг с "request" или "produce"',
  },
  noTarget: (name: string, knownNames: string) => ({
    en: `"${name}" is neither a topic that a process sends to nor a table; "outage" accepts: ${knownNames || '-'}`,
    ru: `«${name}» — не таблица и не топик, в который пишет процесс; в "outage" можно указать: ${knownNames || '-'}`,
  }),
  equalInputs: {
    en: `the inputs of a backlog must differ; use ${numberPlaceholder} in a field, as in {event_id: "order-${numberPlaceholder}"}`,
    ru: `запросы или записи в "backlog" должны отличаться; добавьте ${numberPlaceholder} в одно из полей, например {event_id: "order-${numberPlaceholder}"}`,
  },
};

export function linkConditions(
  { outage = [], backlog }: ParsedChallenge,
  scenario: Scenario,
  reader: Reader,
): Pick<FixChallenge, 'outages' | 'backlog'> {
  const input = findFirstInput(scenario);
  const span = backlog?.span ?? outage[0]?.span;
  if (span && !input) reader.report('wrong-challenge', span, { why: problemTexts.noInput });
  return {
    outages: outage.flatMap((name) => linkOutage(name, scenario, reader) ?? []),
    backlog: backlog && input ? linkBacklog(backlog, input, reader) : null,
  };
}

/** Only PostgreSQL knows which tables a schema creates, so this checks just that the schema mentions the name. */
function linkOutage(
  { value, span }: Located<string>,
  { processes, databases }: Scenario,
  reader: Reader,
): OutageTarget | undefined {
  const topics = new Set(processes.flatMap(({ topic, sendsTo }) => [topic ?? [], sendsTo].flat()));
  if (topics.has(value)) return { topic: value };
  const schemas = new Map(
    databases.flatMap(({ name, schema }) => (schema.kind === 'custom' ? [[name, schema.sql]] : [])),
  );
  const [database = '', ...rest] = value.split('.');
  const table = rest.join('.');
  if (tokenize(schemas.get(database) ?? '').some((token) => token.value === table || token.value === rest.at(-1)))
    return { database, table };
  const knownNames = [...topics, ...[...schemas.keys()].map((name) => `${name}.TABLE`)];
  return reader.report('wrong-challenge', span, { why: problemTexts.noTarget(value, knownNames.join(', ')) });
}

function linkBacklog(
  { value: fields, span }: NonNullable<ParsedChallenge['backlog']>,
  input: FirstInput,
  reader: Reader,
): Record<string, string> {
  const knownNames = Object.keys('request' in input ? input.request : input.value);
  for (const { name } of fields) if (!knownNames.includes(name.value)) reader.unknownKey(name, knownNames);
  if (!fields.some(({ value }) => value.value.includes(numberPlaceholder)))
    reader.report('wrong-challenge', span, { why: problemTexts.equalInputs });
  return Object.fromEntries(fields.map(({ name, value }) => [name.value, value.value]));
}
