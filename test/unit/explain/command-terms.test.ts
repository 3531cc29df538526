import { expect, test } from 'vitest';
import { commandExamples } from '../../../src/explain/command-terms.ts';
import { findMeanings } from '../../../src/explain/meanings.ts';
import { type CommandName, commands, firstWordOf } from '../../../src/simulator/programs/inline/commands.ts';
import { diagnoseCode } from '../../../src/simulator/programs/inline/diagnosis/diagnose.ts';

test.each(Object.entries(commands))('every form of %s is explained, with a valid example', (name, command) => {
  const example = commandExamples[name as CommandName];
  for (const language of ['en', 'ru'] as const)
    for (const form of command.forms)
      expect(findMeanings(form, language).flatMap(({ codeExample }) => codeExample ?? [])).toEqual([example]);
  expect(example).toContain(firstWordOf(command));
  expect(
    diagnoseCode(example, { role: command.only?.role ?? 'handler', fields: [], topics: [], schema: null }),
  ).toEqual([]);
});
