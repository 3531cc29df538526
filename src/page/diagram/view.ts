import { useMemo } from 'preact/hooks';
import type { Language } from '../../common/model/text.ts';
import { clientId } from '../../simulator/picture/nodes.ts';
import type { Moment, Picture, PictureNode } from '../../simulator/picture/picture.ts';
import { type Scene, sceneAt } from '../../simulator/picture/scene.ts';
import { EventIndex } from './events.ts';
import { type Labels, labels } from './labels.ts';
import { type Flow, traceFlow } from './layout.ts';
import { measureReservedSpace, type ReservedSpace } from './reserved-space.ts';
import { splitIntoUnits, type WorkUnit } from './work-units.ts';

/** The data shared by all diagram components. */
export interface View {
  readonly picture: Picture;
  /** The participants and servers that have a card in the diagram. */
  readonly cast: readonly PictureNode[];
  readonly flow: Flow;
  readonly events: EventIndex;
  /** The units of work, keyed by participant. */
  readonly units: ReadonlyMap<string, readonly WorkUnit[]>;
  readonly scene: Scene;
  readonly reservedSpace: ReservedSpace;
  /** The current moment; undefined at the start of the run. */
  readonly moment: Moment | undefined;
  /** If set, hides the labels and the lines of code that the story first needs after this moment. */
  readonly revealedUntil?: number | undefined;
  readonly lang: Language;
  readonly words: Labels;
}

interface ViewOptions extends Pick<View, 'picture' | 'lang'> {
  readonly at: number;
  /** The first moment whose changes are highlighted. Defaults to `at`. */
  readonly first?: number | undefined;
  /** Whether to draw the tables that the run does not use. A challenge's solution may need them. */
  readonly showsAllTables?: boolean;
  readonly revealedUntil?: number | undefined;
}

export function useView({ picture, at, first, lang, showsAllTables, revealedUntil }: ViewOptions): View {
  const reservedSpace = useMemo(() => measureReservedSpace(picture, showsAllTables), [picture, showsAllTables]);
  const flow = useMemo(() => traceFlow(picture), [picture]);
  const events = useMemo(() => new EventIndex(picture), [picture]);
  const units = useMemo(() => splitIntoUnits(picture, events), [picture, events]);
  const cast = [...flow.sources, ...flow.programs, ...flow.sinks];
  const scene = useMemo(() => sceneAt(picture, at, first), [picture, at, first]);
  const moment = picture.moments[scene.at - 1];
  return { picture, cast, flow, events, units, scene, reservedSpace, moment, revealedUntil, lang, words: labels[lang] };
}

export function nameOf(view: View, id: string | null | undefined): string | undefined {
  const member = view.picture.cast.find((other) => other.id === id);
  return member && titleOf(view, member);
}

export function titleOf({ cast, words }: View, member: PictureNode): string {
  if (member.kind === 'participant') return member.name;
  if (member.id === clientId) return words.apiClient;
  if (member.kind !== 'database') return member.kind === 'broker' ? 'Kafka' : words.outside;
  const isOnlyDatabase = cast.includes(member) && !cast.some((other) => other.kind === 'database' && other !== member);
  if (isOnlyDatabase) return 'PostgreSQL';
  // A service and its database often share a name.
  return cast.some(({ id }) => id === member.name) ? words.databaseOf(member.name) : member.name;
}
