import type { Message } from '../../picture/picture.js';
import type { Canvas } from './canvas.js';
import { classifyLegs, hasAnswered } from './legs.js';
import { line, type Point } from './shapes.js';

/** The horizontal extent of a request or reply arrow. */
export const LEG_WIDTH = 17;

export const messageKey = ({ id }: Message) => `message ${id}`;

/** Draws one moment of an operation between the lanes at `clientY` and `serverY`. */
export function drawMessage(
  canvas: Canvas,
  message: Message,
  earlier: Message | undefined,
  [clientY, serverY]: readonly [number, number],
): void {
  const { request, reply } = classifyLegs(message, earlier);
  const { middle } = canvas.column;
  const key = messageKey(message);
  const down = Math.sign(serverY - clientY);
  const server: Point = [middle, serverY];
  const receiver: Point = [middle + LEG_WIDTH, clientY];
  // An undelivered message stops in the last gap before its destination, because the exact midpoint could lie on
  // another lane.
  const beforeServer: Point = [middle - 7, serverY - (down * canvas.laneGap) / 2];
  const beforeClient: Point = [middle + 10, clientY + (down * canvas.laneGap) / 2];
  const stop = (how: 'lost' | 'delayed', from: Point, [x, y]: Point) => {
    const end: Point = [x, canvas.freeHeight('delayed', [y, y + 4, y - 4])];
    canvas.add(how, line(how, from, end));
    if (how === 'lost') canvas.mark(how, end);
    else canvas.open(key, how, end);
  };

  const waited = canvas.close(key, request ? middle - LEG_WIDTH : middle);
  const sender: Point = waited ?? [middle - LEG_WIDTH, clientY];
  if (request === 'unsent') canvas.mark(request, [middle, clientY + down * 12]);
  else if (request === 'arrives') canvas.arrow('request', sender, server);
  else if (request) stop(request, sender, beforeServer);

  const answeredEarlier = earlier !== undefined && hasAnswered(earlier);
  const replier = (answeredEarlier && waited) || server;
  if (reply === 'lost' || reply === 'delayed') stop(reply, replier, beforeClient);
  else if (reply) canvas.arrow(reply === 'error' ? reply : 'reply', replier, receiver);

  if (message.server === 'blocked') {
    const y = serverY - down * 9;
    canvas.open(key, 'blocked', [middle, canvas.freeHeight('blocked', [y, y - down * 6, y - down * 12])]);
  } else if (request !== 'unsent' && hasAnswered(message) && !answeredEarlier) {
    canvas.mark(message.server === 'done' ? 'done' : 'error', server);
  }
  if (message.client === 'no-reply' && earlier?.client !== 'no-reply') canvas.mark('unknown', receiver);
}
