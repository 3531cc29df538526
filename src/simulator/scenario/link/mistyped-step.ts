import type { Node } from 'yaml';
import { acceptsProcess, canStandAlone } from '../../../common/model/actor-step-traits.ts';
import { ACTOR_STEPS, type ActorStep } from '../../../common/model/names.ts';
import { whyNotAStep } from '../../../common/model/not-a-step.ts';
import { findOurWord, toHyphenated } from '../../../common/model/vocabulary.ts';
import { findSimilarNames } from '../../../common/yaml/nearest.ts';
import { type Located, type Reader, spanFrom, spanOf } from '../../../common/yaml/reader.ts';
import { textOf } from '../expand/nodes.ts';
import type { ActorSpec } from '../setup.ts';
import type { SymbolTable } from './symbol-table.ts';

const operationWords = ACTOR_STEPS.filter((word) => word !== 'sql');
export const participantSteps = ['crash', 'restart', 'freeze', 'thaw', 'kill-session'];

/** SQL statements that the author may have intended as Kafka operations. */
const transactionCommands: ReadonlyMap<string, ActorStep> = new Map([
  ['begin', 'begin-transaction'],
  ['commit', 'commit-transaction'],
  ['abort', 'abort-transaction'],
  ['rollback', 'abort-transaction'],
]);

/** Captures up to four words, which may be followed by `()` or a semicolon. */
const shortPhrasePattern = /^([\p{L}_-]+(?: \p{L}+){0,3})(?:\(\))?;?$/u;
const maxPhraseLength = 40;
const transactionPhrasePattern = /^(?:begin|start|commit|abort|rollback) transaction$/i;
const oneWordSqlPattern = /^(?:end|analy[sz]e|checkpoint|vacuum|select)$/i;

/** A short word such as END is within a small edit distance of many others, so it gets no suggestion. */
const minTypoLength = 4;
const maxMissingLetters = 2;

/** The operation for a name such as `commitSync` or `begin_transaction`. */
export function findOperationByName(name: string): ActorStep | undefined {
  const word = findOurWord(name, 'operation') ?? toHyphenated(name);
  return operationWords.find((operation) => operation === word);
}

/** Reports an operation of a process, such as `old: leave`, for which there is a step type: `stop: old`. */
export function reportStepAsOperation(key: Located<string>, value: Node, symbols: SymbolTable): boolean {
  const { reader } = symbols;
  if (symbols.actor(key.value) || !symbols.isParticipant(key.value)) return false;
  const word = textOf(value).replace(/\(\)$/, '');
  const operation = findOperationByName(word);
  if (operation && acceptsProcess(operation)) return false;
  const step = findOurWord(operation ?? word, 'step', [...participantSteps, 'run', 'start', 'stop']);
  if (!step) return false;
  const text = `${step}: ${key.value}`;
  const help = {
    advice: { en: `write "${text}"`, ru: `напишите "${text}"` },
    edit: { span: spanFrom(key.span, spanOf(value)), text },
  };
  reader.report('process-acts', key.span, { process: key.value, action: word }, help);
  return true;
}

/**
 * Reports text that was intended as a step type rather than as SQL. For an actor with a database, reports only a single
 * word that PostgreSQL would reject.
 */
export function reportMistypedStep({ value, span }: Located<string>, spec: ActorSpec, reader: Reader): boolean {
  const [, phrase] = shortPhrasePattern.exec(value.trim()) ?? [];
  const hasDatabase = Object.keys(spec.sessions).length > 0;
  if (phrase === undefined || phrase.length > maxPhraseLength || reader.isBroken(spec.name)) return false;
  const actor = spec.name;
  const word = toHyphenated(phrase);
  const isSql = transactionCommands.has(word) || transactionPhrasePattern.test(phrase);
  if (hasDatabase && (isSql || phrase.includes(' '))) return false;
  const toYamlForm = (intendedStep: ActorStep) =>
    canStandAlone(intendedStep) ? intendedStep : `{${intendedStep}: ...}`;
  const intendedStep = findOperationByName(phrase);
  // For an actor with a database, any other word has always been sent as SQL.
  const stepType =
    intendedStep || (hasDatabase && !participantSteps.includes(word))
      ? undefined
      : findOurWord(word, 'step', participantSteps);
  const why = whyNotAStep(word);
  if (stepType) reader.report('not-a-step', span, { word, why: 'world-step', actor, right: stepType });
  else if (why) reader.report('not-a-step', span, { word, why, actor });
  else if (isSql) {
    const meansOffsetCommit = word === 'commit' && !isTransactional(spec);
    const kafkaStep = meansOffsetCommit ? 'commit-offset' : (intendedStep ?? transactionCommands.get(word));
    // Treat the text as SQL if it is uppercase and the actor has no matching Kafka operation.
    const fitsKafka = isTransactional(spec) || (kafkaStep === 'commit-offset' && spec.consumer !== null);
    const isDeliberateSql = !fitsKafka && phrase === phrase.toUpperCase();
    if (!kafkaStep || isDeliberateSql) return false;
    reader.report('not-a-step', span, { word: phrase, why: 'sql-word', actor, right: toYamlForm(kafkaStep) });
  } else if (intendedStep)
    reader.report('operation-as-sql', span, { actor, found: phrase, right: toYamlForm(intendedStep) });
  else if (isUnknownOperation(phrase, hasDatabase))
    reader.unknownName('operation', { value: phrase, span }, operationWords);
  else return false;
  return true;
}

/**
 * Whether the text is an unknown operation rather than SQL. Without a database, a single word is; otherwise it must
 * resemble a step type.
 */
function isUnknownOperation(phrase: string, hasDatabase: boolean): boolean {
  const isSingleWord = !phrase.includes(' ');
  if (isSingleWord && !hasDatabase && !oneWordSqlPattern.test(phrase)) return true;
  const [nearestStep] = findSimilarNames(toHyphenated(phrase), operationWords);
  return (
    nearestStep !== undefined &&
    phrase.length >= minTypoLength &&
    nearestStep.length - phrase.length <= maxMissingLetters
  );
}

function isTransactional({ producer }: ActorSpec): boolean {
  return producer['transactional.id'] !== undefined;
}
