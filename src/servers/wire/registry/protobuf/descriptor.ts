// The parts of a `FileDescriptorProto` that describe messages, and its serialized form.

import { loadFileDescriptorType } from './library.ts';

/** The values of `FieldDescriptorProto.Type` count from 1, in this order. */
const typeNames = [
  'double',
  'float',
  'int64',
  'uint64',
  'int32',
  'fixed64',
  'fixed32',
  'bool',
  'string',
  'group',
  'message',
  'bytes',
  'uint32',
  'enum',
  'sfixed32',
  'sfixed64',
  'sint32',
  'sint64',
] as const;

export type FieldKind = (typeof typeNames)[number];

export const labels = { optional: 1, required: 2, repeated: 3 } as const;

export interface FieldDescriptor {
  readonly name: string;
  readonly number: number;
  readonly label: number;
  /** Missing for a message or an enum, until its name is resolved. */
  readonly type?: number | undefined;
  /** A full name starts with a dot. */
  readonly typeName?: string | undefined;
  readonly jsonName?: string | undefined;
  readonly defaultValue?: string | undefined;
  readonly oneofIndex?: number | undefined;
  readonly proto3Optional?: boolean | undefined;
  readonly options?: { readonly packed?: boolean } | undefined;
}

export interface EnumDescriptor {
  readonly name: string;
  readonly value: readonly { readonly name: string; readonly number: number }[];
  readonly options?: { readonly allowAlias?: boolean } | undefined;
}

export interface MessageDescriptor {
  readonly name: string;
  readonly field: readonly FieldDescriptor[];
  readonly nestedType: readonly MessageDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
  readonly oneofDecl: readonly { readonly name: string }[];
  readonly options?: { readonly mapEntry?: boolean };
}

export interface FileDescriptor {
  readonly name: string;
  readonly package?: string | undefined;
  readonly syntax?: string;
  readonly dependency: readonly string[];
  readonly publicDependency: readonly number[];
  readonly messageType: readonly MessageDescriptor[];
  readonly enumType: readonly EnumDescriptor[];
}

export const kindOfField = ({ type = 0 }: FieldDescriptor): FieldKind | undefined => typeNames[type - 1];

export const typeNumberOf = (kind: string): number => (typeNames as readonly string[]).indexOf(kind) + 1;

/** A `.proto` file has punctuation that Base64 has not. */
export const isSerialized = (text: string): boolean => /^[\w+/=\s]*$/.test(text);

/** @throws the library's error if the text is not a descriptor. */
export function parseSerialized(base64: string): FileDescriptor {
  const type = loadFileDescriptorType();
  return type.toObject(type.decode(Buffer.from(base64, 'base64')), { arrays: true }) as FileDescriptor;
}

export function serializeFile(file: FileDescriptor): string {
  const type = loadFileDescriptorType();
  return Buffer.from(type.encode(type.fromObject(file)).finish()).toString('base64');
}
