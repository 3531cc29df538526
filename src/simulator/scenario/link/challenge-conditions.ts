import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import { requestTexts } from '../../programs/request.ts';
import { type FixChallenge, numberPlaceholder, type OutageTarget } from '../challenge.ts';
import { type FirstInput, findFirstInput } from '../first-input.ts';
import type { ParsedChallenge } from '../grammar/challenge.ts';
import type { Scenario } from '../scenario.ts';

const problemTexts = {
  noInput: {
    en: '"outage", "backlog" and "replay" need a step with a "request" or a "produce" in the first branch',
    ru: 'для "outage", "backlog" и "replay" в первой ветке нужен шаг с "request" или "produce"',
  },
  noTarget: (name: string, knownNames: string) => ({
    en: `"${name}" is neither a topic that a process sends to nor a table; "outage" accepts: ${knownNames || '-'}`,
    ru: `«${name}» — не таблица и не топик, в который пишет процесс; в "outage" можно указать: ${knownNames || '-'}`,
  }),
  equalInputs: {
    en: `the inputs of a backlog must differ; use ${numberPlaceholder} in a field, as in {event_id: "order-${numberPlaceholder}"}`,
    ru: `запросы или записи в "backlog" должны отличаться; добавьте ${numberPlaceholder} в одно из полей, например {event_id: "order-${numberPlaceholder}"}`,
  },
  noConsumer: {
    en: '"replay" needs a process that reads a topic in a "group"',
    ru: 'для "replay" нужен процесс, который читает топик в составе группы ("group")',
  },
  notNew: {
    en: 'the new input of a replay must differ from the first input; give it another id, as in {event_id: order-9}',
    ru: 'новый запрос или запись в "replay" должны отличаться от первых; задайте другой id, например {event_id: order-9}',
  },
};

type ParsedFields = NonNullable<ParsedChallenge['backlog']>;

export function linkConditions(
  { outage = [], backlog, replay }: ParsedChallenge,
  scenario: Scenario,
  reader: Reader,
): Pick<FixChallenge, 'outages' | 'backlog' | 'replay'> {
  const input = findFirstInput(scenario);
  const span = backlog?.span ?? replay?.span ?? outage[0]?.span;
  if (span && !input) reader.report('wrong-challenge', span, { why: problemTexts.noInput });
  return {
    outages: outage.flatMap((name) => linkOutage(name, scenario, reader) ?? []),
    backlog: backlog && input ? linkBacklog(backlog, input, reader) : null,
    replay: replay && input ? linkReplay(replay, input, scenario, reader) : null,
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

function linkBacklog(parsed: ParsedFields, input: FirstInput, reader: Reader): Record<string, string> {
  const fields = linkFields(parsed, input, reader);
  if (!Object.values(fields).some((text) => text.includes(numberPlaceholder)))
    reader.report('wrong-challenge', parsed.span, { why: problemTexts.equalInputs });
  return fields;
}

function linkReplay(
  parsed: ParsedFields,
  input: FirstInput,
  { processes }: Scenario,
  reader: Reader,
): Record<string, string> {
  const fields = linkFields(parsed, input, reader);
  const original = listFields(input);
  if (!processes.some(({ consumer }) => consumer))
    reader.report('wrong-challenge', parsed.span, { why: problemTexts.noConsumer });
  if (Object.entries(fields).every(([name, text]) => text === String(original[name])))
    reader.report('wrong-challenge', parsed.span, { why: problemTexts.notNew });
  return fields;
}

function linkFields({ value: fields }: ParsedFields, input: FirstInput, reader: Reader): Record<string, string> {
  const knownNames = Object.keys(listFields(input));
  for (const { name } of fields) if (!knownNames.includes(name.value)) reader.unknownKey(name, knownNames);
  return Object.fromEntries(fields.map(({ name, value }) => [name.value, value.value]));
}

function listFields(input: FirstInput): Readonly<Record<string, unknown>> {
  return 'request' in input ? requestTexts(input.request) : input.value;
}
