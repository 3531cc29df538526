// Describes a `.proto` file as protoc would, without its services, extensions and custom options.
//
// The library's own conversion needs every import, merges the files of a package, and misnames map entries.

import type { Enum, Field, INamespace, MapField, Namespace, OneOf, Root, Type } from 'protobufjs';
import {
  type EnumDescriptor,
  type FieldDescriptor,
  type FileDescriptor,
  labels,
  type MessageDescriptor,
  typeNumberOf,
} from './descriptor.ts';
import { loadProtobuf } from './library.ts';

/** The name that Confluent's registry gives every file. */
const fileName = 'default';
export const wellKnownPaths = ['any', 'duration', 'empty', 'field_mask', 'struct', 'timestamp', 'wrappers'].map(
  (name) => `google/protobuf/${name}.proto`,
);

/**
 * The names of types are left as they are written.
 * @throws the library's error if the text is invalid.
 */
export function parseProtoFile(text: string): FileDescriptor {
  const parsed = loadProtobuf().parse(text, { keepCase: true });
  const dependency = [...(parsed.imports ?? []), ...(parsed.weakImports ?? [])];
  const namespace = parsed.package ? parsed.root.define(parsed.package) : parsed.root;
  // The library records the syntax with each type, unless it is proto3.
  const { edition = 'proto3' } = (namespace.nestedArray[0]?.toJSON() ?? {}) as { edition?: string };
  return {
    name: fileName,
    package: parsed.package,
    // An edition is closest to proto2, where every field has presence.
    syntax: edition === 'proto3' ? 'proto3' : 'proto2',
    dependency,
    // The library does not say which imports are public. If all are, no type is hidden from a file that uses it.
    publicDependency: dependency.map((_, index) => index),
    ...describeTypes(namespace),
  };
}

/**
 * Returns the library's own model of the files, which can encode a message.
 * @throws the library's error if a text is invalid.
 */
export function parseRoot(texts: readonly string[]): Root {
  const library = loadProtobuf();
  const root = new library.Root();
  for (const path of wellKnownPaths) root.addJSON(library.common.get(path)?.nested ?? {});
  for (const text of texts) {
    // A well-known file may be listed too.
    if (library.parse(text).package !== 'google.protobuf') library.parse(text, root, { keepCase: true });
  }
  return root;
}

/** Returns the files of `google/protobuf`, which a schema imports without a reference. */
export function listWellKnownFiles(): FileDescriptor[] {
  const { common, Root } = loadProtobuf();
  return wellKnownPaths.map((name) => {
    const types = describeTypes(Root.fromJSON(common.get(name) as INamespace).define('google.protobuf'));
    return { name, package: 'google.protobuf', syntax: 'proto3', dependency: [], publicDependency: [], ...types };
  });
}

function describeTypes({ nestedArray }: Namespace): Pick<FileDescriptor, 'messageType' | 'enumType'> {
  const library = loadProtobuf();
  return {
    messageType: nestedArray.filter((nested) => nested instanceof library.Type).map(describeMessage),
    enumType: nestedArray.filter((nested) => nested instanceof library.Enum).map(describeEnum),
  };
}

function describeEnum({ name, values, options }: Enum): EnumDescriptor {
  const value = Object.entries(values).map(([valueName, number]) => ({ name: valueName, number }));
  return { name, value, options: options?.allow_alias && { allowAlias: true } };
}

function describeMessage(type: Type): MessageDescriptor {
  const { messageType, enumType } = describeTypes(type);
  // Each `optional` field of proto3 has a oneof of its own, and these must come last.
  const isSynthetic = ({ fieldsArray }: OneOf) => Number(fieldsArray[0]?.options?.proto3_optional === true);
  const oneofs = type.oneofsArray.toSorted((one, other) => isSynthetic(one) - isSynthetic(other));
  const maps = type.fieldsArray.filter((field) => field.map) as unknown as MapField[];
  return {
    name: type.name,
    field: type.fieldsArray.map((field) => describeField(field, oneofs)),
    nestedType: [...messageType, ...maps.map(describeMapEntry)],
    enumType,
    oneofDecl: oneofs.map(({ name }) => ({ name })),
    // Confluent's Java serializer writes the entry type of a map as a message with this option.
    ...(type.options?.map_entry === true && { options: { mapEntry: true } }),
  };
}

function describeField(field: Field, oneofs: readonly OneOf[]): FieldDescriptor {
  const { name, id, options = {}, partOf } = field;
  const singleLabel = 'rule' in field && field.rule === 'required' ? labels.required : labels.optional;
  return {
    name,
    number: id,
    label: field.repeated || field.map ? labels.repeated : singleLabel,
    ...describeType(field.map ? mapEntryName(name) : field.type),
    jsonName: options.json_name ?? toCamelCase(name),
    defaultValue: options.default === undefined ? undefined : String(options.default),
    oneofIndex: partOf ? oneofs.indexOf(partOf) : undefined,
    proto3Optional: options.proto3_optional,
    options: options.packed === undefined ? undefined : { packed: options.packed },
  };
}

function describeType(name: string): Pick<FieldDescriptor, 'type' | 'typeName'> {
  return Object.hasOwn(loadProtobuf().types.basic, name) ? { type: typeNumberOf(name) } : { typeName: name };
}

function describeMapEntry({ name, keyType, type }: MapField): MessageDescriptor {
  const field = [
    { name: 'key', number: 1, label: labels.optional, ...describeType(keyType) },
    { name: 'value', number: 2, label: labels.optional, ...describeType(type) },
  ];
  return { name: mapEntryName(name), field, nestedType: [], enumType: [], oneofDecl: [], options: { mapEntry: true } };
}

const toCamelCase = (name: string): string => name.replace(/_+(.?)/g, (_, letter: string) => letter.toUpperCase());

const mapEntryName = (fieldName: string): string => `${toCamelCase(`_${fieldName}`)}Entry`;
