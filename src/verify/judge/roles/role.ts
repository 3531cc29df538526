/**
 * Where a role comes from. The first four are evidence. `name` and `likeness` are advice: only the name or the shape
 * suggests that the value may differ. A difference that only advice explains becomes a question, never a pass.
 */
export type Source = 'schema' | 'observation' | 'library' | 'user' | 'name' | 'likeness';

export interface Role<Kind extends string = string> {
  readonly kind: Kind;
  readonly source: Source;
  /** Its entry in `ignore` or `compare`. */
  readonly entry: string;
}

export const isAdvice = ({ source }: Role): boolean => source === 'name' || source === 'likeness';

/** Says whether a comparison applies a role. */
export type Trust = (role: Role) => boolean;

const LEFT_OUT = ['ignored', 'tooling', 'background', 'bookkeeping', 'transport', 'retries', 'note'] as const;

/** The roles whose values are not compared. */
export type LeftOut = (typeof LEFT_OUT)[number];

export const isLeftOut = (role: Role): role is Role<LeftOut> => LEFT_OUT.some((kind) => kind === role.kind);

/**
 * - `inbox` and `outbox` have one row for each message, received or sent;
 * - `queue` has rows that the service polls for and then marks;
 * - `unsent-outbox` looks like an outbox, but some row leaves in no message.
 */
export type PlaceRole = Role<'work' | 'inbox' | 'outbox' | 'queue' | 'unsent-outbox' | 'dead-letters' | LeftOut>;

/**
 * - `unset` is compared, although no input of the clean runs gives it a value;
 * - `message-id` tells one message from all others, and `row-key` names a row that its input has created;
 * - `stamp` is a time of which only the presence is compared, such as that of sending;
 * - `number-id` is an integer that is renamed within its field.
 */
export type FieldRole = Role<'work' | 'unset' | 'message-id' | 'row-key' | 'stamp' | 'number-id' | LeftOut>;

/**
 * How equal entries count:
 * - `each` on its own, or all of them `once`;
 * - `read` and `login` change nothing, so there may be any number of them;
 * - `keyed` calls count once for each idempotency key, and of `replacing` ones the last counts.
 */
export type CopiesRole = Role<'each' | 'once' | 'read' | 'login' | 'keyed' | 'replacing'>;
