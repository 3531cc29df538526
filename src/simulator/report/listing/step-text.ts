import { faultText } from '../../../common/model/fault-text.ts';
import { siteText } from '../../../common/model/operation-site.ts';
import { templateText } from '../../../common/yaml/template.ts';
import { tokenize } from '../../../servers/postgres/sql/lexer.ts';
import type { DeclaredOutcome, ReadsItem, Step, WritesItem } from '../../scenario/scenario.ts';
import type { EventSpec } from '../../scenario/setup.ts';
import { stepType } from '../../scenario/steps/registry.ts';

/** Formats a step in the scenario language. */
export function stepText(step: Step, events: readonly EventSpec[]): string {
  const faults = step.faults.map(
    ({ fault, occurrence, ...site }) =>
      `${siteText(site)}: ${faultText(fault)}${occurrence > 1 ? ` (#${occurrence})` : ''}`,
  );
  const modifiers = [
    step.each === null ? '' : `each ${step.each}`,
    step.unless === undefined ? '' : `unless ${step.unless}`,
    step.as === null ? '' : `as ${step.as}`,
    paramsText(step),
    step.firstPartition === null ? '' : `first-partition ${step.firstPartition}`,
    faults.length > 0 ? `fault {${faults.join(', ')}}` : '',
    step.concludes ? concludesText(step.concludes) : '',
    step.writes ? writesText(step.writes) : '',
    step.reads ? readsText(step.reads) : '',
    step.label === null ? '' : `label ${step.label}`,
  ].filter((part) => part !== '');
  return [stepType(step.action).formatScriptLine(step, events), ...modifiers].join(', ');
}

/**
 * The author's values for `$1`, `$2`, ... Omits parameters made from expressions, which the statement already shows.
 */
function paramsText(step: Step): string {
  if (step.action !== 'sql') return '';
  const { source, parameters } = step.statement;
  const explicitParameters = parameters.slice(0, parameters.length - countExpressions(source));
  return explicitParameters.length === 0 ? '' : `params [${explicitParameters.map(templateText).join(', ')}]`;
}

function countExpressions(source: string): number {
  return tokenize(source).filter(({ kind }) => kind === 'expression').length;
}

function concludesText({ outcome, record }: DeclaredOutcome): string {
  return `concludes ${outcome}${record === null ? '' : ` of ${templateText(record)}`}`;
}

function writesText({ item, value }: WritesItem): string {
  if (value === undefined) return `writes ${templateText(item)}`;
  return `writes ${templateText(item)}: ${value === null ? 'NULL' : templateText(value)}`;
}

function readsText({ item, key, value }: ReadsItem): string {
  const columns = [key === null ? '' : ` by ${key}`, value === null ? '' : `: ${value}`];
  return `reads ${templateText(item)}${columns.join('')}`;
}
