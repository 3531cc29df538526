import {
  type BuiltInInvariant,
  byName,
  type Findings,
  find,
  type InvariantTexts,
  noFindings,
  verdictOf,
} from './invariant.js';
import { readPhrase, valueNote } from './item-texts.js';
import {
  followWrites,
  type ItemVersions,
  interestInItems,
  noVersions,
  readText,
  versionRead,
  versionText,
} from './item-versions.js';

const texts = {
  explanation: {
    en: 'After a write is confirmed, the same client reads that value or a newer one. A client is an actor with all its sessions; "writes" and "reads" in the steps say what it writes and reads. A read from an asynchronous projection or a lagging replica can violate this. The guarantee covers neither other clients nor unconfirmed writes.',
    ru: 'Если клиент получил подтверждение записи, при чтении он увидит эти данные или более новые. Клиент здесь — актор со всеми его сессиями; его записи и чтения помечают в шагах через "writes" и "reads". Нарушается при чтении из асинхронной проекции или отстающей реплики. На других клиентов и на записи без подтверждения гарантия не распространяется.',
  },
  lesson: 'stale-dashboard',
  notExercised: {
    en: 'No client wrote an item and read it later ("writes", "reads").',
    ru: 'Ни один клиент не читал того, что записал раньше (writes, reads).',
  },
  evidence: {
    'own-write-unseen': ({ client, item, wrote, saw }) => ({
      en: `${client} writes ${item}${valueNote(wrote).en}, but later ${readPhrase(saw).en}.`,
      ru: `Клиент ${client} записал ${item}${valueNote(wrote).ru}, а потом ${readPhrase(saw).ru}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  readonly findings: Findings<Code>;
  readonly versions: ItemVersions;
  /** For each client, the latest version of each item that it knows to have written. */
  readonly own: Record<string, Record<string, number>>;
}

/**
 * Whoever has been told that it has written an item finds that, or something later, whenever it asks for the item
 * (Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994). A client that has died has forgotten
 * what it wrote; one that was told nothing cannot count on it.
 */
export const readYourWrites: BuiltInInvariant<State, Code> = {
  name: 'read-your-writes',
  texts,
  initial: () => ({ findings: noFindings(), versions: noVersions(), own: byName() }),
  step: ({ findings, versions, own }, event, world) => {
    if (event.kind === 'process' && event.state !== 'started') delete own[event.name];
    const version = followWrites(versions, event, world);
    if (event.kind !== 'operation') return;
    const { actor, client, reads } = event;
    const items = own[actor] ?? byName<number>();
    own[actor] = items;
    if (version !== null && client === 'ok' && event.writes) items[event.writes.item] = version;
    const wrote = reads && items[reads.item];
    const read = reads ? versionRead(versions, reads) : null;
    if (!reads || wrote === undefined || read === null) return;
    findings.exercised = true;
    if (read >= wrote) return;
    const { item } = reads;
    const args = { client: actor, item, wrote: versionText(versions, item, wrote), saw: readText(reads) };
    find(findings, { code: 'own-write-unseen', step: world.step, args });
  },
  verdict: ({ findings }) => verdictOf(findings),
  interest: interestInItems,
};
