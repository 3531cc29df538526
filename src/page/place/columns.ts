import type { CastMember, Picture } from '../../trace/picture.js';

/**
 * Arranges the cast in at most five columns: the producers' servers, producers, Kafka, consumers, their servers.
 * Participants and servers alternate, so that most requests run between neighbours.
 */
export function columnsOf({ cast, moments }: Picture): CastMember[][] {
  const broker = cast.findIndex(({ kind }) => kind === 'broker');
  const sideOf = (id: string) => Math.sign(cast.findIndex((member) => member.id === id) - broker);
  const servers = cast.filter(({ kind }) => kind !== 'participant');
  const columnOf = (member: CastMember) => {
    // Without Kafka, the servers stand on both sides of the participants, which halves the height.
    if (broker < 0 && servers.slice(0, Math.floor(servers.length / 2)).includes(member)) return -2;
    if (member.kind !== 'participant') return 2 * sideOf(member.id);
    const sides = moments.flatMap(({ actor, message }) => (actor === member.id && message ? [sideOf(message.to)] : []));
    const pull = sides.includes(0) ? 0 : sides.reduce((sum, side) => sum + side, 0);
    return Math.sign(pull) || sideOf(member.id);
  };
  const places = cast.map(columnOf);
  return [-2, -1, 0, 1, 2]
    .map((column) => cast.filter((_, index) => places[index] === column))
    .map((members) => members.sort((one, other) => Number(isUnused(moments, one)) - Number(isUnused(moments, other))))
    .filter((members) => members.length > 0);
}

/** Whether the member is a database that this branch neither queries nor changes. */
export function isUnused(moments: Picture['moments'], { kind, id, name }: CastMember): boolean {
  return (
    kind === 'database' &&
    !moments.some(
      ({ message, changes }) =>
        message?.to === id || changes.some((change) => change.kind === 'row' && change.database === name),
    )
  );
}

export function areNeighbours(columns: readonly CastMember[][], one: string | null, other: string): boolean {
  const indexOf = (id: string | null) => columns.findIndex((members) => members.some((member) => member.id === id));
  return Math.abs(indexOf(one) - indexOf(other)) === 1;
}

/** The least and the greatest width of a column, and of the gap between two, in pixels. */
const widths = {
  participant: [136, 290],
  broker: [196, 400],
  database: [256, 680],
  outside: [240, 420],
  gap: [58, 110],
} as const;

/** The grid that puts the columns side by side, and the range of widths in which it works. */
export function gridOf(columns: readonly CastMember[][]): { tracks: string; least: number; most: number } {
  const tracks = columns.flatMap(([first]) => [widths.gap, widths[first?.kind ?? 'participant']]).slice(1);
  return {
    tracks: tracks.map(([least, most]) => `minmax(${least}px, ${most}fr)`).join(' '),
    least: tracks.reduce((sum, [least]) => sum + least, 0),
    most: tracks.reduce((sum, [, most]) => sum + most, 0),
  };
}
