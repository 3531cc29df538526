// Replication slots and replicas are simulated outside PostgreSQL, so its views and functions know nothing of them.

import type { Span } from '../../../common/model/diagnostic.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { listCommands } from '../../../servers/postgres/sql/commands.ts';
import { isName } from '../../../servers/postgres/sql/names.ts';
import { createWordFilter } from '../../../servers/postgres/sql/phrases.ts';
import { programOf } from '../../programs/registry.ts';
import { resolveVariant } from '../../programs/resolve-variant.ts';
import type { Scenario } from '../scenario.ts';
import type { ProcessSpec } from '../setup.ts';

/** Such as `pg_replication_slots`, `pg_drop_replication_slot` and `pg_logical_slot_peek_changes`. */
const slotObject = /^pg_\w*_slot/;
/** These list the connections of both slots and replicas. */
const connectionView = /^pg_stat_(?:replication|wal_receiver)$/;

const mayNameCatalog = createWordFilter('pg_*');

const texts = {
  slot: (name: string, process: string) => ({
    en: `the replication slot of ${process} is simulated outside PostgreSQL, so ${name} does not see it; check the relay's progress in its topic, and use "recreate-slot" to replace the slot`,
    ru: `слот репликации ${process} симулируется вне PostgreSQL, поэтому ${name} его не видит; проверяйте прогресс relay по его топику, а чтобы пересоздать слот, используйте "recreate-slot"`,
  }),
  replica: (name: string, replica: string) => ({
    en: `the replica ${replica} is simulated outside PostgreSQL, so ${name} does not see it; compare pg_last_wal_replay_lsn() on the replica with pg_current_wal_lsn() on its primary`,
    ru: `реплика ${replica} симулируется вне PostgreSQL, поэтому ${name} её не видит; сравните pg_last_wal_replay_lsn() на реплике с pg_current_wal_lsn() на primary`,
  }),
};

/** Finds the first view or function in `sql` that would show a slot or a replica of the scenario on a real server. */
export function findReplicationView(sql: string, scenario: Scenario): (Span & { readonly why: LocalText }) | null {
  if (!mayNameCatalog(sql)) return null;
  for (const { tokens, toEdit } of listCommands(sql)) {
    for (const token of tokens) {
      const why = isName(token) && explainName(token.value, scenario);
      if (!why) continue;
      const { start, end } = toEdit(token, '');
      return { start, end, why };
    }
  }
  return null;
}

function explainName(name: string, { processes, databases }: Scenario): LocalText | null {
  if (!slotObject.test(name) && !connectionView.test(name)) return null;
  const replica = databases.find((database) => database.replica);
  if (replica && connectionView.test(name)) return texts.replica(name, replica.name);
  const reader = processes.find(readsSlot);
  return reader ? texts.slot(name, reader.name) : null;
}

function readsSlot(spec: ProcessSpec): boolean {
  return resolveVariant(programOf(spec), spec.variant, spec.programOptions).programOptions.strategy === 'cdc';
}
