import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { axeFindings, laptop, phone, useBrowser } from '../../support/browser/browser.ts';
import { tempFolder, traceOf, writePage } from '../../support/browser/files.ts';
import { Player } from '../../support/browser/player.ts';

const open = useBrowser();

it.each([laptop, phone])('shows a duplicate in red on its rows at once, at $width', async (viewport) => {
  const page = await open(await writePage(['kafka-from-zero']), { viewport });
  await new Player(page).walkTo('breach');
  expect(await page.locator('.narration-breach > *, .place-alarm').allTextContents()).toEqual([
    '✗ Invariant violated.',
    'order-2 has 2 rows in billing.payments.',
    '✗ An event is stored more than once.',
  ]);
  expect(await page.locator('tr[data-breach] td:nth-child(2)').allTextContents()).toEqual(['order-2', 'order-2']);
  expect(await page.locator('.code [aria-current]').getAttribute('data-tone')).toBe('harm');
  expect(await axeFindings(page)).toEqual([]);
  await page.keyboard.press('Home');
  expect(await page.locator('[data-breach], .place-alarm').count()).toBe(0);
});

it('shows a loss at the step where it occurred once the reader answers the question about it', async () => {
  const page = await open(`${await writePage(['compacted-outbox-topic'])}#at=6`, { viewport: laptop });
  const player = new Player(page);
  const red = async () => [
    await player.part('breach').locator('p').allTextContents(),
    await page.locator('li[data-breach]').count(),
  ];
  expect(await red()).toEqual([[], 0]);
  await player.walkTo('breach');
  expect(await red()).toEqual([['Step 5: anna-100 is lost.'], 1]);
  await player.jumpTo(6);
  expect(await red()).toEqual([['anna-100 is lost.'], 1]);
  await player.jumpTo(5);
  expect(await red()).toEqual([[], 0]);
});

it('reports a custom invariant violation once, and truncates no violation message', async () => {
  const page = await open(`${await writePage(['poison-record'])}#at=14`, { viewport: laptop });
  expect(await page.locator('.narration-breach b, .place-alarm').allTextContents()).toEqual([
    '✗ Invariant violated.',
    '✗ Boris placed a valid order, but it is still not paid.',
  ]);
  const narrow = await open(`${await writePage(['dual-write-four-outcomes'])}#run=dual-db-first.phantom&at=5`, {
    viewport: laptop,
  });
  const cut = (alarm: Element) => alarm.scrollWidth > alarm.clientWidth || alarm.scrollHeight > alarm.clientHeight;
  expect(await narrow.locator('.place-alarm').evaluate(cut)).toBe(false);
});

it("shows the record lost in a leader election, and only the branch's topic", async () => {
  const page = await open(`${await writePage(['acks-all-with-one-replica'])}#at=end`);
  expect(await page.locator('.place-topic .place-caption b').allTextContents()).toEqual(['orders']);
  expect(await page.locator('.place-log li').allTextContents()).toEqual(['0✗order-7lost']);
});

it('does not flag a record that reuses the offset of a lost record', async () => {
  const file = join(tempFolder(), 'reused.yaml');
  writeFileSync(
    file,
    `id: reused
topics: { t: { partitions: 1, replicas: 2, config: { unclean.leader.election.enable: true } } }
events: { e1: { topic: t, value: { event_id: e1 } }, e2: { topic: t, value: { event_id: e2 } } }
invariants: [no-lost-event]
steps:
  - broker: { stop: 2 }
  - publisher: { produce: e1 }
  - broker: { stop: 1 }
  - broker: { start: 2 }
  - publisher: { produce: e2 }
end: { violates: [no-lost-event] }`,
  );
  const page = await open(`${await writePage([file])}#at=end`);
  expect(await page.locator('.place-log :is(li, .place-alarm)').allTextContents()).toEqual([
    '0e2',
    '1log end',
    '✗ An event is lost.',
  ]);
});

it('explains a term by keyboard, gives the focus back, and lists the terms of the run', async () => {
  const page = await open(`${await writePage(['kafka-from-zero'])}#at=2`, { colorScheme: 'dark' });
  await page.locator('.narration h2').getByRole('button', { name: 'offset' }).press('Enter');
  const dialog = page.getByRole('dialog', { name: 'offset' });
  expect(await dialog.textContent()).toContain('The number of a record');
  expect(await axeFindings(page)).toEqual([]);
  for (const key of ['ArrowRight', 'Escape']) await page.keyboard.press(key);
  await dialog.waitFor({ state: 'detached' });
  expect([await page.locator(':focus').textContent(), await new Player(page).at()]).toEqual(['offset', 2]);
  await page.getByRole('button', { name: 'Glossary' }).click();
  const { picture } = await traceOf(['kafka-from-zero']);
  expect(await page.locator('dialog dt').allTextContents()).toEqual(picture?.terms?.map(({ name }) => name.en));
});

it('explains the two offsets and shows a record by touch', async () => {
  const address = await writePage(['kafka-from-zero', '--lang', 'ru']);
  const page = await open(`${address}#at=end`, { viewport: phone, hasTouch: true, isMobile: true });
  for (const [target, text] of [
    ['[data-pin=position] .term', /памяти/],
    ['[data-pin=committed] .term', /Kafka/],
    ['[data-record="1"] button', /"amount": 300/],
  ] as const) {
    await page.locator(target).tap();
    const box = await page.locator('dialog').boundingBox();
    expect(await page.locator('dialog').textContent()).toMatch(text);
    expect(
      box && box.x >= 0 && box.y >= 0 && box.x + box.width <= phone.width && box.y + box.height <= phone.height,
    ).toBe(true);
    await page.touchscreen.tap(3, 3);
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
});

it('Next steps through all branches', async () => {
  const page = await open(await writePage(['dual-write-four-outcomes']));
  const player = new Player(page);
  for (const position of [2, 3, 4]) {
    await page.keyboard.press('End');
    await page.getByRole('navigation').getByRole('button', { name: 'Next branch' }).click();
    expect(await page.locator('.narration-fork').textContent()).toContain(`Branch ${position} of 4`);
  }
  await page.keyboard.press('End');
  expect(await player.part('next').getAttribute('aria-disabled')).toBe('true');
});

it('describes each variant in the variant list', async () => {
  const page = await open(await writePage(['duplicate-900', '--variant', 'inbox', '--variant', 'no-inbox']));
  await page.getByRole('button', { name: 'Variant: inbox' }).press('Enter');
  expect(await page.locator('.runs-list button').allTextContents()).toEqual([
    expect.stringMatching(/^inbox .{30}/),
    expect.stringMatching(/^no-inbox deliberate bug.{30}/),
  ]);
  expect(await axeFindings(page)).toEqual([]);
  for (const key of ['Tab', 'Enter']) await page.keyboard.press(key);
  await page.waitForURL(/run=no-inbox/);
});

it('shows who holds a row and who waits for it', async () => {
  const page = await open(await writePage(['concurrent-duplicate']));
  await new Player(page).walkTo('wait');
  expect(await page.locator('[data-table=inbox]').textContent()).toMatch(
    /\+event-ticket-900.*uncommitted in history-1… history-2 waits for history-1/,
  );
});

it("draws Kafka's transactions, pauses, compaction and replicas", async () => {
  const file = 'test/unit/page/kafka-parts.yaml';
  const page = await open(await writePage([file]), { viewport: laptop });
  const shown = await new Player(page).playThrough(await traceOf([file]));
  const expected = [
    'commit marker',
    'abort marker',
    'aborted',
    'last stable offset: 2',
    'offset 1 awaits the commit',
    'fenced',
    'C1 is paused at 1',
    'in.retry',
    'compacted',
    'in sync: 1 of 3 · 2 needed',
    'broker 3 stalled0 s1○ out of sync log end 1',
  ];
  expect(expected.filter((text) => !shown.includes(text))).toEqual([]);
  expect(await axeFindings(page)).toEqual([]);
});
