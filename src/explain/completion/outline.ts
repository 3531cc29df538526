// Reads the nesting of half-typed YAML. A YAML parser lets an open quote or bracket swallow the lines below it; here a
// value always ends where its indentation ends.

import { runKeys } from '../../simulator/scenario/grammar/step.ts';

export const ITEM = '-';
export const MERGE = '<<';
const CURSOR = '\0';

export interface OutlineNode {
  /** {@link ITEM} for an item of a list. */
  readonly key: string;
  readonly parent: OutlineNode | null;
  readonly children: OutlineNode[];
  value: string;
  /** The anchored node, if this node is an alias. */
  target?: OutlineNode;
}

export interface Cursor {
  /** The node whose value, or one of whose keys, is being typed. */
  readonly node: OutlineNode;
  /** `open` is a word that may still become a key or a value. `line` is a line of a block scalar. */
  readonly slot: 'key' | 'value' | 'open' | 'line';
  /** Whether an anchor precedes the cursor. */
  readonly hasAnchor: boolean;
  readonly isInFlow: boolean;
  readonly hasColon: boolean;
  /** The parts of the word on both sides of the cursor. */
  readonly before: string;
  readonly after: string;
}

/** A quoted or unquoted key with its colon. */
const blockKey = /^("[^"]*"|'[^']*'|[^\s"'[{#][^:#]*):(?: +|$)/;
/** A comment, a quoted string, a punctuation mark or an unquoted scalar, inside brackets or braces. */
const flowToken = /#.*|"(?:[^"\\]|\\.)*"|'[^']*'|[[\]{},:]|[^\s[\]{},:](?:[^\n[\]{},:#]|:(?![\s[\]{},]))*/g;
const leadingAnchor = /^&([^\s[\]{},]+)\s*/;
const wordAtCursor = new RegExp(`^([\\p{L}\\p{N}_.<-]*)${CURSOR}([\\p{L}\\p{N}_.<-]*)\\s*(?:#.*)?$`, 'u');
const lineAtCursor = new RegExp(`^ *(.*)${CURSOR}(\\w*) *$`, 'm');

export class Outline {
  readonly root: OutlineNode = { key: '', parent: null, children: [], value: '' };
  /** Null in a comment, a quoted text or a text of several words. */
  cursor: Cursor | null = null;
  readonly #lines: readonly string[];
  readonly #openNodes: { readonly column: number; readonly node: OutlineNode }[] = [];
  readonly #anchors = new Map<string, OutlineNode>();
  #nextLine = 0;

  constructor(text: string, offset: number) {
    const parts = [text.slice(0, offset), text.slice(offset)].map((part) => part.replaceAll(CURSOR, ' '));
    this.#lines = parts.join(CURSOR).split('\n');
    while (this.#nextLine < this.#lines.length) this.#readLine(this.#lines[this.#nextLine++] ?? '');
  }

  get #current(): OutlineNode {
    return this.#openNodes.at(-1)?.node ?? this.root;
  }

  get #column(): number {
    return this.#openNodes.at(-1)?.column ?? -1;
  }

  #readLine(line: string): void {
    let rest = line.trimStart();
    if (rest === '' || rest.startsWith('#')) return;
    const column = () => line.length - rest.length;
    const matchDash = () => /^-(?: +|$)/.exec(rest)?.[0];
    const openChild = (key: string, prefix: string) => {
      this.#openNodes.push({ column: column(), node: addChild(this.#current, key) });
      rest = this.#takeAnchor(rest.slice(prefix.length), this.#current);
    };
    // List dashes may have the same indentation as their parent key.
    const isListOfKey = () => this.#column === column() && matchDash() && this.#current.key !== ITEM;
    while (this.#column >= column() && !isListOfKey()) this.#openNodes.pop();
    for (let prefix = matchDash(); prefix; prefix = matchDash()) openChild(ITEM, prefix);
    const [prefix, key] = blockKey.exec(rest) ?? [];
    if (prefix && key) {
      this.#findCursor(key, { node: this.#current, slot: 'key', isInFlow: false, hasColon: true });
      openChild(unquote(key), prefix);
    }
    if (rest === '' || rest.startsWith('#')) return;
    if (/^[[{]/.test(rest)) this.#readFlow(`${rest}\n${this.#takeIndentedLines()}`);
    else {
      this.#readScalar(rest, this.#current, key ? 'value' : 'open', false);
      const moreLines = key || /^[|>"']/.test(rest) ? this.#takeIndentedLines().trimEnd() : '';
      this.#current.value += moreLines;
      if (rest.startsWith('|'))
        this.#findCursor(moreLines, { node: this.#current, slot: 'line', isInFlow: false, hasColon: false });
    }
  }

  /** Records the anchor that `text` starts with, if any, and returns the remaining text. */
  #takeAnchor(text: string, node: OutlineNode): string {
    const [prefix = '', name] = leadingAnchor.exec(text) ?? [];
    if (name) this.#anchors.set(name, node);
    return text.slice(prefix.length);
  }

  #takeIndentedLines(): string {
    const start = this.#nextLine;
    for (; this.#nextLine < this.#lines.length; this.#nextLine++) {
      const column = this.#lines[this.#nextLine]?.search(/[^\s\]}]/) ?? -1;
      if (column >= 0 && column <= this.#column) break;
    }
    return this.#lines.slice(start, this.#nextLine).join('\n');
  }

  #readFlow(text: string): void {
    const tokens = (text.match(flowToken) ?? []).filter((token) => !token.startsWith('#'));
    const openCollections: { readonly node: OutlineNode; readonly isList: boolean }[] = [];
    /** The key whose value comes next. */
    let pendingKey: OutlineNode | null = this.#current;
    for (const [index, token] of tokens.entries()) {
      if (token === ':') continue;
      const innermost: (typeof openCollections)[number] | undefined = openCollections.at(-1);
      const owner: OutlineNode | null = pendingKey;
      pendingKey = null;
      if (token === '}' || token === ']') openCollections.pop();
      if (/^[\]},]/.test(token)) continue;
      const node: OutlineNode | undefined =
        owner ?? (innermost?.isList ? addChild(innermost.node, ITEM) : innermost?.node);
      if (!node) return;
      const hasColon = tokens[index + 1] === ':';
      const value = this.#takeAnchor(token, node);
      if (value === '') pendingKey = node;
      else if (token === '{' || token === '[') openCollections.push({ node, isList: token === '[' });
      else if (owner || (innermost?.isList && !hasColon)) this.#readScalar(value, node, 'value', true);
      else {
        this.#findCursor(token, { node, slot: 'key', isInFlow: true, hasColon });
        pendingKey = addChild(node, unquote(token));
      }
    }
  }

  #readScalar(text: string, node: OutlineNode, slot: Cursor['slot'], isInFlow: boolean): void {
    this.#findCursor(text, { node, slot, isInFlow, hasColon: false });
    node.value = unquote(text.replace(/ #.*/, ''));
    const target = text.startsWith('*') && this.#anchors.get(node.value.slice(1));
    if (target) Object.assign(node, { target, value: target.value });
  }

  #findCursor(text: string, place: Omit<Cursor, 'before' | 'after' | 'hasAnchor'>): void {
    const [match, before = '', after = ''] = (place.slot === 'line' ? lineAtCursor : wordAtCursor).exec(text) ?? [];
    if (match) this.cursor = { ...place, before, after, hasAnchor: this.#anchors.size > 0 };
  }
}

function addChild(parent: OutlineNode, key: string): OutlineNode {
  const child = { key, parent, children: [], value: '' };
  parent.children.push(child);
  return child;
}

/** The word at the cursor is unfinished, so it counts as empty. */
function unquote(text: string): string {
  return text.includes(CURSOR) ? '' : text.trim().replace(/^(["'])(.*)\1$/, '$2');
}

export function pathOf(node: OutlineNode): string[] {
  const path: string[] = [];
  for (let ancestor = node; ancestor.parent; ancestor = ancestor.parent) {
    path.push(ancestor.key);
    // A key of `run` may also stand beside it.
    if (runKeys.includes(ancestor.key) && nodesAt(ancestor.parent, 'run').length > 0) path.push('run');
  }
  // Merged entries belong to the mapping that has the merge key.
  return path.filter((key, index) => key !== MERGE && !(key === ITEM && path[index + 1] === MERGE)).reverse();
}

/** The nodes at a path below `node`. `*` matches any key. */
export function nodesAt(node: OutlineNode, ...path: string[]): OutlineNode[] {
  return path.reduce(
    (nodes, part) => [
      ...new Set(nodes.flatMap((parent) => listChildren(parent).filter(({ key }) => part === '*' || key === part))),
    ],
    [node],
  );
}

/** Lists a node's own children, then those from aliases and merge keys. Half-typed aliases may form a cycle. */
function listChildren(node: OutlineNode): OutlineNode[] {
  const sources = new Set([node]);
  const children: OutlineNode[] = [];
  for (const source of sources) {
    if (source.target) sources.add(source.target);
    for (const child of source.children) {
      if (child.key === MERGE || (source.key === MERGE && child.key === ITEM)) sources.add(child);
      else children.push(child);
    }
  }
  return children;
}
