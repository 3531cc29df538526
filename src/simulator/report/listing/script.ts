import { limits } from '../../../common/base/limits.ts';
import type { Language } from '../../../common/model/text.ts';
import { excerpt } from '../../../common/text/excerpt.ts';
import { padEnd, wrapParagraph } from '../../../common/text/layout.ts';
import { wordings } from '../../messages/wordings.ts';
import { formatOptionValue } from '../../programs/option.ts';
import { programs } from '../../programs/registry.ts';
import { expectedViolationsFor } from '../../scenario/expectation.ts';
import type { BranchSpec, Scenario, Step } from '../../scenario/scenario.ts';
import { scenarioVariants } from '../../scenario/variants.ts';
import { scenarioHeading } from '../narration/heading.ts';
import { isInlineProgram } from '../narration/inline-program.ts';
import { expectationTexts, stateTexts } from './expectation-text.ts';
import { branchOverrideLines, setupLines } from './script-setup.ts';
import { stepText } from './step-text.ts';

/** The output of `show`: a scenario's setup, steps and variants, without running it. */
export function renderScript(scenario: Scenario, language: Language, columns: number): string {
  const wording = wordings[language];
  const lines = [
    ...wrapParagraph(scenarioHeading(scenario, language), 0, columns),
    ...[scenario.intro, scenario.teaches].flatMap((text) => (text ? wrapParagraph(text[language], 0, columns) : [])),
  ];
  lines.push(...setupLines(scenario, wording, language, columns));
  for (const [index, branch] of scenario.branches.entries()) {
    lines.push('');
    if (branch.name !== null) {
      const name = branch.title?.[language] ?? branch.name;
      lines.push(...wrapParagraph(wording.branch(name, index + 1, scenario.branches.length), 0, columns));
    }
    lines.push(...branchLines(scenario, branch, language, columns));
  }
  lines.push(...choiceLines(scenario, language, columns));
  return `${lines.join('\n')}\n`;
}

/** The variants and the options, each under its heading. */
function choiceLines(scenario: Scenario, language: Language, columns: number): string[] {
  const scenarioVariantLines = scenarioVariants(scenario).flatMap(({ name, summary }, index) =>
    labeledLines(`${index === 0 ? ' * ' : '   '}${name}`, summary[language], columns),
  );
  const { script } = wordings[language];
  const section = (heading: string, lines: string[]) => (lines.length > 0 ? ['', heading, ...lines] : []);
  return [
    ...section(script.variants, [...scenarioVariantLines, ...variantLines(scenario, language, columns)]),
    ...section(script.programOptions, optionLines(scenario, language, columns)),
  ];
}

/**
 * Returns the programs that have variants or options. Inline programs have neither; the setup section lists their code.
 */
function programsWithChoices(processes: Scenario['processes']) {
  return programs.filter(({ name }) => !isInlineProgram(name) && processes.some(({ program }) => program === name));
}

/** The variants of each program in the scenario; a star marks those that its processes run. */
function variantLines({ processes }: Scenario, language: Language, columns: number): string[] {
  const wording = wordings[language];
  // A process can combine several variants, as in `a+b`.
  const activeVariants = new Set(processes.flatMap(({ variant }) => variant.split('+')));
  const usedPrograms = programsWithChoices(processes);
  return usedPrograms.flatMap(({ name: program, summary: description, variants }) => {
    const heading = usedPrograms.length > 1 ? wrapParagraph(`${program}: ${description[language]}`, 0, columns) : [];
    const lines = variants.flatMap(({ name, correct, summary }) => {
      const text = `${summary[language]}${correct ? '' : ` (${wording.deliberateBug})`}`;
      return labeledLines(`${activeVariants.has(name) ? ' * ' : '   '}${name}`, text, columns);
    });
    return [...heading, ...lines];
  });
}

/** Lists the options of each program in the scenario, with their possible values. */
function optionLines({ processes }: Scenario, language: Language, columns: number): string[] {
  const usedPrograms = programsWithChoices(processes);
  return usedPrograms.flatMap(({ name, programOptions }) =>
    programOptions.flatMap((option) => {
      const { range, summary } = option;
      const defaultNote =
        range.kind === 'words' || option.defaultValue === null
          ? ''
          : ` (${formatOptionValue(option, option.defaultValue)})`;
      const heading = `${name} ${option.name}: ${summary[language]}${defaultNote}`;
      const words = range.kind === 'words' ? Object.entries(range.words) : [];
      return [
        ...wrapParagraph(heading, 3, columns),
        ...words.flatMap(([word, meaning]) =>
          labeledLines(`${word === option.defaultValue ? '     * ' : '       '}${word}`, meaning[language], columns),
        ),
      ];
    }),
  );
}

/** Renders a label and its text in two columns. A label that is too long goes on a separate line. */
function labeledLines(label: string, text: string, columns: number): string[] {
  const indent = 27;
  const [first = '', ...rest] = wrapParagraph(text, indent, columns);
  return label.length < indent ? [padEnd(label, indent) + first.trimStart(), ...rest] : [label, first, ...rest];
}

function branchLines(scenario: Scenario, branch: BranchSpec, language: Language, columns: number): string[] {
  const wording = wordings[language];
  const { script, subjects } = wording;
  const groups = branch.groups.flatMap(({ name, topic, topics = [topic], reset, deadLetter, committed }) => {
    const offsets = committed
      .map((offset) => `${offset.topic ? `${offset.topic} ` : ''}${offset.partition}:${offset.offset}`)
      .join(' ');
    const committedNote = offsets === '' ? '' : `, ${script.committed} ${offsets}`;
    const deadLetterNote = deadLetter === undefined ? '' : `, dead-letter ${deadLetter}`;
    return wrapParagraph(
      `${name} <- ${topics.join(' + ')}, auto.offset.reset=${reset}${committedNote}${deadLetterNote}`,
      3,
      columns,
    );
  });
  const lines = [
    ...branchOverrideLines(scenario, branch, wording, columns),
    ...(groups.length > 0 ? [script.groups, ...groups, ''] : []),
    script.steps,
  ];
  for (const [index, step] of branch.steps.entries()) {
    const [first = '', ...rest] = stepLines(step, scenario, language, columns);
    lines.push(padEnd(`  ${index + 1}`, 5) + first.trimStart(), ...rest);
  }
  const expectedViolations = expectedViolationsFor(branch.end.violates, undefined);
  const names = [
    ...branch.invariants,
    ...[...branch.dataInvariants, ...branch.customInvariants].map(({ name }) => name),
  ];
  const invariants = names.map((name) => (expectedViolations.includes(name) ? `${name} (${script.violated})` : name));
  const endTexts = stateTexts(branch.end, subjects);
  if (invariants.length + endTexts.length > 0) lines.push('');
  if (invariants.length > 0) lines.push(...wrapParagraph(`${script.invariants}: ${invariants.join(', ')}`, 3, columns));
  if (endTexts.length > 0)
    lines.push(
      `   ${script.end}:`,
      ...endTexts.flatMap((text) => wrapParagraph(excerpt(text, limits.report.passageChars, wording), 5, columns)),
    );
  return lines;
}

/** A step's question, action, expectations and narration. */
function stepLines(step: Step, { events }: Scenario, language: Language, columns: number): string[] {
  const wording = wordings[language];
  const { script, subjects, question } = wording;
  const truncate = (text: string) => excerpt(text, limits.report.passageChars, wording);
  const questionLines = step.ask ? wrapParagraph(question(step.ask[language]), 5, columns) : [];
  const narration = step.say ? wrapParagraph(step.say[language], 5, columns) : [];
  const expectationLines = [
    ...(step.action === 'check' ? stateTexts(step.state, subjects) : []),
    ...(step.expect ? expectationTexts(step.expect, subjects) : []),
  ].flatMap((text) => wrapParagraph(`${script.expect} ${truncate(text)}`, 7, columns));
  if (step.action === 'say') return [...questionLines, ...narration, ...expectationLines];
  return [
    ...questionLines,
    ...wrapParagraph(truncate(stepText(step, events)), 5, columns),
    ...expectationLines,
    ...narration,
  ];
}
