// A scenario's databases are schemas of one real database, so they share its channels. Each engine therefore passes on
// a notification only if the sender's pid belongs to a session of the listener's database.

export interface ChannelNotification {
  readonly channel: string;
  readonly payload: string;
  /** Set in a driver session for a notification that it has sent itself. */
  readonly isFromSelf?: true;
}

export interface ReceivedNotification extends ChannelNotification {
  /** The pid of the sender. */
  readonly processId: number;
}

/** `senders` maps pids to the names of their databases. `driverPid` is the listener's, if it is a driver session. */
export function keepOwnNotifications(
  received: readonly ReceivedNotification[],
  database: string,
  senders: ReadonlyMap<number, string>,
  driverPid: number | null,
): ChannelNotification[] {
  return received
    .filter(({ processId }) => senders.get(processId) === database)
    .map(({ channel, payload, processId }) => ({
      channel,
      payload,
      ...(processId === driverPid && { isFromSelf: true }),
    }));
}
