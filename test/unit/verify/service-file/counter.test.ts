import { expect, test } from 'vitest';
import { createCopy } from '../../../../src/verify/service-file/counter.ts';
import type { HttpInput, SendInput } from '../../../../src/verify/service-file/service.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

async function loadInput(text: string) {
  const loaded = await loadAmong(serviceAround(`input: [{http: {get: /, save: {id: body}}}, ${text}]`));
  if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded));
  expect(loaded.service.input).toHaveLength(2);
  return loaded.service.input[1] as SendInput | HttpInput;
}

test.each([
  ['send', 'topic: t, key: "k${n}", value: {id: "e${n}", n: "${n}"}', 'topic: t, key: k#, value: {id: e#, n: #}'],
  ['send', 'topic: t, value: "$${n} ${n}", headers: {id: "${n}"}', 'topic: t, value: "$${n} #", headers: {id: "#"}'],
  ['http', 'put: "/a/${n.uuid}", form: {a: "${n}"}', 'put: /a/00000000-0000-4000-8000-00000000000#, form: {a: #}'],
  ['http', 'post: /, json: {id: "${saved.id}-${n}"}', 'post: /, json: {id: "${saved.id}-#"}'],
])('each copy of %s {%s} equals the input written out', async (kind, repeated, plain) => {
  const { repeat, ...first } = await loadInput(`{${kind}: {${repeated}, repeat: 7}}`);
  const writtenOut = (counter: string) => loadInput(`{${kind}: {${plain.replaceAll('#', counter)}}}`);
  expect([first, createCopy(repeat!.template, repeat!.count)]).toEqual([await writtenOut('1'), await writtenOut('7')]);
});
