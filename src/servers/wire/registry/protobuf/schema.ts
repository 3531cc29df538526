// A Protobuf schema, with the types of the files that it imports.

import {
  type EnumDescriptor,
  type FieldDescriptor,
  type FileDescriptor,
  isSerialized,
  type MessageDescriptor,
  parseSerialized,
  serializeFile,
  typeNumberOf,
} from './descriptor.ts';
import { scopeOf } from './indexes.ts';
import { listWellKnownFiles, parseProtoFile } from './proto-file.ts';

export interface MessageType {
  /** With a leading dot. */
  readonly fullName: string;
  readonly descriptor: MessageDescriptor;
  readonly isProto3: boolean;
}

/** Clients have the files of `google/type` built in, so a schema has no reference to them. The others are messages. */
const builtInEnum = /^\.google\.type\.(?:CalendarPeriod|DayOfWeek|Month)$/;

/**
 * Each text is a `.proto` file or a serialized descriptor. The last is the schema, and the others are its imports.
 * Returns the library's error if it cannot read one. Such a schema is still stored and served.
 */
export function parseProtobufSchema(texts: readonly string[]): ProtobufSchema | Error {
  try {
    return new ProtobufSchema(texts);
  } catch (error) {
    if (error instanceof Error) return error;
    throw error;
  }
}

export class ProtobufSchema {
  readonly texts: readonly string[];
  readonly #messages = new Map<string, MessageType>();
  readonly #enums = new Map<string, EnumDescriptor>();
  /** The schema's own file, in which every type has its full name. */
  readonly file: FileDescriptor;

  /** The types that fields have, as they are written, but that no file defines. */
  readonly unknownTypes = new Set<string>();

  constructor(texts: readonly string[]) {
    this.texts = texts;
    const ownFiles = texts.map((text) => (isSerialized(text) ? parseSerialized(text) : parseProtoFile(text)));
    const files = [...listWellKnownFiles(), ...ownFiles];
    for (const file of files) this.#addFile(file);
    const resolvedFiles = files.map((file) => ({
      ...file,
      messageType: file.messageType.map((message) => this.#resolveMessage(message, scopeOf(file))),
    }));
    for (const file of resolvedFiles) this.#addFile(file);
    this.file = resolvedFiles.at(-1) as FileDescriptor;
  }

  get serialized(): string {
    return serializeFile(this.file);
  }

  /** The full names of the top-level messages. */
  get messageNames(): string[] {
    return this.file.messageType.map(({ name }) => `${scopeOf(this.file)}.${name}`.slice(1));
  }

  /** Is equal for schemas whose messages have the same fields. */
  get structureKey(): string {
    const fieldsOf = ({ name, field }: MessageDescriptor) => [
      name,
      field.map((item) => [item.name, item.number, item.label, item.type, item.typeName]),
    ];
    const listMessages = (message: MessageDescriptor): string[] => [
      JSON.stringify(fieldsOf(message)),
      ...message.nestedType.flatMap(listMessages).sort(),
    ];
    return [scopeOf(this.file), ...this.file.messageType.flatMap(listMessages)].join();
  }

  /** The name has a leading dot. */
  findMessage(fullName: string): MessageType | undefined {
    return this.#messages.get(fullName);
  }

  messageOf({ typeName = '' }: FieldDescriptor): MessageType | undefined {
    return this.#messages.get(typeName);
  }

  enumOf({ typeName = '' }: FieldDescriptor): EnumDescriptor | undefined {
    return this.#enums.get(typeName);
  }

  #addFile(file: FileDescriptor): void {
    const add = (scope: string, messages: readonly MessageDescriptor[], enums: readonly EnumDescriptor[]) => {
      for (const descriptor of enums) this.#enums.set(`${scope}.${descriptor.name}`, descriptor);
      for (const descriptor of messages) {
        const fullName = `${scope}.${descriptor.name}`;
        this.#messages.set(fullName, { fullName, descriptor, isProto3: file.syntax === 'proto3' });
        add(fullName, descriptor.nestedType, descriptor.enumType);
      }
    };
    add(scopeOf(file), file.messageType, file.enumType);
  }

  #resolveMessage(message: MessageDescriptor, outerScope: string): MessageDescriptor {
    const scope = `${outerScope}.${message.name}`;
    const resolveField = (field: FieldDescriptor) => {
      if (!field.typeName) return field;
      const typeName = this.#resolveName(field.typeName, scope);
      if (!this.#messages.has(typeName) && !this.#enums.has(typeName)) this.unknownTypes.add(field.typeName);
      const isEnum = this.#enums.has(typeName) || builtInEnum.test(typeName);
      return { ...field, typeName, type: field.type ?? typeNumberOf(isEnum ? 'enum' : 'message') };
    };
    return {
      ...message,
      field: message.field.map(resolveField),
      nestedType: message.nestedType.map((nested) => this.#resolveMessage(nested, scope)),
    };
  }

  /** Searches from the innermost scope outwards. A name from a missing import is taken to be a full name. */
  #resolveName(name: string, scope: string): string {
    if (name.startsWith('.')) return name;
    const fullName = `${scope}.${name}`;
    if (scope === '' || this.#messages.has(fullName) || this.#enums.has(fullName)) return fullName;
    return this.#resolveName(name, scope.slice(0, scope.lastIndexOf('.')));
  }
}
