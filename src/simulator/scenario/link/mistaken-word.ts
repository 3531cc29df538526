import { ACTOR_STEPS, type ActorStep } from '../../../common/model/names.js';
import { whyNotAStep } from '../../../common/model/not-a-step.js';
import { nearest } from '../../../common/yaml/nearest.js';
import type { Located, Reader } from '../../../common/yaml/reader.js';
import type { ActorSpec } from '../setup.js';
import { bareOperations } from './not-sql.js';

const operationWords = ACTOR_STEPS.filter((word) => word !== 'sql');
const participantSteps = ['crash', 'restart', 'freeze', 'thaw', 'kill-session'];

/** What Kafka's clients call the operations. */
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

/** SQL statements that the author may mean for Kafka. */
const transactionCommands: ReadonlyMap<string, ActorStep> = new Map([
  ['begin', 'begin-transaction'],
  ['commit', 'commit-transaction'],
  ['abort', 'abort-transaction'],
  ['rollback', 'abort-transaction'],
]);

/** The operation for a name such as `commitSync` or `begin_transaction`. */
export function operationCalled(name: string): ActorStep | undefined {
  const word = toStepSpelling(name);
  return operationWords.find((each) => each === word) ?? clientNames.get(word);
}

/**
 * Reports a text that is meant as a step word, and not as SQL. For an actor with a database, only a single word that
 * PostgreSQL would reject counts.
 */
export function reportMistakenWord({ value, span }: Located<string>, spec: ActorSpec, reader: Reader): boolean {
  const [, found] = /^([\p{L}_-]+(?: \p{L}+){0,3})(?:\(\))?;?$/u.exec(value.trim()) ?? [];
  const hasDatabase = Object.keys(spec.sessions).length > 0;
  if (found === undefined || found.length > 40 || reader.isBroken(spec.name)) return false;
  const [actor, word] = [spec.name, toStepSpelling(found)];
  const isSql = transactionCommands.has(word) || /^(?:begin|start|commit|abort|rollback) transaction$/i.test(found);
  if (hasDatabase && (isSql || found.includes(' '))) return false;
  const spelled = (meant: ActorStep) => (bareOperations.includes(meant) ? meant : `{${meant}: ...}`);
  const why = participantSteps.includes(word) ? 'world-step' : whyNotAStep(word);
  const meant = operationCalled(found);
  if (why) reader.report('not-a-step', span, { word, why, actor });
  else if (isSql) {
    const forKafka =
      word === 'commit' && !isTransactional(spec) ? 'commit-offset' : (meant ?? transactionCommands.get(word));
    // In capitals, and from an actor that does nothing of the kind in Kafka, it is plainly SQL.
    const fitsKafka = isTransactional(spec) || (forKafka === 'commit-offset' && spec.consumer !== null);
    if (!forKafka || (!fitsKafka && found === found.toUpperCase())) return false;
    reader.report('not-a-step', span, { word: found, why: 'sql-word', actor, right: spelled(forKafka) });
  } else if (meant) reader.report('operation-as-sql', span, { actor, found, right: spelled(meant) });
  else if (isUnknownOperation(found, hasDatabase))
    reader.unknownName('operation', { value: found, span }, operationWords);
  else return false;
  return true;
}

/** Without a database any single word is one. Otherwise it must look like a step word. */
function isUnknownOperation(found: string, hasDatabase: boolean): boolean {
  const isSingle = !found.includes(' ');
  if (isSingle && !hasDatabase && !/^(?:end|analy[sz]e|checkpoint|vacuum|select)$/i.test(found)) return true;
  const [near] = nearest(toStepSpelling(found), operationWords);
  // A short word such as END is near many others.
  return near !== undefined && found.length >= 4 && near.length - found.length <= 2;
}

function isTransactional({ producer }: ActorSpec): boolean {
  return producer['transactional.id'] !== undefined;
}

function toStepSpelling(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])|[ _]/g, '-').toLowerCase();
}
