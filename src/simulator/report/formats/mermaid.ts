import { type Language, toOneLine } from '../../../common/model/text.ts';
import { wrap } from '../../../common/text/layout.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { clientId, findReplication } from '../../picture/nodes.ts';
import type { Message, Moment, Picture } from '../../picture/picture.ts';
import { type LegendSymbol, laneTitle, symbolLabels } from '../timeline/labels.ts';
import { classifyLegs, hasAnswered, type Legs } from '../timeline/legs.ts';
import { formatMessages } from './messages.ts';
import { repeatsHeading } from './repeats.ts';

const noteColumnsPerLane = 22;
/** Mermaid needs some text in every label. */
const encodedSpace = '#32;';

interface Diagram {
  readonly lang: Language;
  /**
   * Mermaid ids, keyed by picture node id. Names cannot serve as ids, because a process may be called `end` or `a-x`.
   */
  readonly ids: ReadonlyMap<string, string>;
}

/** A Mermaid sequence diagram. Branches are the parts of an `alt` block. */
export function renderMermaid(pictures: readonly Picture[], lang: Language): string {
  const cast = [...new Map(pictures.flatMap(({ cast }) => cast.map((node) => [node.id, node] as const))).values()];
  const ids = new Map(cast.map(({ id }, index) => [id, `p${index + 1}`]));
  const participants = cast.map((node) => {
    const { name, detail } = laneTitle(node, lang);
    return `participant ${ids.get(node.id)} as ${[name, detail].filter(Boolean).map(escapeMermaid).join('<br/>')}`;
  });
  const branches = pictures.flatMap((picture, index) => {
    const lines = branchLines(picture, { lang, ids });
    if (pictures.length === 1) return lines;
    const title = escapeMermaid(picture.branchTitle?.[lang] ?? String(index + 1));
    return [`${index === 0 ? 'alt' : 'else'} ${title}`, ...indentLines(lines)];
  });
  const lines = [
    `title ${escapeMermaid(pictures[0]?.title[lang] ?? '')}`,
    ...(cast.length > 0 ? participants : ['participant p1 as inbox-sim']),
    ...branches,
    ...(pictures.length > 1 ? ['end'] : []),
  ];
  return `sequenceDiagram\n${indentLines(lines).join('\n')}\n`;
}

function indentLines(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

function branchLines({ cast, steps, moments }: Picture, diagram: Diagram): string[] {
  const { lang, ids } = diagram;
  const headings = new Map(steps.map(({ index, heading }) => [index, heading[lang]]));
  const earlierMessages = new Map<number, Message>();
  const transactions = new Map<string, Set<string>>();
  const noteOverAll = (text: string) =>
    ids.size > 1 ? note(`p1,p${ids.size}`, text, noteColumnsPerLane * (ids.size - 1)) : note('p1', text);
  const lines = moments.flatMap((moment, index) => {
    const { step, message, label, text } = moment;
    const client = ids.get(moment.actor ?? '');
    const server = ids.get(message?.to ?? '');
    const primary = ids.get(findReplication({ cast }, moment)?.from ?? '');
    const startsStep = moments[index - 1]?.step !== step;
    const momentLines = startsStep
      ? [noteOverAll(`${formatMessages[lang].step} ${step}. ${headings.get(step) ?? ''}`)]
      : [];
    if (message && client && server) {
      const legs = classifyLegs(message, earlierMessages.get(message.id));
      earlierMessages.set(message.id, message);
      momentLines.push(
        ...messageLines(label[lang], message, legs, { client, server }, lang),
        ...crashNotes(moment, diagram),
      );
    } else if (primary) momentLines.push(`${primary}-)${client}: ${wrapLabel(label[lang])}`);
    else if (client) momentLines.push(note(client, text[lang]));
    else if (!repeatsHeading(text[lang], headings.get(step) ?? '')) momentLines.push(noteOverAll(text[lang]));
    return [...momentLines, ...activations(moment, transactions, diagram)];
  });
  // Close the remaining activation bars, because Mermaid draws a bar only when it is deactivated.
  const deactivations = [...transactions].flatMap(([id, sessions]) => [...sessions].map(() => `deactivate ${id}`));
  return [...lines, ...deactivations];
}

function messageLines(
  label: string,
  message: Message,
  { request, reply }: Legs,
  { client, server }: { readonly client: string; readonly server: string },
  lang: Language,
): string[] {
  const lines: string[] = [];
  const withSymbolLabel = (text: string, symbol: LegendSymbol) => `${text} (${symbolLabels[symbol][lang]})`;
  const replyName = `${label}: ${symbolLabels.reply[lang]}`;
  const clientView = message.clientKnows[lang];
  if (request === 'arrives') lines.push(`${client}->>${server}: ${wrapLabel(label)}`);
  else if (request === 'lost') lines.push(`${client}-x${server}: ${wrapLabel(withSymbolLabel(label, request))}`);
  else if (request) lines.push(note(client, withSymbolLabel(label, request)));

  // A response has no reply, so only show what its receiver knows.
  if (message.to === clientId) return [...lines, note(server, message.serverHas[lang])];
  const showsServerView = message.server === 'blocked' || (message.differs && hasAnswered(message));
  if (showsServerView) lines.push(note(server, message.serverHas[lang]));

  if (reply === 'lost') lines.push(`${server}--x${client}: ${wrapLabel(withSymbolLabel(replyName, reply))}`);
  else if (reply === 'delayed') lines.push(note(server, withSymbolLabel(replyName, reply)));
  else if (reply) lines.push(`${server}-->>${client}: ${wrapLabel(request ? clientView : `${label}: ${clientView}`)}`);

  const succeedsWithoutReply = message.client === 'ok' && !reply;
  if (message.client === 'no-reply' || succeedsWithoutReply) lines.push(note(client, clientView));
  return lines;
}

function crashNotes({ changes }: Moment, { ids, lang }: Diagram): string[] {
  return changes.flatMap((change) => {
    if (change.kind !== 'participant' || change.state !== 'crashed') return [];
    const id = ids.get(change.name);
    return id ? [note(id, symbolLabels.crashed[lang])] : [];
  });
}

/**
 * Renders transactions as activation bars. Updates `openSessions`, which tracks each database's sessions with an open
 * transaction.
 */
function activations({ changes }: Moment, openSessions: Map<string, Set<string>>, { ids }: Diagram): string[] {
  return changes.flatMap((change) => {
    if (change.kind !== 'transaction') return [];
    const id = ids.get(`db:${change.database}`);
    if (!id) return [];
    const sessions = openSessions.get(id) ?? new Set();
    if (change.rows === null) return sessions.delete(change.session) ? [`deactivate ${id}`] : [];
    if (sessions.has(change.session)) return [];
    openSessions.set(id, sessions.add(change.session));
    return [`activate ${id}`];
  });
}

function note(participantIds: string, text: string, columns?: number): string {
  return `Note over ${participantIds}: ${wrapLabel(text, columns)}`;
}

function wrapLabel(text: string, columns = 36): string {
  return (
    wrap(escapeControlChars(toOneLine(text)), columns)
      .map(escapeMermaid)
      .join('<br/>') || escapeMermaid('')
  );
}

/** Writes Mermaid's syntax as character codes: comments, directives, HTML, formulas, `;` and the prefix `wrap:`. */
function escapeMermaid(text: string): string {
  const syntax = /[#;%<>&"`${}@\\]|:(?! )|(?<=wrap):/gi;
  return (
    escapeControlChars(toOneLine(text)).replace(syntax, (character) => `#${character.charCodeAt(0)};`) || encodedSpace
  );
}
