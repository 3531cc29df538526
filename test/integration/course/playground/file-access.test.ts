import { expect, it } from 'vitest';
import { UsageError } from '../../../../src/common/model/errors.ts';
import { toScenarioFile } from '../../../../src/course/playground/source.ts';
import { relativeFileReader } from '../../../../src/simulator/load/scenario-files.ts';

it('does not accept a path as the id of a lesson', () => {
  expect(toScenarioFile({ lesson: 'duplicate-900' }).name).toBe('scenarios/duplicate-900.yaml');
  expect(() => toScenarioFile({ lesson: 'scenarios/duplicate-900.yaml' })).toThrow(UsageError);
});

it('does not let a text read files from the working folder', () => {
  expect(relativeFileReader(toScenarioFile({ text: '' }).path)('package.json')).toEqual({ problem: 'outside' });
});

it('limits the size of a text in bytes', () => {
  expect(() => toScenarioFile({ text: 'я'.repeat(1024 * 1024 + 1) })).toThrow(UsageError);
});
