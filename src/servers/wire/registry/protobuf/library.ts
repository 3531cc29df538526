// Loads protobufjs when the first Protobuf schema is read. Service files are loaded synchronously, hence `require`.

import { createRequire } from 'node:module';
import type * as protobufjs from 'protobufjs';
import type * as protojson from 'protobufjs/ext/protojson.js';

const require = createRequire(import.meta.url);

export const loadProtobuf = (): typeof protobufjs => require('protobufjs');

export const loadFileDescriptorType = (): protobufjs.Type =>
  require('protobufjs/ext/descriptor.js').FileDescriptorProto;

export const loadProtoJson = (): typeof protojson => require('protobufjs/ext/protojson.js');
