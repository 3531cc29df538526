import type { Span } from '../../../common/model/diagnostic.ts';
import { isInstanceOf } from '../../../common/model/instance-name.ts';
import { INVARIANTS } from '../../../common/model/names.ts';
import type { Located } from '../../../common/yaml/reader.ts';
import { DATA_INVARIANTS, type DataInvariantKind, type DataInvariantSpec } from '../../invariants/data/spec.ts';
import type { ParsedDataInvariant } from '../grammar/data-invariant.ts';
import type { SymbolTable } from './symbol-table.ts';

type Declared<Kind extends DataInvariantKind> = NonNullable<ParsedDataInvariant[Kind]>;

type Linker<Kind extends DataInvariantKind> = (
  parsed: Declared<Kind>,
  symbols: SymbolTable,
) => DataInvariantSpec | undefined;

const linkers: { readonly [Kind in DataInvariantKind]: Linker<Kind> } = {
  'copy-matches-source': linkCopy,
  'once-per-fact': linkFact,
  'counter-matches-events': linkCounter,
};

function linkAs<Kind extends DataInvariantKind>(kind: Kind, parsed: Declared<Kind> | undefined, symbols: SymbolTable) {
  return parsed && linkers[kind](parsed, symbols);
}

/** Resolves tables and topics. The engine checks the columns, because only PostgreSQL knows them all. */
export function linkDataInvariant(
  parsed: ParsedDataInvariant,
  takenNames: readonly string[],
  symbols: SymbolTable,
): DataInvariantSpec | undefined {
  const declaredKind = DATA_INVARIANTS.find((candidate) => parsed[candidate]);
  const spec = declaredKind && linkAs(declaredKind, parsed[declaredKind], symbols);
  if (!spec) return undefined;
  const { name, kind } = spec;
  const { span } = parsed[kind]?.name ?? parsed;
  if (INVARIANTS.some((builtIn) => builtIn === name)) return symbols.reader.report('reserved-name', span, { name });
  return takenNames.includes(name) ? symbols.reader.wrongValue(span, 'name-of-second-invariant') : spec;
}

function linkCopy(parsed: Declared<'copy-matches-source'>, symbols: SymbolTable): DataInvariantSpec | undefined {
  const { source, topic, key, span } = parsed;
  if (source && topic) return symbols.reader.wrongValue(topic.span, 'source-or-topic');
  if (topic) symbols.topic(topic);
  const linkedSource = source ? symbols.linkTable(source) : topic && { topic: topic.value };
  if (!linkedSource) return reportMissing(span, ['source', 'topic'], symbols);
  if (key.length === 0) return reportMissing(span, ['key'], symbols);
  return {
    ...declaration('copy-matches-source', parsed, symbols),
    copy: symbols.linkTable(parsed.copy),
    source: linkedSource,
    key,
    columns: parsed.columns ?? null,
    version: parsed.version?.value ?? null,
    allowsMissing: parsed['allow-missing']?.value ?? false,
  };
}

function linkFact(parsed: Declared<'once-per-fact'>, symbols: SymbolTable): DataInvariantSpec | undefined {
  const { table, effect, output, fact, topic, endpoint, span } = parsed;
  const givenTargets = [table, effect, output].filter((target) => target !== undefined);
  const extraTarget = givenTargets[1];
  if (extraTarget) return symbols.reader.wrongValue(extraTarget.span, 'table-or-effect');
  if (output) symbols.topic(output);
  const otherTarget = effect ? { effect: effect.value } : output && { output: output.value };
  const target = table ? symbols.linkTable(table) : otherTarget;
  if (!target) return reportMissing(span, ['table', 'effect', 'output'], symbols);
  if (fact.length === 0) return reportMissing(span, ['fact'], symbols);
  if (topic) symbols.topic(topic);
  if (endpoint && !table) return reportMissing(span, ['table'], symbols);
  const countsRepeats = parsed['count-repeats']?.value ?? false;
  if (countsRepeats && !effect) return reportMissing(span, ['effect'], symbols);
  if (endpoint) checkEndpoint(endpoint, symbols);
  const fields = fact.map(({ from }) => from);
  return {
    ...declaration('once-per-fact', parsed, symbols),
    target,
    fact: effect ? fields : fact.map(({ column }) => column),
    source: topic ? { topic: topic.value, fields } : null,
    requests: endpoint ? { endpoint: endpoint.value, fields } : null,
    countsRepeats,
  };
}

function checkEndpoint(name: Located<string>, { processes, reader }: SymbolTable): void {
  const endpoints = processes.filter(({ program }) => program === 'endpoint').map((process) => process.name);
  if (!endpoints.some((endpoint) => isInstanceOf(endpoint, name.value))) reader.unknownName('process', name, endpoints);
}

function linkCounter(parsed: Declared<'counter-matches-events'>, symbols: SymbolTable): DataInvariantSpec {
  const { value, span } = parsed.counter;
  const lastDotIndex = value.lastIndexOf('.');
  symbols.topic(parsed.topic);
  return {
    ...declaration('counter-matches-events', parsed, symbols),
    counter: {
      ...symbols.linkTable({ value: value.slice(0, lastDotIndex), span }),
      column: value.slice(lastDotIndex + 1),
    },
    topic: parsed.topic.value,
    key: parsed.key ?? [],
    add: parsed.add?.value ?? null,
    subtract: parsed.subtract?.value ?? null,
  };
}

function declaration<Kind extends DataInvariantKind>(kind: Kind, parsed: Declared<Kind>, { reader }: SymbolTable) {
  return { kind, name: parsed.name?.value ?? kind, line: reader.lineOf(parsed) };
}

/** Reports missing keys, unless the mapping already has an error such as a misspelled key or an invalid value. */
function reportMissing(span: Span, keys: readonly string[], { reader }: SymbolTable): undefined {
  return reader.hasReportedIn(span) ? undefined : reader.report('missing-key', span, { keys });
}
