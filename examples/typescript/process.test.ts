// Tests the calls and the result of the handler, which SQL does not show. It needs no database.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { processHistoryOnce, type Repository, type TicketEvent } from './process.js';

const resolved: TicketEvent = {
  event_id: 'event-ticket-900',
  ticket_id: 'ticket-42',
  from_status: 'open',
  to_status: 'resolved',
  changed_at: '2026-10-03T08:00:00Z',
};
const closed: TicketEvent = {
  event_id: 'event-ticket-901',
  ticket_id: 'ticket-42',
  from_status: 'resolved',
  to_status: 'closed',
  changed_at: '2026-10-03T08:01:00Z',
};

/** A repository in memory that records its calls. Each failure happens once. */
class FakeRepository implements Repository {
  private readonly stored = new Set<string>();
  private event = resolved;
  private calls: string[] = [];
  private failures = new Set<string>();
  private firstError: Error | null = null;

  /** Delivers an event while the listed calls fail, and compares the calls and the result. */
  async deliver(event: TicketEvent, expected: string, ...failures: string[]): Promise<void> {
    this.event = event;
    this.calls = [];
    this.failures = new Set(failures);
    this.firstError = null;
    const result = await processHistoryOnce(this, { ...event }).catch((error: unknown) =>
      error === this.firstError ? 'the same error' : `another error: ${error}`,
    );
    assert.equal(`${this.calls.join(', ')} -> ${result}`, expected);
  }

  async begin(): Promise<void> {
    await this.call('begin');
  }

  async tryInbox(eventId: string): Promise<boolean> {
    await this.call('tryInbox', eventId === this.event.event_id);
    return !this.stored.has(eventId);
  }

  async saveHistory(event: TicketEvent): Promise<void> {
    await this.call('saveHistory', isDeepStrictEqual(event, this.event));
  }

  async commit(): Promise<void> {
    await this.call('commit');
    this.stored.add(this.event.event_id);
    // The failure "reply" means that the server committed, but its reply was lost.
    this.fail('reply');
  }

  async rollback(): Promise<void> {
    await this.call('rollback');
  }

  private async call(name: string, hasRightArguments = true): Promise<void> {
    const index = this.calls.push(`${name}(not awaited)`) - 1;
    const countBefore = this.calls.length;
    await new Promise(setImmediate);
    if (this.calls.length === countBefore) this.calls[index] = hasRightArguments ? name : `${name}(wrong arguments)`;
    this.fail(name);
  }

  private fail(name: string): void {
    if (!this.failures.delete(name)) return;
    const error = new Error(`${name} failed`);
    this.firstError ??= error;
    throw error;
  }
}

test('new event', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('duplicate', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
  await repo.deliver(resolved, 'begin, tryInbox, rollback -> already-applied');
});

test('another event of the ticket', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
  await repo.deliver(closed, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('begin fails', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin -> the same error', 'begin');
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('try inbox fails', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, rollback -> the same error', 'tryInbox');
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('save history fails', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, rollback -> the same error', 'saveHistory');
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('commit fails', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit, rollback -> the same error', 'commit');
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
});

test('commit reply is lost', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit, rollback -> the same error', 'reply');
  await repo.deliver(resolved, 'begin, tryInbox, rollback -> already-applied');
});

test('rollback fails for a duplicate', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, commit -> applied');
  await repo.deliver(resolved, 'begin, tryInbox, rollback -> already-applied', 'rollback');
});

test('rollback fails after an error', async () => {
  const repo = new FakeRepository();
  await repo.deliver(resolved, 'begin, tryInbox, rollback -> the same error', 'tryInbox', 'rollback');
  await repo.deliver(resolved, 'begin, tryInbox, saveHistory, rollback -> the same error', 'saveHistory', 'rollback');
  await repo.deliver(
    resolved,
    'begin, tryInbox, saveHistory, commit, rollback -> the same error',
    'commit',
    'rollback',
  );
});
