// Writes a descriptor as a `.proto` file, for a client that reads a schema which another registered as a descriptor.

import {
  type EnumDescriptor,
  type FieldDescriptor,
  kindOfField,
  labels,
  type MessageDescriptor,
} from './descriptor.ts';
import type { ProtobufSchema } from './schema.ts';

const block = (heading: string, lines: readonly string[]): string[] => [
  `${heading} {`,
  ...lines.map((line) => `  ${line}`),
  '}',
];

const typeOf = (field: FieldDescriptor): string => field.typeName ?? kindOfField(field) ?? 'bytes';

export function printProtoFile(schema: ProtobufSchema): string {
  const { file } = schema;
  const printImport = (path: string, index: number) =>
    `import ${file.publicDependency.includes(index) ? 'public ' : ''}${JSON.stringify(path)};`;
  return [
    `syntax = "${file.syntax === 'proto3' ? 'proto3' : 'proto2'}";`,
    ...(file.package ? [`package ${file.package};`] : []),
    ...file.dependency.map(printImport),
    ...file.messageType.flatMap((message) => printMessage(message, schema)),
    ...file.enumType.flatMap(printEnum),
    '',
  ].join('\n');
}

function printEnum({ name, value, options }: EnumDescriptor): string[] {
  const symbols = value.map((symbol) => `${symbol.name} = ${symbol.number};`);
  return block(`enum ${name}`, options?.allowAlias ? ['option allow_alias = true;', ...symbols] : symbols);
}

function printMessage(message: MessageDescriptor, schema: ProtobufSchema): string[] {
  const oneofOf = (field: FieldDescriptor) =>
    field.proto3Optional ? undefined : message.oneofDecl[field.oneofIndex ?? -1];
  const fields = message.field.flatMap((field) => {
    const oneof = oneofOf(field);
    if (!oneof) return printField(field, printLabeledType(field, message, schema));
    const branches = message.field.filter((other) => oneofOf(other) === oneof);
    const lines = branches.map((branch) => printField(branch, typeOf(branch)));
    return field === branches[0] ? block(`oneof ${oneof.name}`, lines) : [];
  });
  const nestedMessages = listPrintedTypes(message);
  return block(`message ${message.name}`, [
    ...(message.options?.mapEntry ? ['option map_entry = true;'] : []),
    ...fields,
    ...nestedMessages.flatMap((nested) => printMessage(nested, schema)),
    ...message.enumType.flatMap(printEnum),
  ]);
}

/** The entry type of a map is written out if it precedes a message, whose index it affects. */
function listPrintedTypes({ nestedType }: MessageDescriptor): MessageDescriptor[] {
  return nestedType.slice(0, nestedType.findLastIndex(({ options }) => !options?.mapEntry) + 1);
}

function printLabeledType(field: FieldDescriptor, owner: MessageDescriptor, schema: ProtobufSchema): string {
  const entry = schema.messageOf(field)?.descriptor;
  const isPrinted = listPrintedTypes(owner).some(({ name }) => name === entry?.name);
  if (entry?.options?.mapEntry && !isPrinted) return `map<${entry.field.map(typeOf).join(', ')}>`;
  if (field.label === labels.repeated) return `repeated ${typeOf(field)}`;
  if (field.label === labels.required) return `required ${typeOf(field)}`;
  return schema.file.syntax === 'proto3' && !field.proto3Optional ? typeOf(field) : `optional ${typeOf(field)}`;
}

function printField(field: FieldDescriptor, type: string): string {
  const { name, number, defaultValue, options } = field;
  const isText = type.endsWith(' string') || type.endsWith(' bytes');
  const settings = [
    ...(defaultValue ? [`default = ${isText ? JSON.stringify(defaultValue) : defaultValue}`] : []),
    ...(options?.packed === undefined ? [] : [`packed = ${options.packed}`]),
  ];
  return `${type} ${name} = ${number}${settings.length > 0 ? ` [${settings.join(', ')}]` : ''};`;
}
