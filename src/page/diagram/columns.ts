import { activeNodes, findReplication } from '../../output/picture/nodes.js';
import type { Picture, PictureNode } from '../../output/picture/picture.js';

/**
 * Arranges the cards in at most five columns: the producers' servers, producers, Kafka, consumers, their servers.
 * Participants and servers alternate, so that most requests run between neighbors.
 */
export function arrangeColumns(picture: Picture): PictureNode[][] {
  const cast = activeNodes(picture);
  const broker = cast.findIndex(({ kind }) => kind === 'broker');
  const sideOf = (id: string) => Math.sign(cast.findIndex((member) => member.id === id) - broker);
  const servers = cast.filter(({ kind }) => kind !== 'participant');
  const columnOf = (member: PictureNode) => {
    // Without Kafka, place the servers on both sides of the participants, which halves the height.
    if (broker < 0 && servers.slice(0, Math.floor(servers.length / 2)).includes(member)) return -2;
    if (member.kind !== 'participant') return 2 * sideOf(member.id);
    const messages = picture.moments.flatMap(({ actor, message }) => (actor === member.id && message) || []);
    const sides = messages.map(({ to }) => sideOf(to));
    // Place a consumer that only forwards records with the producers, where there is more space.
    if (sides.every((side) => side === 0) && messages.some(({ operation }) => operation === 'produce')) return -1;
    const pull = sides.includes(0) ? 0 : sides.reduce((sum, side) => sum + side, 0);
    return Math.sign(pull) || sideOf(member.id);
  };
  const places = cast.map(columnOf);
  return [-2, -1, 0, 1, 2]
    .map((column) => cast.filter((_, index) => places[index] === column))
    .filter((members) => members.length > 0);
}

function columnIndex(columns: readonly PictureNode[][], id: string | null): number {
  return columns.findIndex((members) => members.some((member) => member.id === id));
}

export function areNeighbors(columns: readonly PictureNode[][], one: string | null, other: string): boolean {
  return Math.abs(columnIndex(columns, one) - columnIndex(columns, other)) === 1;
}

/** Whether an arrow of the run has to pass above other columns. */
export function needsLane(picture: Picture, columns: readonly PictureNode[][]): boolean {
  return picture.moments.some((moment) => {
    const other = moment.message?.to ?? findReplication(picture, moment)?.from;
    return other !== undefined && Math.abs(columnIndex(columns, moment.actor) - columnIndex(columns, other)) > 1;
  });
}
