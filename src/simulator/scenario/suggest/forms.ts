// The grammar reports a wrong form before any name is resolved. This pass runs after linking, only for an invalid
// scenario, and adds the edits that need the scenario's names.

import { isSeq, type Node } from 'yaml';
import { pairsOf, valueNode } from '../../../common/yaml/reader.ts';
import { childOf } from '../expand/nodes.ts';
import type { SymbolTable } from '../link/symbol-table.ts';
import { suggestSettingPlaces } from './settings.ts';
import { suggestGroup, suggestProgram, suggestTopic } from './setup.ts';
import { suggestDatabase, suggestStateForms } from './state.ts';
import { suggestStepForm } from './steps.ts';

export function suggestForms(root: Node, symbols: SymbolTable): void {
  // Each suggestion searches the errors, so the limit also bounds the time.
  if (symbols.reader.isAtLimit('wrong-value')) return;
  for (const topic of valuesOf(childOf(root, 'topics'))) suggestTopic(topic, symbols.reader);
  for (const process of valuesOf(childOf(root, 'processes'))) suggestProgram(process, symbols.reader);
  for (const part of [root, ...valuesOf(childOf(root, 'branches'))]) {
    for (const section of ['processes', 'actors', 'groups', 'topics'] as const)
      for (const owner of valuesOf(childOf(part, section))) suggestSettingPlaces(section, owner, symbols.reader);
    for (const group of valuesOf(childOf(part, 'groups'))) suggestGroup(group, symbols);
    suggestStateForms(childOf(part, 'end'), symbols);
    for (const settings of valuesOf(childOf(part, 'invariants')).flatMap(valuesOf))
      for (const table of ['table', 'copy', 'source'].flatMap((key) => childOf(settings, key) ?? []))
        suggestDatabase(table, symbols);
    for (const step of valuesOf(childOf(part, 'steps'))) {
      suggestStateForms(childOf(step, 'expect') ?? childOf(step, 'check'), symbols);
      suggestStepForm(step, symbols);
    }
  }
}

/** The items of a list, or the values of a mapping. */
function valuesOf(node: Node | undefined): Node[] {
  if (isSeq(node)) return node.items as Node[];
  return node ? pairsOf(node).map(valueNode) : [];
}
