// The stories are model-written. Their expectations are what Kafka 4.4 and the Java client did.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runStory } from '../warnings/stories.ts';

const folder = new URL('stories/', import.meta.url);

test.each(readdirSync(folder))('%s ends as on a real broker', async (file) => {
  const { verdict, runs } = await runStory(readFileSync(new URL(file, folder), 'utf8'));
  expect({ verdict, warnings: runs.flatMap(({ warnings }) => warnings ?? []) }).toEqual({
    verdict: 'as-expected',
    warnings: [],
  });
});
