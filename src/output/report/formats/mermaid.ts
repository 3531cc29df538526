import { type Language, toOneLine } from '../../../common/model/text.js';
import { wrap } from '../../../common/text/layout.js';
import { escapeControlChars } from '../../../common/text/visible.js';
import { clientId, findReplication } from '../../picture/nodes.js';
import type { Message, Moment, Picture } from '../../picture/picture.js';
import { type LegendSymbol, laneTitle, symbolLabels } from '../timeline/labels.js';
import { classifyLegs, hasAnswered, type Legs } from '../timeline/legs.js';
import { formatMessages } from './messages.js';
import { repeatsHeading } from './repeats.js';

interface Diagram {
  readonly lang: Language;
  /**
   * Mermaid ids, keyed by picture node id. Names cannot serve as ids, because a process may be called `end` or `a-x`.
   */
  readonly ids: ReadonlyMap<string, string>;
}

/** A Mermaid sequence diagram. Branches are the parts of an `alt` block. */
export function renderMermaid(pictures: readonly Picture[], lang: Language): string {
  const cast = [
    ...new Map(pictures.flatMap(({ cast }) => cast.map((member) => [member.id, member] as const))).values(),
  ];
  const ids = new Map(cast.map(({ id }, index) => [id, `p${index + 1}`]));
  const participants = cast.map((member) => {
    const { name, detail } = laneTitle(member, lang);
    return `participant ${ids.get(member.id)} as ${[name, detail].filter(Boolean).map(escapeMermaid).join('<br/>')}`;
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
  const earlier = new Map<number, Message>();
  const transactions = new Map<string, Set<string>>();
  const noteOverAll = (text: string) =>
    ids.size > 1 ? note(`p1,p${ids.size}`, text, 22 * (ids.size - 1)) : note('p1', text);
  const lines = moments.flatMap((moment, index) => {
    const { step, message, label, text } = moment;
    const client = ids.get(moment.actor ?? '');
    const server = ids.get(message?.to ?? '');
    const primary = ids.get(findReplication({ cast }, moment)?.from ?? '');
    const own =
      moments[index - 1]?.step === step
        ? []
        : [noteOverAll(`${formatMessages[lang].step} ${step}. ${headings.get(step) ?? ''}`)];
    if (message && client && server) {
      const legs = classifyLegs(message, earlier.get(message.id));
      earlier.set(message.id, message);
      own.push(...messageLines(label[lang], message, legs, [client, server], lang), ...crashNotes(moment, diagram));
    } else if (primary) own.push(`${primary}-)${client}: ${wrapLabel(label[lang])}`);
    else if (client) own.push(note(client, text[lang]));
    else if (!repeatsHeading(text[lang], headings.get(step) ?? '')) own.push(noteOverAll(text[lang]));
    return [...own, ...activations(moment, transactions, diagram)];
  });
  // Close the remaining activation bars, because Mermaid draws a bar only when it is deactivated.
  return [...lines, ...[...transactions].flatMap(([id, sessions]) => [...sessions].map(() => `deactivate ${id}`))];
}

function messageLines(
  label: string,
  message: Message,
  { request, reply }: Legs,
  [client, server]: readonly [string, string],
  lang: Language,
): string[] {
  const lines: string[] = [];
  const marked = (text: string, sign: LegendSymbol) => `${text} (${symbolLabels[sign][lang]})`;
  const replyName = `${label}: ${symbolLabels.reply[lang]}`;
  const knows = message.clientKnows[lang];
  if (request === 'arrives') lines.push(`${client}->>${server}: ${wrapLabel(label)}`);
  else if (request === 'lost') lines.push(`${client}-x${server}: ${wrapLabel(marked(label, request))}`);
  else if (request) lines.push(note(client, marked(label, request)));

  // The point of a response is what its receiver knows.
  if (message.to === clientId) return [...lines, note(server, message.serverHas[lang])];
  if (message.server === 'blocked' || (message.differs && hasAnswered(message)))
    lines.push(note(server, message.serverHas[lang]));

  if (reply === 'lost') lines.push(`${server}--x${client}: ${wrapLabel(marked(replyName, reply))}`);
  else if (reply === 'delayed') lines.push(note(server, marked(replyName, reply)));
  else if (reply) lines.push(`${server}-->>${client}: ${wrapLabel(request ? knows : `${label}: ${knows}`)}`);

  if (message.client === 'no-reply' || (message.client === 'ok' && !reply)) lines.push(note(client, knows));
  return lines;
}

function crashNotes({ changes }: Moment, { ids, lang }: Diagram): string[] {
  return changes.flatMap((change) => {
    const id = change.kind === 'participant' && change.state === 'crashed' && ids.get(change.name);
    return id ? [note(id, symbolLabels.crashed[lang])] : [];
  });
}

/**
 * Renders transactions as activation bars. Updates `open`, which tracks each database's sessions with an open
 * transaction.
 */
function activations({ changes }: Moment, open: Map<string, Set<string>>, { ids }: Diagram): string[] {
  return changes.flatMap((change) => {
    if (change.kind !== 'transaction') return [];
    const id = ids.get(`db:${change.database}`);
    if (!id) return [];
    const sessions = open.get(id) ?? new Set();
    if (change.rows === null) return sessions.delete(change.session) ? [`deactivate ${id}`] : [];
    if (sessions.has(change.session)) return [];
    open.set(id, sessions.add(change.session));
    return [`activate ${id}`];
  });
}

function note(over: string, text: string, columns?: number): string {
  return `Note over ${over}: ${wrapLabel(text, columns)}`;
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
  return escapeControlChars(toOneLine(text)).replace(syntax, (character) => `#${character.charCodeAt(0)};`) || '#32;';
}
