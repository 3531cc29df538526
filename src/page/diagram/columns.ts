import { activeNodes, findReplication } from '../../output/picture/nodes.js';
import type { Picture, PictureNode } from '../../output/picture/picture.js';

/** Negative positions are left of Kafka, and positive ones are right of it. */
const positions = { producerServers: -2, producers: -1, kafka: 0, consumers: 1, consumerServers: 2 };

/**
 * Arranges the cards in at most five columns: the producers' servers, producers, Kafka, consumers, their servers.
 * Participants and servers alternate, so that most requests run between neighbors.
 */
export function arrangeColumns(picture: Picture): PictureNode[][] {
  const cast = activeNodes(picture);
  const brokerIndex = cast.findIndex(({ kind }) => kind === 'broker');
  /** -1 for a card that is listed before Kafka, 0 for Kafka itself, and 1 for a card after it. */
  const sideOf = (id: string) => Math.sign(cast.findIndex((member) => member.id === id) - brokerIndex);
  const servers = cast.filter(({ kind }) => kind !== 'participant');
  // Without Kafka, place the servers on both sides of the participants, which halves the height.
  const serversMovedLeft = brokerIndex < 0 ? servers.slice(0, Math.floor(servers.length / 2)) : [];
  const positionOf = (member: PictureNode) => {
    if (serversMovedLeft.includes(member)) return positions.producerServers;
    if (member.kind !== 'participant') return sideOf(member.id) * positions.consumerServers;
    const messages = picture.moments.flatMap(({ actor, message }) => (actor === member.id && message ? [message] : []));
    const targetSides = messages.map(({ to }) => sideOf(to));
    const usesOnlyKafka = targetSides.every((side) => side === positions.kafka);
    // Place a consumer that only forwards records with the producers, where there is more space.
    if (usesOnlyKafka && messages.some(({ operation }) => operation === 'produce')) return positions.producers;
    if (targetSides.includes(positions.kafka)) return sideOf(member.id);
    // A participant that never uses Kafka goes to the side that receives most of its requests.
    const busierSide = Math.sign(targetSides.reduce((sum, side) => sum + side, 0));
    return busierSide === 0 ? sideOf(member.id) : busierSide;
  };
  const memberPositions = cast.map(positionOf);
  return Object.values(positions)
    .map((position) => cast.filter((_, index) => memberPositions[index] === position))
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
