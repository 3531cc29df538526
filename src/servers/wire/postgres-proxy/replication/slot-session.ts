// The stream of a replication connection: https://www.postgresql.org/docs/18/protocol-replication.html

import { setTimeout as sleep } from 'node:timers/promises';
import { headerBytes, messageType } from '../../../postgres/framing.js';
import { encodeMessage } from '../../postgres-framing/messages.js';
import type { CommitSession } from '../commits.js';
import type { Gatekeeper } from '../gatekeeper.js';
import type { ProxyEvent } from '../proxy-event.js';
import { serverErrors } from '../real-errors.js';
import type { StatementWatcher } from '../statements.js';
import type { Upstream } from '../upstream.js';
import type { ConfirmRule } from './confirm-rule.js';
import { parseLsn, type Slot } from './slot.js';
import { parseSlotCommand, type SlotCommand, slotPrefix, withoutPrefix } from './slot-names.js';
import type { SlotNotice } from './slot-sql.js';
import type { Slots } from './slots.js';

export interface SlotHost {
  readonly upstream: Upstream;
  readonly slots: Slots;
  readonly gatekeeper: Gatekeeper;
  readonly watcher: StatementWatcher | undefined;
  report(event: ProxyEvent): void;
}

interface SessionControl extends Pick<CommitSession, 'cut' | 'endWith' | 'clientWaits'> {
  hasEnded(): boolean;
}

/** Byte offsets within a CopyData message. XLogData and keepalive messages start with the WAL position. */
const byteOffsets = {
  kind: headerBytes,
  position: headerBytes + 1,
  flushed: headerBytes + 9,
  change: headerBytes + 25,
};

/** How long to poll the server for the confirmed position. The server does not acknowledge status updates. */
const confirmMilliseconds = 5000;

/** Tracks one session's use of slots, through the replication protocol or the functions in slot-sql.ts. */
export class SlotSession {
  readonly #prefix: string;
  #command: SlotCommand | null = null;
  #streamingSlot: Slot | undefined;
  /**
   * The in-flight SQL call that advances a slot. `slot` is null if the position confirms no transaction.
   */
  #call: { readonly ticket: string; readonly slot: Slot | null; readonly rule: ConfirmRule | null } | null = null;

  constructor(
    private readonly host: SlotHost,
    private readonly session: SessionControl,
    private readonly isReplication: boolean,
  ) {
    this.#prefix = slotPrefix(host.upstream.database);
  }

  /**
   * Rewrites a request for the server.
   * @throws ConnectionRejected
   */
  request(message: Buffer): Buffer {
    if (!this.isReplication || messageType(message) !== 'Q') return message;
    this.#command = parseSlotCommand(message.toString('latin1', headerBytes, message.length - 1), this.#prefix);
    return this.#command ? encodeMessage('Q', Buffer.from(`${this.#command.text}\0`, 'latin1')) : message;
  }

  /** Whether the request is a status update that confirms a transaction. It must then go through {@link confirm}. */
  confirms(message: Buffer): boolean {
    if (!this.#streamingSlot || kindOf(message) !== 'r' || message.length < byteOffsets.flushed + 8) return false;
    return this.#streamingSlot.advances(message.readBigUInt64BE(byteOffsets.flushed));
  }

  /** Forwards a confirmation, and returns whether the session is still open. */
  async confirm(message: Buffer, send: () => Promise<void>): Promise<boolean> {
    const { slots } = this.host;
    const slot = this.#streamingSlot;
    const position = message.readBigUInt64BE(byteOffsets.flushed);
    const rule = slot ? await this.#beforeConfirm(slot) : null;
    if (rule === 'ended') return false;
    await send();
    for (const end = performance.now() + confirmMilliseconds; slot; await sleep(2)) {
      const isLast = this.session.hasEnded() || performance.now() > end;
      const confirmed = await slots.confirmedPosition(slot);
      if (confirmed !== null && slot.advances(confirmed)) return this.#afterConfirm(slot, confirmed, rule);
      if (isLast || confirmed === null || confirmed >= position) break;
    }
    return true;
  }

  get isStreaming(): boolean {
    return this.#streamingSlot !== undefined;
  }

  /** Whether result rows may contain a slot name. */
  get readsRows(): boolean {
    return this.#command !== null;
  }

  /** Rewrites a reply for the client. */
  async reply(message: Buffer): Promise<Buffer> {
    const type = messageType(message);
    if (type === 'W' && this.#command?.options) {
      this.#streamingSlot = await this.host.slots.open(this.#command.slot, this.#command.options);
      this.#countStream(1);
    }
    if (type === 'd' && this.#streamingSlot) await this.#onStreamMessage(this.#streamingSlot, message);
    if (type === 'Z') this.endCommand();
    if (type === 'E') this.#endCall();
    const mayContainSlotName = type === 'E' ? this.host.upstream.ownsServer : type === 'D' && this.readsRows;
    return mayContainSlotName ? withoutPrefix(message, this.#prefix) : message;
  }

  /** Must also be called when the backend exits. */
  endCommand(): void {
    this.#countStream(-1);
    this.#command = null;
    this.#streamingSlot = undefined;
  }

  async notice(hex: string): Promise<void> {
    const { slots, gatekeeper } = this.host;
    const notice: SlotNotice = JSON.parse(Buffer.from(hex, 'hex').toString());
    const slot = slots.get(notice[1]);
    if (notice[0] === 'confirms') {
      const advanced = slot?.advances(parseLsn(notice[2])) ? slot : null;
      const rule = advanced && (await this.#beforeConfirm(advanced));
      if (rule === 'ended') return;
      this.#call = { ticket: notice[3], slot: advanced, rule };
      await gatekeeper.decide(notice[3], 'pass');
    } else if (notice[0] === 'confirmed') {
      const call = this.#endCall();
      const position = parseLsn(notice[2] ?? '0/0');
      if (call?.slot) await this.#afterConfirm(call.slot, position, call.rule);
      else if (slot) this.#updateSlot(slot, () => slot.markConfirmed(position));
    } else if (notice[0] === 'read' && notice[2] !== null) {
      if (!slot) return void (await slots.open(notice[1], notice[3]));
      slot.markConfirmed(parseLsn(notice[2]));
      slots.emit('read', slot);
    } else if (slot && notice[0] === 'change') {
      if (slot.trackMessage(parseLsn(notice[2]), Buffer.from(notice[3], 'hex'))) slots.emit('sent', slot);
    } else if (slot && notice[0] === 'passed') this.#updateSlot(slot, () => slot.markDecoded(parseLsn(notice[2])));
  }

  async #onStreamMessage(slot: Slot, message: Buffer): Promise<void> {
    const kind = kindOf(message);
    if (kind !== 'k' && kind !== 'w') return;
    const position = message.readBigUInt64BE(byteOffsets.position);
    if (kind === 'k') return this.#updateSlot(slot, () => slot.markDecoded(position));
    await this.host.watcher?.change?.();
    if (slot.trackMessage(position, message.subarray(byteOffsets.change))) this.host.slots.emit('sent', slot);
    else this.host.slots.emit('lag', slot);
  }

  #countStream(step: 1 | -1): void {
    if (!this.#streamingSlot) return;
    this.#streamingSlot.streams += step;
    this.host.slots.emit('lag', this.#streamingSlot);
  }

  #updateSlot(slot: Slot, move: () => void): void {
    const { unconfirmed } = slot.state;
    move();
    if (slot.state.unconfirmed !== unconfirmed) this.host.slots.emit('lag', slot);
  }

  #endCall() {
    const call = this.#call;
    this.#call = null;
    if (call) this.host.gatekeeper.releaseDecision(call.ticket, 'pass').catch(() => {});
    return call;
  }

  /** Injects any request fault. Returns the matching rule, or `ended` if the fault closed the session. */
  async #beforeConfirm(slot: Slot): Promise<ConfirmRule | null | 'ended'> {
    const { faults } = this.host.slots;
    const rule = faults.take(() => (this.session.clientWaits() ? slot.state : null))?.rule ?? null;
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
  return messageType(message) === 'd' ? message.toString('latin1', byteOffsets.kind, byteOffsets.kind + 1) : null;
}
