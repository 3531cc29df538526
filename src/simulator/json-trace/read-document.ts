import { decodeText } from '../../common/base/encoding.ts';
import { limits } from '../../common/base/limits.ts';
import type { LocalText } from '../../common/model/text.ts';
import type { TraceDocument } from './document.ts';
import { firstMismatch, type Mismatch } from './read-document-shape.ts';

/** The parsed trace, or an error message. The message does not include the file name. */
export type TraceReadResult = { readonly document: TraceDocument } | { readonly problem: LocalText };

const command = 'inbox-sim run <scenario> --format json --out trace.json';
const maxMegabytes = limits.traceBytes / 1024 / 1024;

function withAdvice({ en, ru }: LocalText): LocalText {
  return { en: `${en} To write a trace, run: ${command}`, ru: `${ru} Записать трейс: ${command}` };
}

const problems = {
  tooLarge: {
    en: `The trace is larger than ${maxMegabytes} MB. Write a trace of a shorter scenario.`,
    ru: `Трейс больше ${maxMegabytes} МБ. Запишите трейс сценария покороче.`,
  },
  empty: withAdvice({ en: 'The file is empty.', ru: 'Файл пуст.' }),
  encoding: withAdvice({
    en: 'The file is not UTF-8 text. Save it as UTF-8.',
    ru: 'Это не текст в UTF-8. Сохраните файл в UTF-8.',
  }),
  notJson: withAdvice({ en: 'The file is not JSON.', ru: 'В файле не JSON.' }),
  invalidJson: withAdvice({
    en: 'The JSON is truncated or has a syntax error.',
    ru: 'JSON обрывается или содержит синтаксическую ошибку.',
  }),
  notATrace: withAdvice({
    en: 'The file is JSON, but not a trace of a run.',
    ru: 'В файле JSON, но это не трейс прогона.',
  }),
  newerVersion: (version: number): LocalText => ({
    en: `The trace has format version ${version}, but this release reads version 1. Update inbox-sim.`,
    ru: `У трейса формат версии ${version}, а поддерживается только версия 1. Обновите inbox-sim.`,
  }),
  corrupt: ({ path, isMissing }: Mismatch) => {
    const key = JSON.stringify(path.slice(1, limits.report.valueChars));
    return isMissing
      ? withAdvice({ en: `The trace is corrupt: ${key} is missing.`, ru: `Трейс повреждён: нет ключа ${key}.` })
      : withAdvice({
          en: `The trace is corrupt: ${key} has an invalid value.`,
          ru: `Трейс повреждён: неверное значение в ${key}.`,
        });
  },
};

/** Checks the size limit, so that a caller can reject a file before reading it. */
export function traceSizeProblem(bytes: number): LocalText | null {
  return bytes > limits.traceBytes ? problems.tooLarge : null;
}

/** Reads a stored trace of any release. Pass a file as bytes: `>` in Windows PowerShell writes UTF-16. */
export function readTraceDocument(content: Uint8Array | string): TraceReadResult {
  if (traceSizeProblem(content.length)) return { problem: problems.tooLarge };
  // `trim` also removes a BOM.
  const text = (typeof content === 'string' ? content : decodeText(content))?.trim();
  if (!text) return { problem: text === '' ? problems.empty : problems.encoding };
  let value: { format?: unknown; version?: unknown } | null;
  try {
    value = JSON.parse(text);
  } catch {
    return { problem: text.startsWith('{') ? problems.invalidJson : problems.notJson };
  }
  if (value?.format !== 'inbox-sim/trace') return { problem: problems.notATrace };
  if (typeof value.version === 'number' && value.version > 1) return { problem: problems.newerVersion(value.version) };
  const mismatch = firstMismatch(value);
  return mismatch ? { problem: problems.corrupt(mismatch) } : { document: value as TraceDocument };
}
