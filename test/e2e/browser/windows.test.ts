import { expect, it } from 'vitest';
import { useBrowser } from '../../support/browser/browser.ts';
import { startOpen } from '../../support/browser/files.ts';

const open = useBrowser();

it("shows the homework commands for the reader's platform", async () => {
  const { address } = await startOpen(['--port', '0']);
  const commandsOn = async (system: string) => {
    const page = await open(address, { userAgent: `Mozilla/5.0 (${system})` });
    return page.locator('.homework pre code', { hasText: './history' }).allTextContents();
  };
  expect({ linux: await commandsOn('X11; Linux x86_64'), windows: await commandsOn('Windows NT 10.0') }).toEqual({
    linux: ['go build -o /dev/null ./history', 'go test ./history', "inbox-sim check 'go run ./history'"],
    windows: ['go build -o NUL ./history', 'go test ./history', 'inbox-sim.cmd check "go run ./history"'],
  });
});
