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
  withoutOperationIds,
} from './item-versions.ts';

const texts = {
  explanation: {
    en: 'A client never reads older data than it has already seen. This is violated when two reads of one client go to different replicas and the second replica is further behind.',
    ru: 'Клиент не получает данные старее тех, что уже видел. Нарушается, когда два его запроса попадают на разные реплики и вторая отстаёт сильнее.',
  },
  lesson: 'sticky-replica',
  notExercised: {
    en: 'No client read an item twice ("reads").',
    ru: 'Ни один клиент не читал одно и то же дважды (reads).',
  },
  evidence: {
    'read-went-back': ({ client, item, before, saw }) => ({
      en: `${client} reads ${item}${valueNote(before).en}, but later ${readPhrase(saw).en}.`,
      ru: `Клиент ${client} прочитал ${item}${valueNote(before).ru}, а потом ${readPhrase(saw).ru}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  readonly findings: Findings<Code>;
  readonly versions: ItemVersions;
  /** The latest version read and its text for evidence, by client and item. */
  readonly latestReads: Record<string, Record<string, { readonly version: number; readonly text: string }>>;
}

/**
 * Compares the version of each read with the latest version that the client has read. A client that crashes or stops
 * starts with no history. See Terry et al., "Session Guarantees for Weakly Consistent Replicated Data", 1994.
 */
export const monotonicReads: BuiltInInvariant<State, Code> = {
  name: 'monotonic-reads',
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
  initial: () => ({ findings: newFindings(), versions: newItemVersions(), latestReads: newDictionary() }),
  step: ({ findings, versions, latestReads }, event, world) => {
    if (event.kind === 'process' && event.state !== 'started') delete latestReads[event.name];
    trackWrites(versions, event, world);
    if (event.kind !== 'operation') return;
    const { actor, reads } = event;
    const version = reads ? findVersionRead(versions, reads) : null;
    if (!reads || version === null) return;
    const items = latestReads[actor] ?? newDictionary();
    latestReads[actor] = items;
    const current = { version, text: readText(reads) };
    const previousRead = items[reads.item];
    if (previousRead) findings.exercised = true;
    if (!previousRead || current.version >= previousRead.version) {
      items[reads.item] = current;
      return;
    }
    const args = { client: actor, item: reads.item, before: previousRead.text, saw: current.text };
    addEvidence(findings, { code: 'read-went-back', step: world.step, args });
  },
  verdict: ({ findings }) => toVerdict(findings),
  fingerprint: withoutOperationIds,
  interest: interestInItems,
};
