// The stream of a replication connection: https://www.postgresql.org/docs/18/protocol-replication.html

import { setTimeout as sleep } from 'node:timers/promises';
import { headerBytes, messageType } from '../../../postgres/framing.ts';
import { replyType, requestType } from '../../postgres-framing/message-types.ts';
import { encodeMessage } from '../../postgres-framing/messages.ts';
import type { CommitSession } from '../commits.ts';
import type { Gatekeeper } from '../gatekeeper.ts';
import type { ProxyEvent } from '../proxy-event.ts';
import { serverErrors } from '../real-errors.ts';
import type { StatementWatcher } from '../statements.ts';
import type { Upstream } from '../upstream.ts';
import type { ConfirmRule } from './confirm-rule.ts';
import { parseLsn, type Slot } from './slot.ts';
import { parseSlotCommand, type SlotCommand, slotPrefix, withoutPrefix } from './slot-names.ts';
import { parseSlotNotice } from './slot-sql.ts';
import type { Slots } from './slots.ts';

export interface SlotHost {
  readonly upstream: Upstream;
  readonly slots: Slots;
  readonly gatekeeper: Gatekeeper;
  readonly watcher: StatementWatcher | undefined;
  report(event: ProxyEvent): void;
}

interface SessionControl extends Pick<CommitSession, 'cut' | 'endWith' | 'isClientWaiting'> {
  hasEnded(): boolean;
}

/** Byte offsets within a CopyData message. XLogData and keepalive messages start with the WAL position. */
const byteOffsets = {
  kind: headerBytes,
  position: headerBytes + 1,
  flushed: headerBytes + 9,
  change: headerBytes + 25,
};

const lsnBytes = 8;

/** The first byte of a CopyData message in a replication stream. */
const streamKind = { walData: 'w', keepalive: 'k', statusUpdate: 'r' } as const;

/** How long to poll the server for the confirmed position. The server does not acknowledge status updates. */
const confirmMilliseconds = 5000;
const pollIntervalMilliseconds = 2;

/** Tracks one session's use of slots, through the replication protocol or the functions in slot-sql.ts. */
export class SlotSession {
  private readonly host: SlotHost;
  private readonly session: SessionControl;
  private readonly isReplication: boolean;
  readonly #prefix: string;
  #command: SlotCommand | null = null;
  #streamingSlot: Slot | undefined;
  /**
   * The in-flight SQL call that advances a slot. `slot` is null if the position confirms no transaction.
   */
  #advanceCall: { readonly ticket: string; readonly slot: Slot | null; readonly rule: ConfirmRule | null } | null =
    null;

  constructor(host: SlotHost, session: SessionControl, isReplication: boolean) {
    this.host = host;
    this.session = session;
    this.isReplication = isReplication;
    this.#prefix = slotPrefix(host.upstream.slotNamespace ?? host.upstream.database);
  }

  /**
   * Rewrites a request for the server.
   * @throws ConnectionRejected
   */
  rewriteRequest(message: Buffer): Buffer {
    if (!this.isReplication || messageType(message) !== requestType.query) return message;
    this.#command = parseSlotCommand(message.toString('latin1', headerBytes, message.length - 1), this.#prefix);
    return this.#command ? encodeMessage(requestType.query, Buffer.from(`${this.#command.text}\0`, 'latin1')) : message;
  }

  /** Whether the request is a status update that confirms a transaction. It must then go through {@link confirm}. */
  isConfirmation(message: Buffer): boolean {
    if (!this.#streamingSlot || kindOf(message) !== streamKind.statusUpdate) return false;
    if (message.length < byteOffsets.flushed + lsnBytes) return false;
    return this.#streamingSlot.confirmsTransaction(message.readBigUInt64BE(byteOffsets.flushed));
  }

  /** Forwards a confirmation, and returns whether the session is still open. */
  async confirm(message: Buffer, send: () => Promise<void>): Promise<boolean> {
    const slot = this.#streamingSlot;
    const position = message.readBigUInt64BE(byteOffsets.flushed);
    const rule = slot ? await this.#beforeConfirm(slot) : null;
    if (rule === 'ended') return false;
    await send();
    if (!slot) return true;

    const deadline = performance.now() + confirmMilliseconds;
    while (true) {
      const isLastAttempt = this.session.hasEnded() || performance.now() > deadline;
      const storedPosition = await this.host.slots.confirmedPosition(slot);
      if (storedPosition === null) return true;
      if (slot.confirmsTransaction(storedPosition)) return this.#afterConfirm(slot, storedPosition, rule);
      if (isLastAttempt || storedPosition >= position) return true;
      await sleep(pollIntervalMilliseconds);
    }
  }

  get isStreaming(): boolean {
    return this.#streamingSlot !== undefined;
  }

  /** Whether result rows may contain a slot name. */
  get mayRewriteRows(): boolean {
    return this.#command !== null;
  }

  /** Rewrites a reply for the client. */
  async rewriteReply(message: Buffer): Promise<Buffer> {
    const type = messageType(message);
    if (type === replyType.copyBothResponse && this.#command?.options) {
      this.#streamingSlot = await this.host.slots.open(this.#command.slot, this.#command.options);
      this.#adjustStreamCount(1);
    }
    if (type === replyType.copyData && this.#streamingSlot) await this.#onStreamMessage(this.#streamingSlot, message);
    if (type === replyType.readyForQuery) this.endCommand();
    if (type === replyType.error) this.#endCall();
    const mayContainSlotName =
      type === replyType.error ? this.host.upstream.ownsServer : type === replyType.dataRow && this.mayRewriteRows;
    return mayContainSlotName ? withoutPrefix(message, this.#prefix) : message;
  }

  /** Must also be called when the backend exits. */
  endCommand(): void {
    this.#adjustStreamCount(-1);
    this.#command = null;
    this.#streamingSlot = undefined;
  }

  /** Handles a `SlotNotice`, given as hex-encoded JSON. */
  async handleNotice(hex: string): Promise<void> {
    const { slots, gatekeeper } = this.host;
    const notice = parseSlotNotice(hex);
    if (!notice) return;
    const slot = slots.get(notice.slot);
    switch (notice.kind) {
      case 'before-confirm': {
        const advancedSlot = slot?.confirmsTransaction(parseLsn(notice.position)) ? slot : null;
        const rule = advancedSlot ? await this.#beforeConfirm(advancedSlot) : null;
        if (rule === 'ended') return;
        this.#advanceCall = { ticket: notice.ticket, slot: advancedSlot, rule };
        await gatekeeper.decide(notice.ticket, 'pass');
        return;
      }
      case 'after-confirm': {
        const call = this.#endCall();
        const position = parseLsn(notice.position ?? '0/0');
        if (call?.slot) await this.#afterConfirm(call.slot, position, call.rule);
        else if (slot) this.#updateSlot(slot, () => slot.markConfirmed(position));
        return;
      }
      case 'read':
        if (notice.confirmedPosition === null) return;
        if (!slot) return void (await slots.open(notice.slot, notice.options));
        slot.markConfirmed(parseLsn(notice.confirmedPosition));
        slots.emit('read', slot);
        return;
      case 'change': {
        if (!slot) return;
        const endsTransaction = slot.trackMessage(parseLsn(notice.position), Buffer.from(notice.hexHead, 'hex'));
        if (endsTransaction) slots.emit('sent', slot);
        return;
      }
      case 'decoded':
        if (slot) this.#updateSlot(slot, () => slot.markDecoded(parseLsn(notice.position)));
    }
  }

  async #onStreamMessage(slot: Slot, message: Buffer): Promise<void> {
    const kind = kindOf(message);
    if (kind !== streamKind.keepalive && kind !== streamKind.walData) return;
    const position = message.readBigUInt64BE(byteOffsets.position);
    if (kind === streamKind.keepalive) return this.#updateSlot(slot, () => slot.markDecoded(position));
    await this.host.watcher?.change?.();
    const endsTransaction = slot.trackMessage(position, message.subarray(byteOffsets.change));
    this.host.slots.emit(endsTransaction ? 'sent' : 'lag', slot);
  }

  #adjustStreamCount(delta: 1 | -1): void {
    if (!this.#streamingSlot) return;
    this.#streamingSlot.streamCount += delta;
    this.host.slots.emit('lag', this.#streamingSlot);
  }

  #updateSlot(slot: Slot, update: () => void): void {
    const { unconfirmed } = slot.state;
    update();
    if (slot.state.unconfirmed !== unconfirmed) this.host.slots.emit('lag', slot);
  }

  #endCall() {
    const call = this.#advanceCall;
    this.#advanceCall = null;
    if (call) this.host.gatekeeper.releaseDecision(call.ticket, 'pass').catch(() => {});
    return call;
  }

  /** Injects any request fault. Returns the matching rule, or `ended` if the fault closed the session. */
  async #beforeConfirm(slot: Slot): Promise<ConfirmRule | null | 'ended'> {
    const { faults } = this.host.slots;
    const match = faults.take(() => (this.session.isClientWaiting() ? slot.state : null));
    const rule = match?.rule ?? null;
    if (!rule || rule.fault.kind === 'lost-reply' || rule.fault.kind === 'late-reply') return rule;
    const { fault } = rule;
    const shouldContinue = fault.kind === 'delay' && faults.hold(fault.milliseconds);
    this.host.report({
      kind: 'confirm-fault',
      rule,
      ...(fault.kind === 'error' && { code: serverErrors.shutdown.code }),
    });
    if (await shouldContinue) return rule;
    if (fault.kind === 'error') await this.session.endWith(serverErrors.shutdown);
    else this.session.cut();
    return 'ended';
  }

  /**
   * Call this once the server has stored the position. Injects any reply fault, and returns whether the session is
   * still open.
   */
  async #afterConfirm(slot: Slot, position: bigint, rule: ConfirmRule | null): Promise<boolean> {
    const { slots, report } = this.host;
    slot.markConfirmed(position);
    slots.emit('confirmed', slot);
    if (rule?.fault.kind !== 'lost-reply' && rule?.fault.kind !== 'late-reply') return true;
    const shouldContinue = rule.fault.kind === 'late-reply' && slots.faults.hold(rule.fault.milliseconds);
    report({ kind: 'confirm-fault', rule });
    if (await shouldContinue) return true;
    this.session.cut();
    return false;
  }
}

function kindOf(message: Buffer): string | null {
  return messageType(message) === replyType.copyData
    ? message.toString('latin1', byteOffsets.kind, byteOffsets.kind + 1)
    : null;
}
