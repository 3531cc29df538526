// Homework is generated from the examples on demand, so the two cannot drift apart.

import { posix } from 'node:path';
import { Bug } from '../../../common/base/assert.ts';
import type { Language } from '../../../common/model/text.ts';
import { notWrittenPrefix } from '../../../course/commands/check/unwritten-handler.ts';
import { examples } from '../examples.ts';
import { exampleComments, taskLines } from './homework-texts.ts';
import type { ExampleName } from './template.ts';

interface HandlerStub {
  /** A string whose first occurrence is in the handler's declaration. */
  readonly signature: string;
  readonly commentPrefix: string;
  /** The body that the student replaces. It answers `unknown` with this reason. */
  body(reason: string): string;
}

const handlerStubs: Readonly<Record<ExampleName, HandlerStub>> = {
  go: {
    signature: 'func ProcessHistoryOnce(',
    commentPrefix: '//',
    body: () => '\treturn OutcomeUnknown, errNotWritten',
  },
  typescript: {
    signature: 'function processHistoryOnce(',
    commentPrefix: '//',
    body: (reason) => `  throw new Error('${reason}');`,
  },
  python: {
    signature: 'def process_history_once(',
    commentPrefix: '#',
    body: (reason) => `    raise NotImplementedError("${reason}")`,
  },
  java: {
    signature: 'String processHistoryOnce(',
    commentPrefix: '    //',
    body: (reason) => `        throw new SQLException("${reason}");`,
  },
};

const commentLine = /^\s*(?:\/\/|#|\/\*\*)/;

/** Converts a file from the example `name` to its homework version. */
export function homeworkFile(name: ExampleName, file: string, source: string, language: Language): string {
  const { handler } = examples[name];
  const { commentPrefix, body } = handlerStubs[name];
  const reason = notWrittenPrefix + posix.basename(handler);
  let text = source.replaceAll('\r\n', '\n');
  if (file === handler) {
    const { before, signature, after } = splitAtHandler(name, text);
    const task = taskLines(name, language).map((line) => `${commentPrefix} ${line}`.trimEnd());
    text = [...before, ...task, signature, body(reason), ...after].join('\n');
  }
  // Declare the error in main.go. In the handler's file, the `errors` import would become unused and break the build
  // once the student writes a solution.
  if (name === 'go' && file === 'main.go') text += `\nvar errNotWritten = errors.New("${reason}")\n`;
  return exampleComments.reduce((result, comment) => result.replaceAll(comment.en, comment[language]), text);
}

/**
 * Returns the source lines before and after the handler, without its leading comment. The end of the body is detected
 * by indentation.
 */
export function splitAtHandler(name: ExampleName, source: string) {
  const lines = source.split('\n');
  const signatureIndex = lines.findIndex((line) => line.includes(handlerStubs[name].signature));
  const signature = lines[signatureIndex];
  if (signature === undefined) throw new Bug(`the example ${name} has no handler`);
  const indentOf = (line: string) => line.search(/\S/);
  const dedentIndex = lines.findIndex(
    (line, index) => index > signatureIndex && line !== '' && indentOf(line) <= indentOf(signature),
  );
  // A Python function may end with its file.
  const bodyLimit = dedentIndex < 0 ? lines.length : dedentIndex;
  const bodyEnd = lines.findLastIndex((line, index) => index < bodyLimit && line !== '') + 1;
  const commentStart = lines.findLastIndex((line, index) => index < signatureIndex && !commentLine.test(line)) + 1;
  return {
    before: lines.slice(0, commentStart),
    signature,
    body: lines.slice(signatureIndex + 1, bodyEnd),
    after: lines.slice(bodyEnd),
  };
}
