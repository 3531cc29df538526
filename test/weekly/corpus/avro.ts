// One service in two languages, which reads and writes Avro through the schema registry.

import type { TestedService } from './services.js';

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

/** After a redelivery, the invoice counts the order twice. Only the decoded event shows that. */
const countTwice = (file: string) => ({ file, from: 'AND id <', to: 'AND id <=' });

export const avroServices: Readonly<Record<string, TestedService>> = {
  'avro-python': { ...python, findings: [] },
  'avro-python-wrong': { ...python, edits: [...python.edits, countTwice('main.py')], findings: ['Different'] },
  'avro-go': { ...go, findings: [] },
  'avro-go-wrong': { ...go, edits: [countTwice('main.go')], findings: ['Different'] },
};
