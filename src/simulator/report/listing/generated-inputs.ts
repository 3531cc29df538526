// Tells a student which inputs the grader generates.

import { limits } from '../../../common/base/limits.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';
import { inputWordings } from '../../messages/challenge-inputs.ts';
import type { InputDeclaration, InputKind, InputValue } from '../../scenario/challenge-inputs.ts';
import { localText } from '../picture/local-text.ts';

/** Text that cannot be mistaken for a number, a keyword or several values. */
const plainText = /^(?!(?:null|true|false)$)[\p{L}_][\p{L}\p{N}_.-]*$/u;

const onlyReference = /^-?\$\{[^}]*\}$/;

function formatValue(value: InputValue): string {
  const isPlain = typeof value === 'string' && (plainText.test(value) || onlyReference.test(value));
  return isPlain ? value : JSON.stringify(value);
}

export function formatInput(kind: string, fields: ReadonlyMap<string, InputValue>): string {
  return `${kind} {${[...fields].map(([name, value]) => `${name}: ${formatValue(value)}`).join(', ')}}`;
}

/** The items of a list: what holds for all inputs, and then one item for each kind. */
export function describeInputs({ kinds }: InputDeclaration): LocalText[] {
  const summary = localText(({ language }) => {
    const texts = inputWordings[language];
    const ids = kinds.some((kind) => kind.ids.length > 0) ? [texts.ids(limits.inputs.idCharacters)] : [];
    return [texts.summary(kinds.some(({ hasDuplicates }) => hasDuplicates)), ...ids].join('; ');
  });
  return [summary, ...kinds.map((kind) => localText(({ language }) => describeKind(kind, kinds, language)))];
}

function describeKind(kind: InputKind, kinds: readonly InputKind[], language: Language): string {
  const texts = inputWordings[language];
  const { name, target, parent, ids, fields, hasDuplicates } = kind;
  const place = 'topic' in target ? target.topic : target.endpoint;
  const hasOnePlace = kinds.every((other) => Object.values(other.target)[0] === place);
  const notes = [
    parent && texts.belongs(parent.kind, parent.maxCount, parent.mayOvertake),
    !hasOnePlace && texts.sentTo(place),
    'topic' in target && target.key !== null && texts.key(target.key),
    !hasDuplicates && kinds.some((other) => other.hasDuplicates) && texts.noDuplicates,
  ].filter(Boolean);
  const values = fields.map((field) => {
    const options = [...field.values.map(formatValue), ...(field.isOptional ? [texts.missing] : [])];
    const note = parent?.uniqueFields.includes(field.name) ? ` (${texts.unique})` : '';
    return `${field.name} = ${new Intl.ListFormat(language, { type: 'disjunction' }).format(options)}${note}`;
  });
  const parts = [...ids.map((field) => `${field} = ${texts.newId}`), ...values, ...(parent ? [texts.copied] : [])];
  return `${name}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}: ${parts.join('; ')}`;
}
