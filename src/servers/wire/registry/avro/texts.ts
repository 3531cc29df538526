import { isJsonObject } from '../../../../common/model/json.ts';
import type { LocalText } from '../../../../common/model/text.ts';
import { type AvroType, avroLimits, branchName, type LogicalType, type RecordType, type ScalarType } from './types.ts';

const maxShownChars = 60;
const maxListedNames = 12;

/** Shows a scalar as JSON, and only hints at the content of anything larger. */
export function showJson(json: unknown): string {
  if (Array.isArray(json)) return '[…]';
  if (isJsonObject(json)) return typeof json.name === 'string' ? `{"name": ${showJson(json.name)}, …}` : '{…}';
  const text = typeof json === 'string' ? JSON.stringify(json) : String(json);
  return text.length > maxShownChars ? `${text.slice(0, maxShownChars)}…` : text;
}

export const listNames = (names: readonly string[]): string =>
  [...names.slice(0, maxListedNames), ...(names.length > maxListedNames ? ['…'] : [])].join(', ');

export const schemaProblems = {
  notJson: { en: 'the schema is not valid JSON', ru: 'схема — невалидный JSON' },
  notProtobuf: (reason: string) => ({
    en: `the schema is not a valid .proto file (${reason})`,
    ru: `схема — невалидный файл .proto (${reason})`,
  }),
  unknownProtobufType: (name: string) => ({
    en: `the type ${showJson(name)} is not defined, and no imported file has it`,
    ru: `тип ${showJson(name)} не определён, и в импортированных файлах его нет`,
  }),
  tooLong: { en: 'the schema is larger than 1 MiB', ru: 'схема больше 1 MiB' },
  tooManyTypes: {
    en: `the schema has more than ${avroLimits.types} fields and types`,
    ru: `в схеме больше ${avroLimits.types} полей и типов`,
  },
  tooDeep: {
    en: `the schema is nested more than ${avroLimits.depth} levels deep`,
    ru: `вложенность схемы больше ${avroLimits.depth} уровней`,
  },
  wrongUnion: {
    en: 'a union of the schema is empty, or directly contains another union',
    ru: 'union в схеме пуст или напрямую содержит другой union',
  },
  endless: (name: string) => ({
    en: `the record ${name} always contains itself; put that field into a union with "null"`,
    ru: `запись ${name} всегда содержит саму себя; поместите это поле в union с "null"`,
  }),
  notType: (json: unknown) => ({
    en: `${showJson(json)} is not an Avro type`,
    ru: `${showJson(json)} — не тип Avro`,
  }),
  unknownType: (name: string) => ({
    en: `the type ${showJson(name)} is not defined; if another file defines it, list that file first`,
    ru: `тип ${showJson(name)} не определён; если он описан в другом файле, укажите тот файл первым`,
  }),
  unknownReference: (subject: string, version: number) => ({
    en: `it refers to version ${version} of the subject ${showJson(subject)}, which is not registered`,
    ru: `она ссылается на версию ${version} subject ${showJson(subject)}, которая не зарегистрирована`,
  }),
  missingKey: (key: string, json: unknown) => ({
    en: `${showJson(json)} needs a valid "${key}"`,
    ru: `для ${showJson(json)} нужен корректный ключ "${key}"`,
  }),
  wrongName: (name: unknown) => ({
    en: `${showJson(name)} is not a valid Avro name; use letters, digits and "_", and do not start with a digit`,
    ru: `${showJson(name)} — недопустимое имя Avro; используйте буквы, цифры и "_" и не начинайте с цифры`,
  }),
  repeatedName: (name: string) => ({
    en: `${showJson(name)} occurs twice in a record, an enum or a union`,
    ru: `${showJson(name)} дважды встречается в record, enum или union`,
  }),
};

const primitives = {
  null: { en: 'null', ru: 'null' },
  boolean: { en: 'true or false', ru: 'true или false' },
  int: { en: 'a 32-bit integer', ru: 'целое 32-битное число' },
  long: { en: 'a 64-bit integer', ru: 'целое 64-битное число' },
  float: { en: 'a number', ru: 'число' },
  double: { en: 'a number', ru: 'число' },
  string: { en: 'a string', ru: 'строка' },
  bytes: { en: 'a string, or bytes such as "0x01ff"', ru: 'строка или байты вида "0x01ff"' },
};

function describeLogical(logical: LogicalType): LocalText {
  switch (logical.name) {
    case 'decimal': {
      const { precision, scale } = logical;
      return {
        en: `a decimal with at most ${precision - scale} digits before the point and ${scale} after it`,
        ru: `десятичное число, не больше ${precision - scale} цифр до точки и ${scale} после`,
      };
    }
    case 'uuid':
      return { en: 'a UUID', ru: 'UUID' };
    case 'date':
      return { en: 'a date such as 2026-03-01', ru: 'дата вида 2026-03-01' };
    case 'time':
      return { en: 'a time such as 09:30:00', ru: 'время вида 09:30:00' };
    default:
      return { en: 'a timestamp such as 2026-03-01T09:30:00Z', ru: 'время вида 2026-03-01T09:30:00Z' };
  }
}

function describeScalar(type: ScalarType): LocalText {
  if (type.kind === 'enum')
    return { en: `one of ${listNames(type.symbols)}`, ru: `одно из: ${listNames(type.symbols)}` };
  if (type.logical) return describeLogical(type.logical);
  if (type.kind !== 'fixed') return primitives[type.kind];
  return { en: `a string of ${type.size} bytes`, ru: `строка из ${type.size} байт` };
}

/** Fragments that follow the word "expected". */
export const expectations = {
  type(type: AvroType): LocalText {
    switch (type.kind) {
      case 'array':
        return { en: 'a list', ru: 'список' };
      case 'map':
        return { en: 'a mapping', ru: 'словарь' };
      case 'record':
        return { en: `a mapping with the fields of ${type.name}`, ru: `словарь с полями ${type.name}` };
      case 'union': {
        const names = listNames(type.branches.map(branchName));
        return { en: `a value of one of the types ${names}`, ru: `значение одного из типов ${names}` };
      }
      default:
        return describeScalar(type);
    }
  },
  field: (name: string) => ({
    en: `the field "${name}", which has no default`,
    ru: `поле "${name}": у него нет значения по умолчанию`,
  }),
  knownField({ name, fields }: RecordType): LocalText {
    const names = listNames(fields.map((field) => field.name));
    return { en: `a field of ${name} (${names})`, ru: `поле из ${name} (${names})` };
  },
  hexBytes: {
    en: `bytes such as "0x01ff" (this string has another meaning in Avro's JSON encoding)`,
    ru: 'байты вида "0x01ff" (в JSON-кодировке Avro эта строка значит другое)',
  },
  plainNumber: {
    en: "a number without quotes (this string has another meaning in Avro's JSON encoding)",
    ru: 'число без кавычек (в JSON-кодировке Avro эта строка значит другое)',
  },
  smallerValue: {
    en: `at most ${avroLimits.values} values, nested at most ${avroLimits.depth} levels deep`,
    ru: `не больше ${avroLimits.values} значений с вложенностью до ${avroLimits.depth} уровней`,
  },
};
