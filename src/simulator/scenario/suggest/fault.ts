// Reads an invalid fault as a set of words, whatever their nesting, and writes the fault that they describe.

import { isScalar, isSeq, type Node } from 'yaml';
import { parseDuration } from '../../../common/base/time.ts';
import type { Help } from '../../../common/model/diagnostic.ts';
import { DELAY_KINDS, FAULT_KINDS } from '../../../common/model/fault.ts';
import { isKafkaOperation, isSqlOperation, type Operation } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { findOurWord, toHyphenated } from '../../../common/model/vocabulary.ts';
import { inBraces, toPairText } from '../../../common/yaml/flow-text.ts';
import { findClearlyIntended } from '../../../common/yaml/intended-word.ts';
import { pairsOf, spanOf, valueNode } from '../../../common/yaml/reader.ts';
import { injectableErrors } from '../../../servers/kafka/errors.ts';
import { textOf } from '../expand/nodes.ts';

/** An operation that a fault can hit. `line` is set in inline code. */
export interface FaultTarget {
  readonly operation: Operation;
  readonly line?: number;
}

interface Guess {
  /** Such as `kind: lost-reply`. */
  readonly pair: string;
  readonly isExample?: boolean;
  readonly advice?: LocalText;
}

const sqlStatePattern = /^"?\d[\dA-Z]{4}"?$/;
const optionKeys = ['occurrence', 'noticed', 'connection', 'retries'];
const fillerPattern = /^(?:|kind|type|fault|name|error|code|sqlstate|duration|for|operation|op|on|at|when|line|true)$/;

const texts = {
  sqlTimeout: {
    en: 'a statement timeout is the error 57014',
    ru: 'таймаут запроса — это ошибка 57014',
  },
  timeout: {
    en: 'a request times out because it was lost (lost-request), or because its reply was (lost-reply)',
    ru: 'таймаут бывает, когда теряется запрос (lost-request) или ответ на него (lost-reply)',
  },
  anyTimeout: {
    en: 'a statement timeout is error: "57014", and a timeout of Kafka or an external call is lost-request or lost-reply',
    ru: 'таймаут SQL-запроса — это error: "57014", а таймаут Kafka или внешнего вызова — lost-request или lost-reply',
  },
  crash: {
    en: 'a process crashes before an operation (crash-before) or after it (crash-after)',
    ru: 'процесс падает перед операцией (crash-before) или после неё (crash-after)',
  },
  chooseTarget: (targets: string) => ({
    en: `say where the fault happens: ${targets}`,
    ru: `укажите, где происходит сбой: ${targets}`,
  }),
};

/** `named` is the operation that the step or the key above the fault determines. */
export function suggestFault(node: Node, named: Operation | null, targets: readonly FaultTarget[]): Help {
  const options: string[] = [];
  const allWords = listWords(node, options);
  const words = allWords.filter((word) => !fillerPattern.test(word));
  const take = (matches: (word: string) => boolean) => {
    const index = words.findIndex(matches);
    return index < 0 ? undefined : words.splice(index, 1)[0];
  };
  const line = take((word) => /^\d{1,3}$/.test(word));
  const duration = take((word) => parseDuration(word) !== null);
  const operations = targets.map(({ operation }) => operation);
  const toOperation = (word: string) =>
    operations.find((operation) => operation === toHyphenated(word)) ?? findOurWord(word, 'stop-point', operations);
  const written = take((word) => words.length > 1 && toOperation(word) !== undefined);
  const operation = named ?? toOperation(written ?? '');
  const isPlaced = line !== undefined || operation !== undefined;
  const lineTarget = line === undefined ? undefined : targets.find((target) => target.line === Number(line));
  const name = words.length === 0 && allWords.includes('error') ? 'error' : words.join('-');
  const isSqlError = sqlStatePattern.test(findOurWord(name, 'fault') ?? name);
  const candidates = isPlaced ? [] : targets.filter((target) => !isSqlError || isSqlOperation(target.operation));
  // The last operation is the usual place of a fault, such as a crash before the offset commit.
  const chosen = candidates.findLast((target) => target.line) ?? candidates.at(-1);
  const guess = guessFault(name, duration, lineTarget?.operation ?? operation ?? chosen?.operation);
  if (!guess?.pair) return { advice: guess?.advice };
  const lineNumber = line ?? chosen?.line;
  const form = inBraces([...(lineNumber ? [`line: ${lineNumber}`] : []), guess.pair, ...options]);
  const fault = form.replace(/^\{ kind: ([\w-]+) \}$/, '$1');
  const text = lineNumber || named ? fault : inBraces([`${operation ?? chosen?.operation}: ${fault}`]);
  const choices = listChoices(candidates);
  const advice = choices.length > 1 ? texts.chooseTarget(choices.join(', ')) : guess.advice;
  return { advice, edit: { span: spanOf(node), text, isExample: guess.isExample || choices.length > 1 } };
}

function listChoices(targets: readonly FaultTarget[]): string[] {
  const lines = targets.flatMap(({ operation, line }) => (line ? `line ${line} (${operation})` : []));
  return lines.length > 0 ? lines : targets.map(({ operation }) => operation);
}

/** Lists all keys and values. An option keeps its form, and goes to `options`. */
function listWords(node: Node, options: string[]): string[] {
  if (isScalar(node)) return [textOf(node)];
  if (isSeq(node)) return (node.items as Node[]).flatMap((item) => listWords(item, options));
  return pairsOf(node).flatMap((pair) => {
    if (!optionKeys.includes(textOf(pair.key))) return [textOf(pair.key), ...listWords(valueNode(pair), options)];
    options.push(toPairText(pair));
    return [];
  });
}

/** `operation` is unknown if the code has an error. The guess then may have only advice, and an empty pair. */
function guessFault(name: string, duration: string | undefined, operation: Operation | undefined): Guess | undefined {
  const kind = findOurWord(name, 'fault') ?? findClearlyIntended(name, FAULT_KINDS) ?? name;
  if (DELAY_KINDS.some((delay) => delay === kind))
    return { pair: `${kind}: ${duration ?? '5s'}`, isExample: !duration };
  if (duration && kind !== 'timeout') return undefined;
  if (kind === 'crash') return { pair: 'kind: crash-before', isExample: true, advice: texts.crash };
  if (kind === 'timeout') {
    if (operation === undefined) return { pair: '', advice: texts.anyTimeout };
    if (isSqlOperation(operation) && operation !== 'commit')
      return { pair: 'error: "57014"', advice: texts.sqlTimeout };
    return { pair: 'kind: lost-reply', isExample: true, advice: texts.timeout };
  }
  const errors = listErrors(operation);
  if (kind === 'error') return { pair: `error: ${errors.at(-1)}`, isExample: true };
  if (FAULT_KINDS.some((known) => known === kind)) return { pair: `kind: ${kind}` };
  if (sqlStatePattern.test(kind)) return { pair: `error: "${kind.replaceAll('"', '')}"` };
  const error = findClearlyIntended(toHyphenated(name).replace(/-exception$/, ''), errors);
  return error === undefined ? undefined : { pair: `error: ${error}` };
}

/** Errors that the operation can get. The last one serves as an example. */
function listErrors(operation: Operation | undefined): readonly string[] {
  if (operation === 'effect') return ['unavailable'];
  if (operation === undefined || !isKafkaOperation(operation)) return ['"40001"'];
  return (injectableErrors as Partial<Record<Operation, readonly string[]>>)[operation] ?? [];
}
