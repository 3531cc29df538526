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
} from './item-versions.js';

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
  /** For each client, the latest version of each item that it has seen, and how that looked. */
  readonly seen: Record<string, Record<string, { readonly version: number; readonly text: string }>>;
}

/**
 * Whoever has seen an item as it was at some time never sees it as it was before (Terry et al., "Session Guarantees for
 * Weakly Consistent Replicated Data", 1994). A client that has died has forgotten what it saw.
 */
export const monotonicReads: BuiltInInvariant<State, Code> = {
  name: 'monotonic-reads',
  texts,
  initial: () => ({ findings: noFindings(), versions: noVersions(), seen: byName() }),
  step: ({ findings, versions, seen }, event, world) => {
    if (event.kind === 'process' && event.state !== 'started') delete seen[event.name];
    followWrites(versions, event, world);
    if (event.kind !== 'operation') return;
    const { actor, reads } = event;
    const version = reads ? versionRead(versions, reads) : null;
    if (!reads || version === null) return;
    const items = seen[actor] ?? byName();
    seen[actor] = items;
    const now = { version, text: readText(reads) };
    const before = items[reads.item];
    if (before) findings.exercised = true;
    if (!before || now.version >= before.version) {
      items[reads.item] = now;
      return;
    }
    const args = { client: actor, item: reads.item, before: before.text, saw: now.text };
    find(findings, { code: 'read-went-back', step: world.step, args });
  },
  verdict: ({ findings }) => verdictOf(findings),
  interest: interestInItems,
};
