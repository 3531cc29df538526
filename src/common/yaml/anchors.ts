// Expands YAML aliases and merge keys right after parsing, so that no other code has to handle them.

import { type Alias, type Document, isAlias, isCollection, isMap, isNode, isScalar, isSeq, type Node } from 'yaml';
import { limits } from '../base/limits.ts';
import type { Diagnostic, YamlProblem } from '../model/diagnostic.ts';
import { type NodePair, pairsOf, sourceOf, spanOf, valueNode } from './reader.ts';

/** A minimum size also limits the number of copied nodes. */
const minNodeCharacters = 50;
const copiedNodes = new WeakSet<Node>();

/**
 * Replaces each alias with a copy of its anchored node, and each merge key with the merged entries. A copy keeps the
 * source position of the original. Stops at the first error and returns it; the document is then unusable.
 */
export function expandAliases(document: Document): Diagnostic[] {
  try {
    if (document.contents) document.contents = new AliasExpander().expand(document.contents, 0);
    return [];
  } catch (error) {
    if (error instanceof ExpansionError) return [error.diagnostic];
    throw error;
  }
}

/** Counts the text that aliases added to a node. Its source range does not include that text. */
export function countAliasedCharacters(node: Node): number {
  const ownSize = copiedNodes.has(node) ? measureNode(node) : 0;
  return listChildren(node).reduce((sum, child) => sum + countAliasedCharacters(child), ownSize);
}

class ExpansionError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.code);
    this.diagnostic = diagnostic;
  }
}

function syntaxError(problem: YamlProblem, node: Node): ExpansionError {
  return new ExpansionError({ code: 'yaml-syntax', args: { problem, message: '' }, span: spanOf(node) });
}

class AliasExpander {
  readonly #anchors = new Map<string, Node>();
  readonly #ancestors = new Set<Node>();
  #addedCharacters = 0;

  expand(node: Node, depth: number): Node {
    if (isAlias(node)) return this.#copyAnchored(node, depth);
    if (node.anchor) {
      this.#anchors.set(node.anchor, node);
      delete node.anchor;
    }
    if (!isCollection(node)) return node;
    this.#ancestors.add(node);
    if (isSeq(node)) node.items = listChildren(node).map((item) => this.expand(item, depth + 1));
    else node.items = this.#expandPairs(pairsOf(node), depth + 1);
    this.#ancestors.delete(node);
    if (node.flow && needsBlockStyle(node)) node.flow = false;
    return node;
  }

  #expandPairs(pairs: readonly NodePair[], depth: number): NodePair[] {
    for (const pair of pairs) {
      pair.key &&= this.expand(pair.key, depth);
      pair.value &&= this.expand(pair.value, depth);
    }
    return pairs.some(isMerge) ? mergePairs(pairs) : [...pairs];
  }

  #copyAnchored(alias: Alias, depth: number): Node {
    const anchored = this.#anchors.get(alias.source);
    if (!anchored) throw syntaxError('alias', alias);
    if (this.#ancestors.has(anchored)) throw syntaxError('recursive-alias', alias);
    const copy = anchored.clone() as Node;
    this.#registerCopy(copy, depth, alias);
    const { comment, commentBefore, spaceBefore } = alias;
    return Object.assign(copy, { comment, commentBefore, spaceBefore });
  }

  #registerCopy(node: Node, depth: number, alias: Alias): void {
    copiedNodes.add(node);
    this.#addedCharacters += measureNode(node);
    if (this.#addedCharacters > limits.aliasedCharacters) throw syntaxError('alias-limit', alias);
    const limit = limits.scenarioDepthLevels;
    if (depth > limit) throw new ExpansionError({ code: 'too-deep', args: { limit }, span: spanOf(alias) });
    // Comments do not count towards the limit, so a rewritten file must not repeat them.
    node.comment = null;
    node.commentBefore = null;
    for (const child of listChildren(node)) this.#registerCopy(child, depth + 1, alias);
  }
}

function isMerge({ key }: NodePair): boolean {
  return isScalar(key) && key.type === 'PLAIN' && key.source === '<<';
}

/** A mapping's own keys override merged ones, and an earlier merged mapping overrides a later one. */
function mergePairs(pairs: readonly NodePair[]): NodePair[] {
  const takenKeys = new Set(pairs.filter((pair) => !isMerge(pair)).map(({ key }) => String(key)));
  return pairs.flatMap((pair) => {
    if (!isMerge(pair)) return [pair];
    const value = valueNode(pair);
    const mappings = isSeq(value) ? listChildren(value) : [value];
    if (!mappings.every(isMap)) throw syntaxError('merge-key', pair.key);
    const merged: NodePair[] = [];
    for (const candidate of mappings.flatMap(pairsOf)) {
      if (!takenKeys.has(String(candidate.key))) merged.push(candidate);
      takenKeys.add(String(candidate.key));
    }
    return merged;
  });
}

/** Inside braces, a copied block of code would be written back as one quoted string. */
function needsBlockStyle(node: Node): boolean {
  // The grammar detects an unquoted comma by a key without a value inside braces.
  if (pairsOf(node).some(({ value }) => value === null)) return false;
  return listChildren(node).some((child) =>
    isCollection(child) ? !child.flow : isScalar(child) && child.type === 'BLOCK_LITERAL',
  );
}

function measureNode(node: Node): number {
  return Math.max(isScalar(node) ? sourceOf(node).length : 0, minNodeCharacters);
}

function listChildren(node: Node): Node[] {
  const children = isSeq(node) ? node.items : pairsOf(node).flatMap(({ key, value }) => [key, value]);
  return children.filter(isNode);
}
