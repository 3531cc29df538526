import { limits } from '../../../common/base/limits.ts';
import { faultText } from '../../../common/model/fault-text.ts';
import { builtInOperations } from '../../../common/model/operations.ts';
import type { LogRecord } from '../../../common/model/record.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { serverOf } from '../../picture/nodes.ts';
import type { Message } from '../../picture/picture.ts';
import type { OperationDone } from '../../trace/event.ts';
import { fetchedRecords, isFromBatch } from '../../trace/fetched-records.ts';
import { isOneWay } from '../../trace/step-facts.ts';
import { describeWait } from '../narration/inline-code.ts';
import { operationName } from '../narration/reply.ts';
import {
  describeClientView,
  describeServerView,
  type OperationFacts,
  serverView,
  viewsDiffer,
} from '../narration/sides.ts';
import { sqlText } from '../narration/sql.ts';
import { shownValue } from './changes.ts';
import { formats, localText } from './local-text.ts';
import { inferLockedRows } from './locks.ts';

/** The request and the reply that a picture draws between two lanes. */
export function buildMessage(facts: OperationFacts, database: string): Message {
  const { operation } = facts;
  const record = findRecord(facts);
  const locks = facts.transaction === 'open' && inferLockedRows(facts, database);
  const { id, arrived, attempt, name, sql, fault, client, blockedBy, result } = operation;
  const request = sql
    ? sqlText(sql)
    : operationName(operation) + (result?.kind === 'offset' ? ` ${result.offset}` : '');
  const message: Message = {
    id,
    late: arrived,
    operation: name,
    to: serverOf(name, database),
    request: formats.en.truncate(request),
    fault: fault && attempt !== 'retry' ? faultText(fault) : null,
    // The picture shows each attempt of the client library, while the application waits for the last one.
    client: attempt === 'lost' ? 'no-reply' : client,
    server: serverView(facts),
    clientKnows: localText((format) => describeClientView(facts, format)),
    serverHas: localText((format) => describeServerView(facts, format)),
    differs: isOneWay(operation) || viewsDiffer(operation),
    ...(blockedBy && { blockedBy }),
    ...(isOneWay(operation) && { oneWay: true }),
    ...(attempt === 'retry' && { isRetry: true }),
    ...(isFromBatch(operation) && { isLocal: true }),
    ...(record && { record: { key: record.key, value: shownValue(record.value) } }),
    ...(locks && { locks }),
    ...describeItems(operation),
  };
  if (name === 'wait') return asWait(message, operation);
  return name === 'respond' ? asResponse(message, operation) : message;
}

const maxSeenRows = 4;

function describeItems({ client, writes, reads, result }: OperationDone): Pick<Message, 'wrote' | 'saw'> {
  if (client !== 'ok') return {};
  const wrote = writes && { item: writes.item, value: shownValue(writes.value ?? null) };
  const rows = result?.kind === 'sql' ? result.rows : [];
  const saw = reads && {
    item: reads.item,
    found: reads.found,
    rows: rows.slice(0, maxSeenRows).map((row) => row.map(shownValue)),
    count: rows.length,
  };
  return { ...(wrote && { wrote }), ...(saw && { saw }) };
}

/** A wait gets no reply, and the server does nothing for it. */
function asWait(message: Message, operation: OperationDone): Message {
  return {
    ...message,
    request: 'wait for notification',
    clientKnows: localText((format) => describeWait(operation, format)),
    serverHas: builtInOperations.wait.done,
    differs: false,
    ...(operation.client === 'ok' && { oneWay: true }),
  };
}

/** A response is a single arrow, so in a picture a lost response is a message that did not arrive. */
function asResponse(message: Message, { client, subject }: OperationDone): Message {
  const isReceived = client === 'ok';
  const serverHas = localText((format) => {
    const { moments } = format.wording;
    return isReceived ? moments.client.got(format.truncate(subject ?? '')) : moments.response.clientWithoutResponse;
  });
  if (client === 'crashed') return { ...message, serverHas };
  return {
    ...message,
    client: 'ok',
    server: isReceived ? 'done' : 'nothing',
    clientKnows: localText(({ wording }) => wording.moments.response.senderState),
    serverHas,
    differs: !isReceived,
    oneWay: true,
  };
}

function findRecord({ operation, appended, world }: OperationFacts): LogRecord | undefined {
  if (operation.name === 'produce') return appended?.record;
  const [first, second] = fetchedRecords(operation);
  return first && !second ? world.stored(first)?.record : undefined;
}

/** The rows that an actor's statement returned. */
export function returnedRows({ result, subject, client }: OperationDone): LocalText[] {
  if (subject === null || client !== 'ok' || result?.kind !== 'sql') return [];
  const rows = result.rows
    .slice(0, limits.report.records)
    .map((row) =>
      localText((format) =>
        format.truncate(
          row.map((value, index) => `${result.columns[index]} = ${format.inlineValue(value)}`).join(', '),
        ),
      ),
    );
  const omitted = result.rows.length - rows.length;
  return omitted > 0 ? [...rows, localText(({ wording }) => wording.furtherItems(omitted))] : rows;
}
