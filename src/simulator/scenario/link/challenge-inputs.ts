import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import { declaredName } from '../../../common/model/instance-name.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import { programOf } from '../../programs/registry.ts';
import {
  type Comparison,
  fieldReference,
  type InputDeclaration,
  type InputField,
  type InputKind,
  type InputParent,
  type InputTarget,
} from '../challenge-inputs.ts';
import { firstCharacterOf } from '../first-character.ts';
import { findFirstInput } from '../first-input.ts';
import type { ParsedChallenge } from '../grammar/challenge.ts';
import type { ParsedComparison, ParsedInputKind } from '../grammar/challenge-inputs.ts';
import type { Scenario } from '../scenario.ts';
import type { SymbolTable } from './symbol-table.ts';

const problemTexts = {
  onlyForFix: {
    en: 'a challenge with "break" cannot have "inputs"',
    ru: 'в задаче с "break" не может быть "inputs"',
  },
  needsKey: (key: string, needed: string) => ({
    en: `"${key}" needs "${needed}"`,
    ru: `для "${key}" нужен "${needed}"`,
  }),
  count: (key: string, max: number) => ({
    en: `"${key}" needs 1 to ${max} entries`,
    ru: `в "${key}" должно быть от 1 до ${max} элементов`,
  }),
  noFields: {
    en: `an input needs 1 to ${limits.inputs.fields} fields in "ids" and "fields"`,
    ru: `в "ids" и "fields" нужно указать от 1 до ${limits.inputs.fields} полей`,
  },
  notAmong: (name: string, key: string, knownNames: readonly string[]) => ({
    en: `"${key}" cannot name "${name}"; it accepts: ${knownNames.join(', ') || '-'}`,
    ru: `в "${key}" нельзя указать «${name}»; можно: ${knownNames.join(', ') || '-'}`,
  }),
  notEarlierKind: (name: string, knownNames: readonly string[]) => ({
    en: `"${name}" is not a kind of input above this one; "of" accepts: ${knownNames.join(', ') || '-'}`,
    ru: `«${name}» не объявлен в "inputs" выше; в "of" можно указать: ${knownNames.join(', ') || '-'}`,
  }),
  notEarlierField: (name: string, knownNames: readonly string[]) => ({
    en: `"${name}" is not an earlier field that every such input has; a value can use: ${knownNames.join(', ') || '-'}`,
    ru: `«${name}» — не обязательное поле, объявленное выше; в значении можно использовать: ${knownNames.join(', ') || '-'}`,
  }),
  idWithValues: (name: string) => ({
    en: `"${name}" is already in "ids", so the grader chooses its values`,
    ru: `«${name}» уже есть в "ids", поэтому его значения выбирает грейдер`,
  }),
  tooFewValues: (name: string, count: number) => ({
    en: `"${name}" needs at least ${count} different values, because that many inputs can belong together`,
    ru: `полю «${name}» нужно не меньше ${count} разных значений: столько сообщений могут быть связаны между собой`,
  }),
  noTarget: {
    en: 'an input needs either "topic" or "endpoint"',
    ru: 'нужен ровно один из ключей "topic" и "endpoint"',
  },
  nullInRequest: {
    en: 'a field of a request cannot be null; to leave it out, list it in "optional"',
    ru: 'поле запроса не может быть null; чтобы его пропускать, укажите его в "optional"',
  },
  tableOrEffect: {
    en: 'an entry of "compare" needs either "table" and "columns", or only "effect"',
    ru: 'в элементе "compare" нужны либо "table" и "columns", либо только "effect"',
  },
};

const report = (reader: Reader, span: Span, why: LocalText) => reader.report('wrong-challenge', span, { why });

const toValues = (names: readonly Located<string>[] = []) => names.map(({ value }) => value);

/** Returns null if the challenge declares no inputs. */
export function linkInputs(parsed: ParsedChallenge, scenario: Scenario, symbols: SymbolTable): InputDeclaration | null {
  const { reader } = symbols;
  const { inputs, compare, sequences, 'compared-results': results } = parsed;
  if (results && !parsed.withheld?.value)
    report(reader, firstCharacterOf(results.span), problemTexts.needsKey('compared-results', 'withheld'));
  if (!inputs) {
    if (compare) report(reader, firstCharacterOf(compare.span), problemTexts.needsKey('compare', 'inputs'));
    if (sequences) report(reader, sequences.span, problemTexts.needsKey('sequences', 'inputs'));
    return null;
  }
  if (parsed.break) report(reader, firstCharacterOf(inputs.span), problemTexts.onlyForFix);
  if (inputs.value.length === 0 || inputs.value.length > limits.inputs.kinds)
    report(reader, firstCharacterOf(inputs.span), problemTexts.count('inputs', limits.inputs.kinds));
  const kinds: InputKind[] = [];
  for (const { name, value } of inputs.value) kinds.push(linkKind(name, value, kinds, scenario, symbols));
  const storedResults = (results?.value ?? []).map(({ name, value: tables }) => [
    name.value,
    tables.map((rows) => rows.map((row) => row.map(({ sql }) => sql))),
  ]);
  return {
    kinds,
    sequenceCount: sequences?.value ?? limits.inputs.defaultRuns / (compare ? 2 : 1),
    comparisons: (compare?.value ?? []).flatMap((entry) => linkComparison(entry, symbols) ?? []),
    storedResults: Object.fromEntries(storedResults),
  };
}

function linkKind(
  name: Located<string>,
  parsed: ParsedInputKind,
  earlierKinds: readonly InputKind[],
  scenario: Scenario,
  symbols: SymbolTable,
): InputKind {
  const { reader } = symbols;
  const ids = [...new Set(toValues(parsed.ids))];
  const parentKind = earlierKinds.find((kind) => kind.name === parsed.of?.value);
  const copiedNames = parentKind ? listRequiredFields(parentKind, earlierKinds) : [];
  const fields = linkFields(parsed, [...new Set([...copiedNames, ...ids])], reader);
  const fieldCount = ids.length + fields.length;
  if (fieldCount === 0 || fieldCount > limits.inputs.fields) report(reader, name.span, problemTexts.noFields);
  const target = linkTarget(name, parsed, parentKind, scenario, symbols);
  const kind = {
    name: name.value,
    target,
    parent: linkParent(parsed, fields, earlierKinds, reader),
    ids,
    fields,
    hasDuplicates: parsed.duplicates?.value ?? true,
  };
  if (parsed.key) checkName(parsed.key, 'key', listRequiredFields(kind, earlierKinds), reader);
  const nullValue = parsed.fields?.flatMap(({ value }) => value).find(({ value }) => value === null);
  if (nullValue && 'endpoint' in target) report(reader, nullValue.span, problemTexts.nullInRequest);
  return kind;
}

/** The fields that every input of the kind has, including copied ones. */
function listRequiredFields({ parent, ids, fields }: InputKind, kinds: readonly InputKind[]): string[] {
  const parentKind = kinds.find(({ name }) => name === parent?.kind);
  const copiedNames = parentKind ? listRequiredFields(parentKind, kinds) : [];
  const names = new Set([...copiedNames, ...ids, ...fields.map(({ name }) => name)]);
  return [...names].filter((name) => !fields.some((field) => field.name === name && field.isOptional));
}

function checkName({ value, span }: Located<string>, key: string, knownNames: readonly string[], reader: Reader) {
  if (!knownNames.includes(value)) report(reader, span, problemTexts.notAmong(value, key, knownNames));
}

/** `earlierNames` are the fields that have a value before the first of `fields` gets one. */
function linkFields(parsed: ParsedInputKind, earlierNames: readonly string[], reader: Reader): InputField[] {
  const { fields = [], optional = [] } = parsed;
  const usableNames = new Set(earlierNames);
  for (const name of optional) checkName(name, 'optional', toValues(fields.map((field) => field.name)), reader);
  return fields.map(({ name, value: values }) => {
    if (toValues(parsed.ids).includes(name.value)) report(reader, name.span, problemTexts.idWithValues(name.value));
    if ((values.length === 0 && !reader.hasBrokenNames) || values.length > limits.inputs.values)
      report(reader, name.span, problemTexts.count(name.value, limits.inputs.values));
    for (const { value, span } of values)
      for (const [, used = ''] of String(value).matchAll(fieldReference))
        if (!usableNames.has(used)) report(reader, span, problemTexts.notEarlierField(used, [...usableNames]));
    const isOptional = toValues(optional).includes(name.value);
    if (isOptional) usableNames.delete(name.value);
    else usableNames.add(name.value);
    return { name: name.value, values: values.map(({ value }) => value), isOptional };
  });
}

function linkParent(
  parsed: ParsedInputKind,
  fields: readonly InputField[],
  earlierKinds: readonly InputKind[],
  reader: Reader,
): InputParent | null {
  const { of: parent, unique = [] } = parsed;
  if (!parent) {
    const spans = { 'up-to': parsed['up-to']?.span, overtakes: parsed.overtakes?.span, unique: unique[0]?.span };
    for (const [key, span] of Object.entries(spans)) if (span) report(reader, span, problemTexts.needsKey(key, 'of'));
    return null;
  }
  const kindNames = earlierKinds.map(({ name }) => name);
  if (!kindNames.includes(parent.value)) {
    report(reader, parent.span, problemTexts.notEarlierKind(parent.value, kindNames));
    return null;
  }
  const maxCount = parsed['up-to']?.value ?? 1;
  const fieldNames = fields.map(({ name }) => name);
  for (const name of unique) {
    checkName(name, 'unique', fieldNames, reader);
    const values = fields.find((field) => field.name === name.value)?.values;
    if (values && new Set(values).size <= maxCount)
      report(reader, name.span, problemTexts.tooFewValues(name.value, maxCount + 1));
  }
  const mayOvertake = parsed.overtakes?.value ?? false;
  return { kind: parent.value, maxCount, mayOvertake, uniqueFields: toValues(unique) };
}

function linkTarget(
  name: Located<string>,
  { topic, endpoint, key }: ParsedInputKind,
  parentKind: InputKind | undefined,
  scenario: Scenario,
  symbols: SymbolTable,
): InputTarget {
  const { reader } = symbols;
  const endpoints = scenario.processes.filter((spec) => programOf(spec).request);
  if (topic) symbols.topic(topic);
  if (endpoint) checkName(endpoint, 'endpoint', [...new Set(endpoints.map(declaredName))], reader);
  const instance = endpoints.find((spec) => declaredName(spec) === endpoint?.value)?.name ?? '';
  const declared = endpoint ? { endpoint: instance } : topic && { topic: topic.value, key: null };
  const target = declared ?? parentKind?.target ?? findDefaultTarget(scenario);
  if (!target || (topic && endpoint)) report(reader, name.span, problemTexts.noTarget);
  if (!target) return { topic: '', key: null };
  if ('topic' in target) return { ...target, key: key?.value ?? target.key };
  if (key) report(reader, key.span, problemTexts.needsKey('key', 'topic'));
  return target;
}

function findDefaultTarget(scenario: Scenario): InputTarget | null {
  const input = findFirstInput(scenario);
  if (!input) return null;
  return 'request' in input ? { endpoint: input.actor } : { topic: input.topic, key: null };
}

function linkComparison(parsed: ParsedComparison, symbols: SymbolTable): Comparison | undefined {
  const { table, effect, columns = [], 'absent-if-null': absentIfNull, span } = parsed;
  if (effect && !table && !parsed.columns && !absentIfNull) return { effect: effect.value };
  if (effect || !table || columns.length === 0)
    return report(symbols.reader, firstCharacterOf(span), problemTexts.tableOrEffect);
  if (absentIfNull) checkName(absentIfNull, 'absent-if-null', toValues(columns), symbols.reader);
  return { ...symbols.linkTable(table), columns: toValues(columns), absentIfNull: absentIfNull?.value ?? null };
}
