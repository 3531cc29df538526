// Names one thing that the author's solution does and a losing one does not. It compares their runs, never their texts.

import { present } from '../../../common/base/assert.js';
import { findDeclared } from '../../../common/model/instance-name.js';
import type { LocalText } from '../../../common/model/text.js';
import { type Action, missingTexts } from '../../../output/wording/challenge-missing.js';
import type { CachingServerPool } from '../../../simulator/explore/reply-cache/caching-server-pool.js';
import type { FixChallenge } from '../../../simulator/scenario/challenge.js';
import type { Scenario } from '../../../simulator/scenario/scenario.js';
import type { PartTexts } from '../edited-challenge.js';
import { findHarm } from '../feedback/harm.js';
import { solutionTexts } from '../soundness.js';
import { Conduct, isSameAction } from './conduct.js';
import { type FailingSchedule, runBranches } from './screening.js';

interface Comparison {
  readonly process: string;
  readonly own: Conduct;
  readonly authors: Conduct;
  /** Translates an action of the author's code, because a student may name a table differently. */
  toOwn(action: Action): Action;
}

type Rule = (comparison: Comparison) => LocalText | undefined;

/** Work flows in this order, so a gap in one process may only leave the later ones idle. */
const roles = ['endpoint', 'poller', 'handler'];

/** Null if the runs show no such difference. */
export async function findMissingPiece(
  schedule: FailingSchedule,
  texts: PartTexts,
  servers: CachingServerPool,
): Promise<LocalText | null> {
  const { loaded } = schedule;
  const challenge = present(loaded.scenario.challenge, 'challenge') as FixChallenge;
  const failing = await schedule.repeat(texts, servers);
  const authorsTexts = solutionTexts(challenge);
  const authorsRepeat = await schedule.repeat(authorsTexts, servers);
  const ownRuns = [...(await runBranches(loaded, texts, servers)), ...(failing ? [failing] : [])];
  const authorsRuns = [
    ...(await runBranches(loaded, authorsTexts, servers)),
    ...(authorsRepeat ? [authorsRepeat] : []),
  ];
  const isDuplicate = failing !== null && findHarm(failing.run, challenge.losses).kind === 'duplicated';
  // A split transaction or an early step loses work, while a missing table or key lets it repeat.
  const rules = isDuplicate
    ? [findMissingAction, findIdleKey, findSplitTransaction, findEarlyAction]
    : [findSplitTransaction, findEarlyAction, findMissingAction, findIdleKey];
  for (const process of listEditableProcesses(loaded.scenario, challenge)) {
    const own = new Conduct(process, ownRuns, loaded.scenario);
    const authors = new Conduct(process, authorsRuns, loaded.scenario);
    if (!own.hasRun) continue;
    const comparison = { process, own, authors, toOwn: matchTables(own, authors) };
    const [piece] = rules.flatMap((rule) => rule(comparison) ?? []);
    if (piece) return piece;
  }
  return null;
}

/** The processes whose code or tables the student may change. */
function listEditableProcesses({ processes }: Scenario, { parts }: FixChallenge): string[] {
  const editable = parts.filter(({ solution }) => solution !== null).map(({ id }) => id);
  const owners = parts.flatMap(({ kind, of: owner }) => {
    const spec = kind === 'code' ? findDeclared(owner, processes) : undefined;
    const isEditable = editable.includes(`code:${owner}`) || editable.includes(`schema:${spec?.database}`);
    return spec && isEditable ? { owner, rank: roles.indexOf(spec.program) } : [];
  });
  return owners.sort((one, other) => one.rank - other.rank).map(({ owner }) => owner);
}

/** Pairs the tables that only one of the two schemas has, in the order of their first writes. */
function matchTables(own: Conduct, authors: Conduct): Comparison['toOwn'] {
  const listUnshared = (conduct: Conduct, other: Conduct) => {
    const written = conduct.actions.flatMap(({ kind, name }) => (kind === 'write' ? name : []));
    return [...new Set([...written, ...conduct.tables])].filter((table) => !other.tables.includes(table));
  };
  const ownTables = listUnshared(own, authors);
  const authorsTables = listUnshared(authors, own);
  return (action) => {
    const name = action.kind === 'write' ? ownTables[authorsTables.indexOf(action.name)] : undefined;
    return name === undefined ? action : { ...action, name };
  };
}

const findMissingAction: Rule = ({ process, own, authors, toOwn }) => {
  const action = authors.actions.map(toOwn).find((candidate) => !own.does(candidate));
  if (!action) return undefined;
  const lacksTable = action.kind === 'write' && !own.tables.includes(action.name);
  return lacksTable ? missingTexts.noTable(process) : missingTexts.never(process, action);
};

const findIdleKey: Rule = ({ own, authors, toOwn }) => {
  for (const action of authors.actions.filter(({ kind, name }) => kind === 'write' && authors.isRejectedBy(name))) {
    const { name } = toOwn(action);
    const event = own.findRepeatedInsert(name);
    if (event !== undefined && !own.isRejectedBy(name) && !own.listChangeKinds(name).includes('delete'))
      return missingTexts.idleKey(name, event);
  }
  return undefined;
};

/** Finds two actions that always have `authorsOrder` in the author's runs, and at least once another one that `isWrong`. */
function findPair({ own, authors, toOwn }: Comparison, authorsOrder: string, isWrong: (order: string) => boolean) {
  // The student's first write is the one that a failure leaves behind.
  const rank = (action: Action) => own.actions.findIndex((other) => isSameAction(toOwn(action), other));
  const actions = authors.actions.toSorted((one, other) => rank(one) - rank(other));
  const pairs = actions.flatMap((one) => actions.flatMap((other) => (one === other ? [] : { one, other })));
  const pair = pairs.find(
    ({ one, other }) =>
      [...authors.listOrders(one, other)].join() === authorsOrder &&
      [...own.listOrders(toOwn(one), toOwn(other))].some(isWrong),
  );
  return pair && { one: toOwn(pair.one), other: toOwn(pair.other) };
}

const findSplitTransaction: Rule = (comparison) => {
  const pair = findPair(comparison, 'together', (order) => order !== 'together');
  if (!pair) return undefined;
  const { process, own, authors } = comparison;
  // The student may also write tables that the author's solution lacks.
  const tables = authors.listSplitTables().length === 0 ? own.listSplitTables() : [];
  return tables.length > 2
    ? missingTexts.severalTransactions(process, tables)
    : missingTexts.splitTransaction(process, pair.one.name, pair.other.name);
};

const findEarlyAction: Rule = (comparison) => {
  const pair = findPair(comparison, 'before', (order) => order === 'after');
  return pair && missingTexts.wrongOrder(comparison.process, pair.other, pair.one);
};
