import type { Message } from '../../picture/picture.ts';
import type { Canvas } from './canvas.ts';
import { classifyLegs, hasAnswered } from './legs.ts';
import { line, type Point } from './shapes.ts';

/** The horizontal extent of a request or reply arrow. */
export const LEG_WIDTH = 17;

export const messageKey = ({ id }: Message) => `message ${id}`;

/** Draws one moment of an operation between the lanes at `clientY` and `serverY`. */
export function drawMessage(
  canvas: Canvas,
  message: Message,
  previousMessage: Message | undefined,
  { clientY, serverY }: { readonly clientY: number; readonly serverY: number },
): void {
  const { request, reply } = classifyLegs(message, previousMessage);
  const { middle } = canvas.column;
  const key = messageKey(message);
  const direction = Math.sign(serverY - clientY);
  const server: Point = [middle, serverY];
  const receiver: Point = [middle + LEG_WIDTH, clientY];
  // An undelivered message stops in the last gap before its destination, because the exact midpoint could lie on
  // another lane.
  const beforeServer: Point = [middle - 7, serverY - (direction * canvas.laneGap) / 2];
  const beforeClient: Point = [middle + 10, clientY + (direction * canvas.laneGap) / 2];
  const drawUndelivered = (status: 'lost' | 'delayed', from: Point, [x, y]: Point) => {
    const end: Point = [x, canvas.findFreeY('delayed', [y, y + 4, y - 4])];
    canvas.add(status, line(status, from, end));
    if (status === 'lost') canvas.mark(status, end);
    else canvas.open(key, status, end);
  };

  const waitEnd = canvas.close(key, request ? middle - LEG_WIDTH : middle);
  const sender: Point = waitEnd ?? [middle - LEG_WIDTH, clientY];
  if (request === 'unsent') canvas.mark(request, [middle, clientY + direction * 12]);
  else if (request === 'arrives') canvas.arrow('request', sender, server);
  else if (request) drawUndelivered(request, sender, beforeServer);

  const answeredEarlier = previousMessage !== undefined && hasAnswered(previousMessage) && !message.isRetry;
  const replyStart = answeredEarlier && waitEnd ? waitEnd : server;
  if (reply === 'lost' || reply === 'delayed') drawUndelivered(reply, replyStart, beforeClient);
  else if (reply) canvas.arrow(reply === 'error' ? reply : 'reply', replyStart, receiver);

  if (message.server === 'blocked') {
    const y = serverY - direction * 9;
    canvas.open(key, 'blocked', [middle, canvas.findFreeY('blocked', [y, y - direction * 6, y - direction * 12])]);
  } else if (request !== 'unsent' && hasAnswered(message) && !answeredEarlier) {
    canvas.mark(message.server === 'done' ? 'done' : 'error', server);
  }
  if (message.client === 'no-reply' && previousMessage?.client !== 'no-reply') canvas.mark('unknown', receiver);
}
