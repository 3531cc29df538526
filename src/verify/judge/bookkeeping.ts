import type { State, Table } from '../state.js';
import type { SetAside } from './difference.js';
import { type Entry, type Leaf, placeKey, rowEntry } from './entries.js';
import type { Given } from './given.js';
import { addTo, groupBy } from './groups.js';
import {
  isAmountName,
  isBoxName,
  isDeadLetterName,
  isFailure,
  isIdName,
  isMessagesName,
  isPayloadName,
  isStatusName,
  madeOf,
  named,
  withoutSchema,
  withWord,
} from './names.js';
import { epochOf } from './scan.js';
import { subtract } from './seed.js';

const FILLERS =
  'x|last|next|first|max|num|n|no|nr|number|of|count|counter|at|on|time|timestamp|ts|date|after|until|ms|seconds|id|is|' +
  'publish(ing)?|send(ing)?|delivery|dispatch|process(ing)?|relay|outbox|inbox|kafka|consumer|producer|message|msg|' +
  'text|reason|code|details?|class|type|stack|trace|delay|left|remaining|made|completion|total|current|utc';
const isRetryName = madeOf(
  'attempts?|attempted|retry|retries|retried|tries|try|redeliver(y|ies|ed)|resubmission|backoff|' +
    '(re)?intentos|tentativas|popytki|' +
    'errors?|err|exception|fail(ed|ures?|s)?|duplicates?|dup|(delivery|receive|received|seen|send|publish)_count|times_seen',
  FILLERS,
);
const isLeaseName = madeOf(
  '(lock(ed)?|leased?|claim(ed)?|reserved|picked|processing)_(by|at|until|till|owner|holder|token|id|expires|expiry|expiration|deadline|started)|' +
    'heartbeat|last_seen|(in)?visible_(at|after|until)|available_at',
  FILLERS,
);
/** Only in a table of messages: elsewhere a worker or a batch may be business. */
const isHandlerName = named(
  /^((worker|instance|node|host|pod|thread|owner|batch|relay|processor)(_?(id|name))?|pid|(processed|handled|published|sent)_by|audit_log)$/,
);
const isVersionName = named(/^((lock|row|opt_lock|optimistic_lock)_)?version$|^opt_?lock$/);
const isCoordinateName = madeOf(
  'offset|partition',
  'kafka|source|src|record|message|msg|topic|last|next|id|no|number|original',
);
/** Only in a table with a row for each partition. */
const isPositionName = madeOf('position|checkpoint|cursor|next|last', 'committed|consumed|processed|read');
const isTraceName = withWord(
  'trace(parent|state|id)?|tracing(spancontext)?|span_?id|b3|baggage|datadog|otel|sw8|newrelic|dlt_(original|exception)',
);
const isElapsedName = named(
  /(^|_)(elapsed|latency|took)(_|$)|^((processing|execution|handling)_(time|duration)|duration)_(ms|millis|us|ns)$/,
);

const isMigrationsName = named(
  /(^|_)(migrations?|flyway|databasechangelog(lock)?|goose|alembic|pgmigrations|yoyo)(_|$)|^(schema_(version|history)|schemaversions|sequelize_?meta|typeorm_metadata|ar_internal_metadata|atlas_schema_revisions|efmigrations_history|aerich)$/,
);
const isFrameworkName = named(
  /^(shedlock|int_lock|qrtz_.*|(watermill|messages|kafka|consumer)_offsets?(_.*)?|offsets|hibernate_sequences?|wolverine_node.*)$/,
);

const isLocksOfService = madeOf(
  'locks?|leases?|leaders?|heartbeats?',
  'distributed|outbox|inbox|kafka|relay|publisher|consumer|scheduler|job|worker|instance|service|app|election',
);
const isLogName = named(/(^|_)(errors?|attempts?|retries|failures?|duplicates?|exceptions?)(_(logs?|history))?$/);
const isDeliveryLogName = madeOf(
  'errors?|attempts?|retry|retries|failed|failures?|duplicates?|exceptions?',
  'outbox|inbox|kafka|consumer|relay|publish|processing|messages?|events?|logs?|history',
);
const isRetryTopic = withWord('retry|retries');
const isDuplicate = withWord('duplicated?|dup|already_processed');

/** The stated rules for what a right service writes differently after a fault. */
export class Bookkeeping {
  /** The values that a field has in the clean runs. */
  private readonly values = new Map<string, Leaf[]>();
  /** Tables that an input changes, and topics that it writes to. */
  private readonly written = new Set<string>();
  private readonly holdsInput = new Set<string>();
  /** Columns that an input changes in a row that was there before it; `alone` if no other column changes but times. */
  private readonly updated = new Set<string>();
  private readonly updatedAlone = new Set<string>();
  private readonly failsCleanly = new Set<string>();
  private readonly hasLearnt: boolean;

  constructor(
    runs: readonly (readonly State[])[],
    clean: readonly Entry[],
    private readonly given: Given,
    private readonly background: readonly string[],
  ) {
    this.hasLearnt = runs.length > 0;
    for (const entry of clean) {
      const place = placeKey(entry.place);
      if (entry.table === null) this.written.add(place);
      if (tellsOfFailure(entry)) this.failsCleanly.add(place);
      for (const leaf of entry.leaves) addTo(this.values, `${place} ${leaf.field}`, leaf);
    }
    for (const run of runs) {
      for (const [index, state] of run.entries()) {
        const before = run[index - 1];
        if (before !== undefined) for (const table of state.tables) this.learnChanges(before, table);
      }
    }
  }

  /** Why a whole table is left out; null if it is compared. */
  ofTable(table: Table): SetAside['why'] | null {
    const name = withoutSchema(table.name);
    const place = `table ${table.name}`;
    if (isFrameworkName(name)) return 'bookkeeping';
    if (isMigrationsName(name) && !this.written.has(place)) return 'migrations';
    if (this.holdsInput.has(place)) return null;
    if (table.columns.some((column) => isAmountName(column.name) && !/count/i.test(column.name))) return null;
    if (this.written.has(place) && this.written.size === 1) return null;
    if (isLocksOfService(name)) return 'bookkeeping';
    return this.background.includes(table.name) && !isBoxName(name) ? 'background' : null;
  }

  /** Why a field is left out; null if it is compared. */
  ofField(entry: Entry, leaf: Leaf): SetAside['why'] | null {
    const { name, column } = leaf;
    const { table } = entry;
    const key = `${placeKey(entry.place)} ${leaf.field}`;
    const values = this.values.get(key) ?? [];
    if (column !== null && /^(xid8?|pg_lsn|pg_snapshot|txid_snapshot)$/.test(column.type)) return 'bookkeeping';
    if (leaf.field.split('.').some(isTraceName) && !isAmountName(name) && !isRetryName(name)) return 'bookkeeping';
    if (values.some(({ text }) => text !== null && !/^[01]?$/.test(text) && this.given.isInputAs(name, text)))
      return null;
    if (table !== null && holdsMessages(table) && values.length > 0) {
      if (values.every((value) => isCoordinatesText(value) && !this.given.has(value.text ?? ''))) return 'bookkeeping';
    }
    if (isElapsedName(name) && !this.updated.has(key)) return 'bookkeeping';
    if (
      isCoordinateName(name) &&
      !column?.sequence &&
      (table === null || holdsMessages(table) || hasCoordinates(table))
    ) {
      return 'bookkeeping';
    }
    if (table !== null && leaf.type === 'number' && isPositionName(name) && isByPartition(table)) return 'bookkeeping';
    if (table !== null && leaf.field === column?.name && isVersionName(name)) {
      const hasContent = table.columns.some((other) => other !== column && !other.isKey && !isTimeType(other.type));
      return hasContent && !column.isKey && !this.updatedAlone.has(key) ? 'bookkeeping' : null;
    }
    if (
      table !== null &&
      leaf.field === column?.name &&
      !column.isKey &&
      isBoxName(table.name) &&
      isHandlerName(name)
    ) {
      return 'bookkeeping';
    }
    if (!isRetryName(name) && !isLeaseName(name) && !/^headers\.retry_topic/.test(leaf.field)) return null;
    if (column?.isKey) return null;
    if (table === null ? leaf.field.startsWith('headers.') : isBoxName(table.name)) return 'retry-counter';
    const isWork =
      table === null ? entry.leaves.some((each) => each.field !== 'key' && isIdName(each.name)) : holdsWork(table);
    return isWork && !values.some((value) => this.isEffect(value)) && !this.updated.has(key) ? 'retry-counter' : null;
  }

  /** A clean run makes one attempt, and its errors and leases hold nothing of the input. */
  private isEffect({ name, text, type }: Leaf): boolean {
    if (text === null) return false;
    if (type !== 'number') return text.length > 1 && type === 'text' && this.given.isInput(text);
    return Number(text) > 1 && epochOf(text) === null && !/max|left|remaining|delay|backoff/i.test(name);
  }

  /** Whether the entry only notes a failed attempt or a duplicate. The work itself is compared elsewhere. */
  isNote(entry: Entry): boolean {
    const { kind, name } = entry.place;
    const place = placeKey(entry.place);
    if (!this.hasLearnt || kind === 'stub' || isDeadLetterName(name)) return false;
    if (kind === 'topic') return isRetryTopic(name) && !this.written.has(place);
    const table = withoutSchema(name);
    if (isDeliveryLogName(table) && (isBoxName(table) || !this.written.has(place))) return true;
    if (this.failsCleanly.has(place)) return false;
    if (isLogName(table) && (!this.written.has(place) || tellsOfFailure(entry))) return true;
    return (isMessagesName(table) || /log|audit/i.test(table)) && tellsOfDuplicate(entry);
  }

  private learnChanges(before: State, table: Table): void {
    const place = `table ${table.name}`;
    const { added, gone } = subtract(before.tables.find(({ name }) => name === table.name)?.rows ?? [], table.rows);
    if (added.length > 0 || gone.size > 0) this.written.add(place);
    const keys = table.columns.flatMap((column, index) => (column.isKey ? [index] : []));
    const keyOf = (row: readonly (string | null)[]) =>
      JSON.stringify((keys.length > 0 ? keys : [0]).map((index) => row[index]));
    const olds = groupBy(
      [...gone.keys()].map((text): (string | null)[] => JSON.parse(text)),
      keyOf,
    );
    for (const row of added) {
      const { leaves } = rowEntry(table, row);
      if (
        leaves.some(({ text, type }) => type === 'text' && text !== null && /\D/.test(text) && this.given.isInput(text))
      ) {
        this.holdsInput.add(place);
      }
      const old = olds.get(keyOf(row))?.[0];
      if (old === undefined) continue;
      const texts = new Map(rowEntry(table, old).leaves.map(({ path, text }) => [path, text]));
      const changed = leaves.filter(({ path, text }) => texts.get(path) !== text);
      // The lease of a row that each input takes and gives back is no effect of the input.
      for (const { field, name, type } of changed) {
        if (type === 'number' || !isLeaseName(name) || !isMessagesName(table.name))
          this.updated.add(`${place} ${field}`);
      }
      const [only, ...others] = changed.filter(({ column }) => !isTimeType(column?.type ?? ''));
      if (only !== undefined && others.length === 0) this.updatedAlone.add(`${place} ${only.field}`);
    }
  }
}

const isTimeType = (type: string): boolean => /^(time|date)/.test(type);

/** `orders-0-17` as the id of a message. */
const isCoordinatesText = ({ name, text }: Leaf): boolean =>
  isIdName(name) && /^[A-Za-z][\w.-]{0,248}[A-Za-z\d][-:/@_+]\d{1,3}[-:/@_+]\d{1,9}$/.test(text ?? '');

export const isOffsetLeaf = (leaf: Leaf): boolean =>
  leaf.column?.sequence === null &&
  ((isCoordinateName(leaf.name) && /offset/i.test(leaf.name)) || isCoordinatesText(leaf));

const hasCoordinates = ({ columns }: Table): boolean =>
  columns.filter(({ name }) => isCoordinateName(name) || /topic|kafka/i.test(name)).length > 1 ||
  columns.some(({ name }) => isCoordinateName(name) && /kafka/i.test(name));

const isByPartition = ({ columns }: Table): boolean =>
  columns.some(({ name, isKey }) => isKey && isCoordinateName(name) && /partition/i.test(name)) &&
  !columns.some(({ name, isKey }) => isKey && isPositionName(name));

export const holdsMessages = (table: Table): boolean =>
  isMessagesName(withoutSchema(table.name)) || table.columns.some(({ name }) => /payload/i.test(name));

const holdsWork = (table: Table): boolean =>
  holdsMessages(table) || table.columns.some(({ name }) => isStatusName(name) || isPayloadName(name));

export const isAttemptsLeaf = ({ name, type }: Leaf): boolean =>
  type === 'number' &&
  isRetryName(name) &&
  /attempt|tr(y|ies)|fail|error/i.test(name) &&
  !/max|left|remaining|delay|code|next|_?at$/i.test(name);

const isTrue = (text: string | null): boolean => text === 't' || text === 'true';

function tellsOfFailure(entry: Entry): boolean {
  return (
    tellsOfDuplicate(entry) ||
    entry.leaves.some(({ name, text, type }) => {
      if (text === null || text === '') return false;
      if (isStatusName(name)) return isFailure(text);
      if (/^(is_?)?(success(ful)?|succeeded|ok)$/i.test(name)) return !isTrue(text);
      return type === 'text' && /error|exception/i.test(name);
    })
  );
}

export function tellsOfDuplicate({ leaves }: Entry): boolean {
  return leaves.some(({ name, text, field, column }) => {
    if (text === null || field !== column?.name) return false;
    return isStatusName(name) || name === 'action' ? isDuplicate(text) : isDuplicate(name) && isTrue(text);
  });
}
