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
  const [, found] = /^([\p{L}_-]+(?: \p{L}+){0,3})(?:\(\))?;?$/u.exec(value.trim()) ?? [];
  const hasDatabase = Object.keys(spec.sessions).length > 0;
  if (found === undefined || found.length > 40 || reader.isBroken(spec.name)) return false;
  const actor = spec.name;
  const word = toStepSpelling(found);
  const isSql = transactionCommands.has(word) || /^(?:begin|start|commit|abort|rollback) transaction$/i.test(found);
  if (hasDatabase && (isSql || found.includes(' '))) return false;
  const spelled = (meant: ActorStep) => (canStandAlone(meant) ? meant : `{${meant}: ...}`);
  const why = participantSteps.includes(word) ? 'world-step' : whyNotAStep(word);
  const meant = findOperationByName(found);
  if (why) reader.report('not-a-step', span, { word, why, actor });
  else if (isSql) {
    const forKafka =
      word === 'commit' && !isTransactional(spec) ? 'commit-offset' : (meant ?? transactionCommands.get(word));
    // Treat the text as SQL if it is uppercase and the actor has no matching Kafka operation.
    const fitsKafka = isTransactional(spec) || (forKafka === 'commit-offset' && spec.consumer !== null);
    if (!forKafka || (!fitsKafka && found === found.toUpperCase())) return false;
    reader.report('not-a-step', span, { word: found, why: 'sql-word', actor, right: spelled(forKafka) });
  } else if (meant) reader.report('operation-as-sql', span, { actor, found, right: spelled(meant) });
  else if (isUnknownOperation(found, hasDatabase))
    reader.unknownName('operation', { value: found, span }, operationWords);
  else return false;
  return true;
}

/**
 * Whether the text is an unknown operation rather than SQL. Without a database, a single word is; otherwise it must
 * resemble a step type.
 */
function isUnknownOperation(found: string, hasDatabase: boolean): boolean {
  const isSingle = !found.includes(' ');
  if (isSingle && !hasDatabase && !/^(?:end|analy[sz]e|checkpoint|vacuum|select)$/i.test(found)) return true;
  const [near] = findSimilarNames(toStepSpelling(found), operationWords);
  // A short word such as END is within a small edit distance of many others.
  return near !== undefined && found.length >= 4 && near.length - found.length <= 2;
}

function isTransactional({ producer }: ActorSpec): boolean {
  return producer['transactional.id'] !== undefined;
}

function toStepSpelling(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])|[ _]/g, '-').toLowerCase();
}
