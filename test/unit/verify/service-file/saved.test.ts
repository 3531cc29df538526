import { expect, test } from 'vitest';
import { extractSavedValue, fillSavedValues, type SavedValue } from '../../../../src/verify/service-file/saved.ts';
import { loadAmong, serviceAround } from '../../../support/verify/service-file.ts';

const body =
  '{"id": 9007199254740993, "price": 1.50, "ok": true, "items": [{"sku": "tea"}], "none": null, "empty": ""}';

test.each<[string, SavedValue | null]>([
  ['json.id', { text: '9007199254740993', isString: false }],
  ['json.price', { text: '1.50', isString: false }],
  ['json.ok', { text: 'true', isString: false }],
  ['json.items.0.sku', { text: 'tea', isString: true }],
  ['header.Location', { text: '/orders/7', isString: true }],
  ['body', { text: body, isString: true }],
  ...['json.items', 'json.items.length', 'json.none', 'json.empty', 'json.constructor', 'header.ETag'].map(
    (from): [string, null] => [from, null],
  ),
])('%s saves %j', (from, value) => {
  expect(extractSavedValue({ from }, `${body}\n`, { location: '/orders/7' })).toEqual(value);
});

const values = new Map([
  ['id', { text: '17', isString: false }],
  ['odd', { text: 'a "b"/ё&${x}', isString: true }],
  ['url', { text: 'http://127.0.0.1:8080/orders/17', isString: true }],
]);

async function filled(item: string) {
  const login = '{http: {get: /, save: {id: json.id, odd: body, url: header.Location}}}';
  const loaded = await loadAmong(serviceAround(`input: [${login}, ${item}]`), {
    'shop/e.jsonl': '{"a":"${saved.id}"}',
  });
  const input = loaded.kind === 'service' ? loaded.service.input[1] : undefined;
  return input && input.kind !== 'run' ? fillSavedValues(input, values) : loaded;
}

test.each<[string, object]>([
  ['{http: {get: "/o/${saved.id}/${saved.odd}"}}', { path: '/o/17/a%20%22b%22%2F%D1%91%26%24%7Bx%7D' }],
  ['{http: {post: "${saved.url}/pay"}}', { path: '/orders/17/pay' }],
  ['{http: {post: /, form: {a b: "${saved.odd}"}}}', { body: 'a%20b=a%20%22b%22%2F%D1%91%26%24%7Bx%7D' }],
  [
    '{http: {post: /, json: {n: "${saved.id}", "${saved.id}": "#${saved.id}", s: "${saved.odd}", t: "$${saved.id}"}}}',
    { body: '{"n":17,"17":"#17","s":"a \\"b\\"/ё&${x}","t":"${saved.id}"}' },
  ],
  [
    '{send: {topic: t, key: "${saved.id}", value: ["${saved.id}", "${saved.id}"], headers: {h: "${saved.odd}"}}}',
    { key: '17', value: '[17,17]', headers: [['h', 'a "b"/ё&${x}']] },
  ],
  ['{send: {topic: t, key: "${saved.id}", file: e.jsonl}}', { key: '17', value: '{"a":"${saved.id}"}' }],
])('a saved value stays one value in %s', async (item, expected) => {
  expect(await filled(item)).toMatchObject(expected);
});
