import { parse } from 'yaml';
import { assertDefined } from '../../../../src/common/base/assert.ts';
import { listConditions } from '../../../../src/common/model/survives.ts';
import { withKeys } from '../../../../src/common/yaml/rewrite.ts';
import type { PartTexts } from '../../../../src/course/challenge/edited-challenge.ts';
import { type GradingResult, gradeCode } from '../../../../src/course/challenge/grade-code.ts';
import { solutionTexts } from '../../../../src/course/challenge/soundness.ts';
import type { DatabaseServer } from '../../../../src/servers/postgres/database.ts';
import { loadFile } from '../../../../src/simulator/load/load.ts';
import { readScenario } from '../../../../src/simulator/load/scenario-files.ts';

/**
 * Grades with only the named branches of a bundled challenge, because the other searches take most of the time. `texts`
 * change the reference solution, and `changes` the keys of `challenge`. A condition whose key is `undefined` there is left out,
 * and so are the derived searches and the generated inputs.
 */
export async function gradePart(
  server: DatabaseServer,
  id: string,
  texts: PartTexts,
  branches: readonly string[],
  changes: object = {},
): Promise<GradingResult> {
  const file = readScenario(id);
  const original = parse(file.text);
  const keep = (entries = {}) =>
    Object.fromEntries(Object.entries(entries).filter(([name]) => branches.includes(name)));
  const scripted = (original.challenge.scripted ?? []).filter((name: string) => branches.includes(name));
  const { inputs: _inputs, compare: _compare, sequences: _sequences, ...keys } = original.challenge;
  const challenge = { ...keys, searches: keep(original.challenge.searches), scripted, ...changes };
  const removedKeys = Object.entries(changes).flatMap(([key, value]) => (value === undefined ? key : []));
  const keysByCondition: Record<string, string> = { outages: 'outage', backlog: 'backlog', replay: 'replay' };
  const survives = listConditions([original.survives].flat()).filter((condition) => {
    const key = keysByCondition[condition];
    return key && !removedKeys.includes(key);
  });
  const loaded = loadFile(
    { ...file, text: withKeys(file.text, { survives, challenge, branches: keep(original.branches) }) },
    'en',
  );
  return gradeCode(loaded, { ...solutionTexts(assertDefined(loaded.scenario.challenge, id)), ...texts }, server);
}
