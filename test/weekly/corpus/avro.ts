// One service in two languages, which reads and writes Avro or Protobuf through the schema registry.

import type { TestedService } from './services.ts';

const source = 'test/weekly/corpus/avro';
const sharedFiles = ['service.yaml', 'schema.sql', 'money.avsc', 'order.avsc', 'invoice.avsc'];

const python = {
  source,
  files: [...sharedFiles, 'main.py', 'requirements.txt'],
  build: 'python3 -m venv .venv && .venv/bin/pip install -q -r requirements.txt',
  edits: [{ file: 'service.yaml', from: './bin/billing', to: '.venv/bin/python main.py' }],
  flags: ['--quick'],
};
const go = {
  source,
  files: [...sharedFiles, 'main.go', 'go.mod', 'go.sum'],
  build: 'go build -o bin/billing',
  flags: ['--quick'],
};

const protoFiles = ['money.proto', 'order.proto', 'invoice.proto'];
const protobufPython = {
  source: 'test/weekly/corpus/protobuf',
  files: ['service.yaml', 'schema.sql', ...protoFiles, 'main.py', 'requirements.txt'],
  build: `${python.build} && .venv/bin/python -m grpc_tools.protoc -I. --python_out=. ${protoFiles.join(' ')}`,
  flags: ['--quick'],
};

/** After a redelivery, the invoice counts the order twice. Only the decoded event shows that. */
const countTwice = (file: string) => ({ file, from: 'AND id <', to: 'AND id <=' });

export const avroServices: Readonly<Record<string, TestedService>> = {
  'avro-python': { ...python, findings: [] },
  'avro-python-wrong': { ...python, edits: [...python.edits, countTwice('main.py')], findings: ['Different'] },
  'protobuf-python': { ...protobufPython, findings: [] },
  'protobuf-python-wrong': { ...protobufPython, edits: [countTwice('main.py')], findings: ['Different'] },
  'avro-go': { ...go, findings: [] },
  'avro-go-wrong': { ...go, edits: [countTwice('main.go')], findings: ['Different'] },
};
