import { expect, test } from 'vitest';
import { services, sourcesOf } from '../weekly/corpus/services.ts';

test.each(Object.entries(services))('the files of %s exist, and its edits still fit them', (_name, service) => {
  const original = new Map(sourcesOf({ ...service, edits: [] }));
  const changed = sourcesOf(service).flatMap(([file, text]) => (text === original.get(file) ? [] : [file]));
  expect(changed.sort()).toEqual((service.edits ?? []).map(({ file }) => file).sort());
});
