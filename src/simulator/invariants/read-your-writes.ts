import { addEvidence, type Findings, newFindings, toVerdict } from './findings.ts';
import { type BuiltInInvariant, type InvariantTexts, newDictionary } from './invariant.ts';
import { readPhrase, valueNote } from './item-texts.ts';
import {
  findVersionRead,
  type ItemVersions,
  interestInItems,
  newItemVersions,
  readText,
  trackWrites,
  versionText,
  withoutOperationIds,
} from './item-versions.ts';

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
  /** The version of the latest acknowledged write, by client and item. */
  readonly acknowledged: Record<string, Record<string, number>>;
}

/**
 * Compares the version of each read with the client's latest acknowledged write. A client that crashes or stops starts
 * with no history. See Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994.
 */
export const readYourWrites: BuiltInInvariant<State, Code> = {
  name: 'read-your-writes',
  texts,
  needs: ['operations'],
  requiresClaim: false,
  isViolationFinal: false,
  waitsForWork: false,
  traits: {
    needsEventIds: false,
    dependsOnLogOrder: false,
    isCheckedThroughout: true,
    isCheckedAfterDrain: false,
    impact: 'incorrect-data',
    toleratedBy: 'nothing',
    reportsLostEvents: false,
  },
  initial: () => ({ findings: newFindings(), versions: newItemVersions(), acknowledged: newDictionary() }),
  step: ({ findings, versions, acknowledged }, event, world) => {
    if (event.kind === 'process' && event.state !== 'started') delete acknowledged[event.name];
    const version = trackWrites(versions, event, world);
    if (event.kind !== 'operation') return;
    const { actor, client, reads } = event;
    const items = acknowledged[actor] ?? newDictionary<number>();
    acknowledged[actor] = items;
    if (version !== null && client === 'ok' && event.writes) items[event.writes.item] = version;
    const writtenVersion = reads && items[reads.item];
    const readVersion = reads ? findVersionRead(versions, reads) : null;
    if (!reads || writtenVersion === undefined || readVersion === null) return;
    findings.exercised = true;
    if (readVersion >= writtenVersion) return;
    const { item } = reads;
    const args = { client: actor, item, wrote: versionText(versions, item, writtenVersion), saw: readText(reads) };
    addEvidence(findings, { code: 'own-write-unseen', step: world.step, args });
  },
  verdict: ({ findings }) => toVerdict(findings),
  fingerprint: withoutOperationIds,
  interest: interestInItems,
};
