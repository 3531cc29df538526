import { expect, it } from 'vitest';
import { axeFindings, useBrowser } from '../../support/browser/browser.ts';
import { readers, Student } from '../../support/browser/challenge.ts';
import { servePlayground } from '../../support/browser/files.ts';
import { withSlowRows } from '../../support/slow.ts';

const open = useBrowser();
const code = 'code:billing';

async function studentAt(target: string, device: keyof typeof readers): Promise<Student> {
  return new Student(await open(await servePlayground(target), readers[device]), device);
}

const isOnTop = (part: Element) => {
  const { left, top, bottom } = part.getBoundingClientRect();
  return [top + 2, bottom - 2].every((y) =>
    part.contains((part.getRootNode() as Document).elementFromPoint(left + 20, y)),
  );
};

it('a standalone file without the simulator shows the goal and the code, and no lesson UI', {
  tags: 'slow',
}, async () => {
  const student = await studentAt('scenarios/challenges/save-boris.yaml', 'laptop');
  const { page } = student;
  await page.route('**/assets/**', (route, request) => request.resourceType() === 'fetch' || route.continue());
  await page.reload();
  await page.getByText('Loading PostgreSQL').waitFor();
  expect(await student.textOf(code)).toMatch(/^INSERT INTO payments.*\ncommit offset$/);
  expect(await page.locator('.playground-entries, .runs').count()).toBe(0);
  await student.press(student.action('attack'));
  await student.press(student.action('stop'));
  expect(await student.end()).toBe('undecided');
  expect(await axeFindings(page)).toEqual([]);
});

it('moves a line on a phone without a keyboard, keeps the text, and highlights the line with an error', {
  tags: 'slow',
}, async () => {
  const student = await studentAt('save-boris', 'phone');
  const { page } = student;
  const editor = student.editor(code);
  const start = await student.textOf(code);
  await student.press(page.locator(`[data-part="${code}"] .cm-gutterElement`).getByText('2'));
  await student.press(student.action('up'));
  expect(await page.locator('.cm-content:focus').count()).toBe(0);
  await page.reload();
  expect(await student.textOf(code)).toBe(start.split('\n').reverse().join('\n'));
  expect(
    await editor.evaluate((field) => [
      ...['autocapitalize', 'autocorrect', 'spellcheck'].map((name) => field.getAttribute(name)),
      field.ownerDocument.defaultView?.getComputedStyle(field).fontSize,
      field.scrollHeight - field.clientHeight,
    ]),
  ).toEqual([expect.stringMatching(/off|none/), 'off', 'false', '16px', 0]);

  const button = await student.action('attack').boundingBox();
  await student.write(code, 'BEGIN\n<b>INSRT</b>\nCOMMIT');
  await page.keyboard.press('Alt+ArrowUp');
  await page.keyboard.type(';');
  expect(await student.textOf(code)).toBe('BEGIN\nCOMMIT;\n<b>INSRT</b>');
  await page.locator('[data-code-hint]').first().waitFor();
  expect(await student.action('attack').boundingBox()).toEqual(button);
  expect(await student.attack()).toBe('mistake');
  expect(await student.action('attack').boundingBox()).toEqual(button);
  expect(await student.wrongLines()).toEqual(['3']);
  expect(await axeFindings(page)).toEqual([]);
  page.once('dialog', (dialog) => dialog.accept());
  await student.press(student.action('restart'));
  expect([await student.textOf(code), await student.result.count()]).toEqual([start, 0]);
});

withSlowRows(it, { except: ['save-boris'] }).each(['make-boris-pay-twice', 'save-boris'])(
  'shows a win after the solution of %s, and does not store it',
  async (id) => {
    const student = await studentAt(id, 'laptop');
    const { page } = student;
    await student.action('hint').waitFor();
    for (let count = 1; (await student.action('hint').count()) > 0; count++) {
      await student.press(student.action('hint'));
      expect(await page.locator('[data-hint]').count()).toBe(count);
      const isUncovered = (button: Element) => {
        const { x, bottom, width } = button.getBoundingClientRect();
        return document.elementFromPoint(x + width / 2, bottom - 2) === button;
      };
      expect(await page.locator('.challenge-hints .playground-row > button').evaluate(isUncovered)).toBe(true);
    }
    await page.getByText('a win here will not be saved').waitFor();
    await student.press(student.action('solution'));
    await student.press(student.action('use-solution'));
    expect(await (id === 'save-boris' ? student.attack() : student.end())).toBe('won');
    await page.getByText('this win is not saved').waitFor();
    await student.action('onward').waitFor();
    expect(await student.primaryActions()).toEqual(['onward']);
    expect([await student.storedWins(), await axeFindings(page)]).toEqual([[], []]);
    if (id !== 'save-boris') return;
    await student.write(code, 'commit offset');
    expect(await student.primaryActions()).toEqual(['attack']);
  },
);

it('states a loss once, marks its lines until the code changes, and folds the invariants', async () => {
  const student = await studentAt('two-billings', 'laptop');
  const { page } = student;
  expect(await student.attack()).toBe('lost');
  const [text = ''] = await page.locator('body').allInnerTexts();
  expect(text.match(/paid twice|has 2 rows|every-order-is-paid-once/g)).toEqual(['paid twice']);
  expect(text).toContain('Both instances ran line 2 before either reached line 7');
  expect(await student.wrongLines()).toEqual(['2', '7']);
  expect(await page.locator('[data-wrong] [data-syntax=parameter]').allTextContents()).toEqual([':event_id']);
  expect(await student.result.textContent()).not.toContain('SELECT');
  const shownCode = await page.locator('[data-program=billing] [data-line] .code-line > span').allTextContents();
  expect(shownCode.join('\n')).toBe(await student.textOf(code));
  await student.press(page.locator('[data-part=violations] summary'));
  expect(String(await student.result.allInnerTexts())).toContain('every-order-is-paid-once');
  expect(await axeFindings(page)).toEqual([]);
  await student.write(code, 'BEGIN\nCOMMIT');
  expect(await page.locator('[data-wrong]').count()).toBe(0);
});

it('lists the generated inputs, and steps through the shortest sequence that fails', { tags: 'slow' }, async () => {
  const student = await studentAt('get-past-the-bad-order', 'laptop');
  const { page } = student;
  expect(await page.locator('.challenge-goal').textContent()).toContain('invalid-order: event_id = a new id');
  const start = await student.textOf(code);
  const section =
    'on bad data\nINSERT INTO bad_orders VALUES (:event_id, :value) ON CONFLICT DO NOTHING\ncommit offset';
  await student.press(student.editor(code));
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(`${start.replace(':amount', 'round(:amount::numeric)')}\n${section}`);
  expect(await student.attack()).toBe('lost');
  const verdict = await student.result.textContent();
  expect(verdict).toContain('billing.payments has an unexpected row {event_id: order-2, customer: Anna, amount: 11}.');
  expect(verdict).toContain('generated inputs: invalid-order {event_id: order-2, customer: Anna, amount: 10.5}.');
  const rows = page.locator('.place tr', { hasText: '11' });
  await student.press(page.locator('[data-watch=start]'));
  await expect.poll(() => rows.count()).toBe(0);
  await student.press(page.locator('[data-watch=end]'));
  await expect.poll(() => rows.count()).toBe(1);
  expect(await axeFindings(page)).toEqual([]);
});

it('wins a break challenge with a fault on a line of code', async () => {
  const student = await studentAt('make-boris-pay-twice', 'laptop');
  const { page } = student;
  await page.locator('[data-program=billing] [data-line="2"] button').press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'order-2' }).click();
  expect(await axeFindings(page)).toEqual([]);
  await page.locator('dialog [data-fault=crash-before]').click();
  expect(await student.end()).toBe('won');
});

it("shows the final challenge's whole pipeline before any code is written", { tags: 'slow' }, async () => {
  const page = await open(`${await servePlayground('build-it-all')}?embed`, readers.laptop);
  const pipeline = [':client', 'shop', 'db:shop', 'relay', ':kafka', 'billing', 'db:billing'];
  const links = () =>
    page.locator('[data-link]').evaluateAll((arrows) => arrows.map(({ dataset }) => dataset.link).sort());
  await expect.poll(links).toEqual(
    pipeline
      .slice(1)
      .map((id, index) => `${pipeline[index]} ${id}`)
      .sort(),
  );
  await page.locator('[data-member=billing] button').click();
  expect(await page.locator('[data-line]:visible').allTextContents()).toEqual(['1commit offset']);
});

it('says only that an attack succeeded, then shows the harm in an unchanged layout, and leads to the fault', {
  tags: 'slow',
}, async () => {
  const student = await studentAt('save-boris', 'laptop');
  const { page } = student;
  const firstLoss = page.locator('[data-part=shortening]');
  await student.waitForPostgres();
  await student.editor(code).waitFor();
  const layout = await student.layout();
  expect(await student.primaryActions()).toEqual(['attack']);
  const firstText = firstLoss.textContent({ timeout: 120_000 });
  expect(await student.attack()).toBe('lost');
  expect(await firstText).toBe('The attack succeeded. Looking for the shortest run…');
  expect(await firstLoss.count()).toBe(0);
  expect(await student.result.textContent()).toContain('Boris paid twice for order-2.Line 2 never reached the server');
  expect(await student.layout()).toEqual(layout);
  const rows = page.locator('.place tr', { hasText: 'Boris' });
  expect(await Promise.all((await rows.all()).map((row) => row.evaluate(isOnTop)))).toEqual([true, true]);
  expect(await page.getByText('INSERT INTO payments').filter({ visible: true }).count()).toBe(2);
  await student.press(page.locator('[data-watch=fault]'));
  expect(await page.locator('.narration h2').textContent()).toMatch(/commit-offset.*lost/);
  expect(await rows.count()).toBe(1);

  await page.setViewportSize(readers.phone.viewport);
  await expect
    .poll(() => student.result.locator('[data-breach]:visible').allInnerTexts())
    .toEqual(Array(2).fill('order-2, Boris, 300'));
});

it.each(['en', 'ru'])(
  "lists the final challenge's goal, and shows its button on a laptop, in %s",
  { tags: 'slow' },
  async (lang) => {
    const student = new Student(
      await open(`${await servePlayground('build-it-all')}#lang=${lang}`, readers.laptop),
      'laptop',
    );
    expect(await student.action('attack').evaluate(isOnTop)).toBe(true);
    expect(await student.page.locator('.challenge-goal li:visible').count()).toBe(6);
    await student.press(student.page.locator('.challenge-goal summary'));
    await student.action('attack').focus();
    const items = await student.page.locator('.challenge-goal li').all();
    expect(await Promise.all(items.map((item) => item.evaluate(isOnTop)))).toEqual(Array(12).fill(true));
    // The button does not hide the editor that has the focus.
    await student.editor(code).focus();
    expect(await student.editor(code).evaluate(isOnTop)).toBe(true);
  },
);

it('replaces the selected text if the input arrives before the browser reports the selection', {
  tags: 'slow',
}, async () => {
  const student = await studentAt('save-boris', 'laptop');
  const { page } = student;
  await page.route('**/assets/**', (route, request) => request.resourceType() === 'fetch' || route.continue());
  await page.reload();
  await student.write(code, 'SELECT 1\ncommit offset');
  await page.evaluate('addEventListener("selectionchange", (event) => event.stopImmediatePropagation(), true)');
  await student.editor(code).fill('BEGIN\nCOMMIT');
  expect(await student.textOf(code)).toBe('BEGIN\nCOMMIT');
  await page.keyboard.press('Shift+ArrowLeft');
  await student.editor(code).fill('ROLLBACK');
  expect(await student.textOf(code)).toBe('ROLLBACK');
});

it('underlines mistakes without PostgreSQL, in an editor with 80 columns and indented wraps', {
  tags: 'slow',
}, async () => {
  const student = await studentAt('save-boris', 'laptop');
  const { page } = student;
  await page.route('**/assets/**', (route, request) => request.resourceType() === 'fetch' || route.continue());
  await page.reload();
  const underlined = () => page.locator('[data-underlined]').allTextContents();
  await student.write(code, 'INSERT INTO inbox VALUES (@event_id)\ncomit offset');
  await expect.poll(underlined, { timeout: 20_000 }).toEqual(['@event_id', 'comit']);
  expect(await page.locator('[data-code-hint]').textContent()).toBe(
    'Line 2: the line with "comit offset" is neither a command nor an SQL statement; did you mean "commit offset"? Corrected line: commit offset',
  );
  expect(await axeFindings(page)).toEqual([]);

  const comment = (columns: number) => '--'.padEnd(columns, ' x');
  await student.editor(code).fill([comment(80), comment(100), `    ${comment(100)}`].join('\n'));
  await expect.poll(underlined, { timeout: 20_000 }).toEqual([]);
  const rows = await student
    .editor(code)
    .locator('[data-syntax=comment]')
    .evaluateAll((spans) =>
      spans.map((span) => [...span.getClientRects()].map(({ left, width }) => ({ left, width }))),
    );
  const first = rows[0]![0]!;
  const toColumn = ({ left }: typeof first) => Math.round(Math.abs(left - first.left) / (first.width / 80));
  expect(rows.map((line) => line.map(toColumn))).toEqual([[0], [0, 2], [4, 6]]);
});

it('adds the faulty line below an unchanged verdict, and marks its clause or its gap', async () => {
  const student = await studentAt('test/integration/course/challenge/culprit/ledger.yaml', 'laptop');
  const { page } = student;
  const insert = (amount: string) => `INSERT INTO payments VALUES (:event_id, ${amount}) ON CONFLICT DO NOTHING`;
  await student.write(code, `${insert('0')}\ncommit offset`);
  expect(await student.attack()).toBe('lost');
  const verdict = await student.result.textContent();
  expect({
    culprit: await page.locator('[data-culprit=change]').textContent({ timeout: 120_000 }),
    verdict: await student.result.textContent(),
    lines: await student.wrongLines(),
    clause: await page.locator('[data-underlined]').allTextContents(),
    findings: await axeFindings(page),
  }).toEqual({
    culprit: 'Changing line 1 in the code of billing is enough to win.',
    verdict,
    lines: ['1'],
    clause: ['0'],
    findings: [],
  });
  await student.write(code, insert(':amount'));
  expect(await student.attack()).toBe('lost');
  expect(await page.locator('[data-add-after]').textContent({ timeout: 120_000 })).toBe(insert(':amount'));
  expect(await student.wrongLines()).toEqual([]);
});

it('a loss offers a hint at once, and shows it only on request', async () => {
  const student = await studentAt('save-boris', 'laptop');
  const hints = student.page.locator('[data-hint]');
  await student.write(code, 'commit offset');
  expect([await student.attack(), await hints.count()]).toEqual(['lost', 0]);
  await student.press(student.action('hint-after-loss'));
  await hints.waitFor();
  expect([await hints.evaluate(isOnTop), await student.action('hint-after-loss').textContent()]).toEqual([
    true,
    'Hint 2 of 3',
  ]);
});
