import { canStandAlone } from '../../../common/model/actor-step-traits.js';
import { ACTOR_STEPS, type ActorStep } from '../../../common/model/names.js';
import { whyNotAStep } from '../../../common/model/not-a-step.js';
import { findSimilarNames } from '../../../common/yaml/nearest.js';
import type { Located, Reader } from '../../../common/yaml/reader.js';
import type { ActorSpec } from '../setup.js';

const operationWords = ACTOR_STEPS.filter((word) => word !== 'sql');
const participantSteps = ['crash', 'restart', 'freeze', 'thaw', 'kill-session'];

/** Maps Kafka client method names to step types. */
const clientNames: ReadonlyMap<string, ActorStep> = new Map([
  ['poll', 'fetch'],
  ['consume', 'fetch'],
  ['send', 'produce'],
  ['subscribe', 'join'],
  ['unsubscribe', 'leave'],
  ['close', 'leave'],
  ['unpause', 'resume'],
  ['commit-sync', 'commit-offset'],
  ['commit-async', 'commit-offset'],
  ['send-offsets-to-transaction', 'send-offsets'],
  ['start-transaction', 'begin-transaction'],
  ['rollback-transaction', 'abort-transaction'],
]);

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
/** A camelCase boundary, a space or an underscore. */
const wordBoundaryPattern = /(?<=[a-z])(?=[A-Z])|[ _]/g;

/** A short word such as END is within a small edit distance of many others, so it gets no suggestion. */
const minTypoLength = 4;
const maxMissingLetters = 2;

/** The operation for a name such as `commitSync` or `begin_transaction`. */
export function findOperationByName(name: string): ActorStep | undefined {
  const word = toStepSpelling(name);
  return operationWords.find((operation) => operation === word) ?? clientNames.get(word);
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
  const word = toStepSpelling(phrase);
  const isSql = transactionCommands.has(word) || transactionPhrasePattern.test(phrase);
  if (hasDatabase && (isSql || phrase.includes(' '))) return false;
  const toYamlForm = (intendedStep: ActorStep) =>
    canStandAlone(intendedStep) ? intendedStep : `{${intendedStep}: ...}`;
  const why = participantSteps.includes(word) ? 'world-step' : whyNotAStep(word);
  const intendedStep = findOperationByName(phrase);
  if (why) reader.report('not-a-step', span, { word, why, actor });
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
  const [nearestStep] = findSimilarNames(toStepSpelling(phrase), operationWords);
  return (
    nearestStep !== undefined &&
    phrase.length >= minTypoLength &&
    nearestStep.length - phrase.length <= maxMissingLetters
  );
}

function isTransactional({ producer }: ActorSpec): boolean {
  return producer['transactional.id'] !== undefined;
}

function toStepSpelling(name: string): string {
  return name.replace(wordBoundaryPattern, '-').toLowerCase();
}
