import { platform } from '#platform';
import { commonMessages, fileErrorText } from '../../common/messages/common-messages.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { TraceDocument } from '../../simulator/json-trace/document.ts';
import { readTraceDocument, type TraceReadResult, traceSizeProblem } from '../../simulator/json-trace/read-document.ts';
import { courseCommandMessages } from '../messages/course-command-messages.ts';

/** @throws UsageError if the file is not a JSON trace. */
export function readTraceFile(path: string): TraceDocument {
  const cannotReadError = (reason: string) =>
    new UsageError(commonMessages().cannotRead(escapeControlChars(path), reason));
  const withReadError = <T>(action: () => T): T => {
    try {
      return action();
    } catch (error) {
      throw cannotReadError(fileErrorText(error));
    }
  };
  const { kind, bytes } = withReadError(() => platform.files.stat(path));
  // Reading a pipe or a device might never end.
  if (kind !== 'file') throw cannotReadError(courseCommandMessages().pages.notRegularFile);
  const problem = traceSizeProblem(bytes);
  const readResult: TraceReadResult = problem
    ? { problem }
    : readTraceDocument(withReadError(() => platform.files.read(path)));
  if ('problem' in readResult)
    throw new UsageError(`${escapeControlChars(path)}: ${readResult.problem[currentLanguage()]}`);
  return readResult.document;
}
