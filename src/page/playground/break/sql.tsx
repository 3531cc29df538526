import { useMemo, useState } from 'preact/hooks';
import type { QueryResult } from '../../../course/playground/query.ts';
import type { Playground } from '../use-playground.ts';
import { labels } from './labels.ts';
import { useRequest } from './use-request.ts';

export function Sql({ playground: { client, lang, spec, playback } }: { playground: Playground }) {
  const words = labels[lang];
  const [chosenDatabase, setChosenDatabase] = useState('');
  const [typedSql, setTypedSql] = useState<string>();
  const databases = playback.run.picture.cast.filter((member) => member.kind === 'database');
  const database = databases.find(({ name }) => name === chosenDatabase) ?? databases[0];
  const at = playback.screen.at[0] ?? 0;
  const queryTarget = useMemo(() => ({ spec, at, database: database?.name ?? '' }), [spec, at, database]);
  const { isBusy, isOutdated, isStopped, value, error, start, stop } = useRequest<QueryResult>(queryTarget);
  if (!database) return null;
  const sql = typedSql ?? firstQuery(database.tables[0]?.name);
  const execute = () => start((signal) => client.call('query', { ...queryTarget, sql }, { lang, signal }));
  return (
    <details data-part="sql">
      <summary>{words.sql}</summary>
      <div class="playground-stack">
        {databases.length > 1 && (
          <label class="break-choice">
            {words.database}
            <select
              class="playground-field"
              value={database.name}
              onChange={(event) => setChosenDatabase(event.currentTarget.value)}
            >
              {databases.map(({ name }) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </label>
        )}
        <textarea
          class="playground-field playground-code"
          aria-label={words.statement}
          rows={2}
          spellcheck={false}
          autocapitalize="off"
          value={sql}
          onInput={(event) => setTypedSql(event.currentTarget.value)}
          onKeyDown={({ key, ctrlKey, metaKey }) => key === 'Enter' && (ctrlKey || metaKey) && execute()}
        />
        <div class="break-choice">
          <button
            type="button"
            class="playground-button playground-primary"
            title={isBusy ? undefined : 'Ctrl+Enter'}
            // The second click of a double click must not stop the query.
            onClick={({ detail: clickCount }) => clickCount < 2 && (isBusy ? stop() : execute())}
          >
            {isBusy ? words.stop : words.ask}
          </button>
          <p class="playground-hint">{isBusy ? words.executing : words.sqlHint}</p>
        </div>
        <div role="status">
          {isStopped && <p class="playground-hint">{words.stopped}</p>}
          {error && (
            <p class="playground-notice" data-kind="error">
              {error}
            </p>
          )}
          {value && (
            <p class={isOutdated ? 'playground-notice' : 'playground-hint'} data-kind="warning">
              {isOutdated ? words.outdated : summarizeResult(value, words)}
            </p>
          )}
        </div>
        {value && value.columns.length > 0 && <Rows {...value} name={words.result} />}
      </div>
    </details>
  );
}

function firstQuery(table: string | undefined): string {
  if (table === undefined) return 'SELECT now()';
  const needsQuotes = !/^[a-z_][a-z\d_]*$/.test(table) || ['user', 'order', 'group'].includes(table);
  const identifier = needsQuotes ? `"${table.replaceAll('"', '""')}"` : table;
  return `SELECT * FROM ${identifier}`;
}

function summarizeResult({ tag, columns, rows, count }: QueryResult, words: typeof labels.en): string {
  if (columns.length === 0) return tag;
  return rows.length < count ? words.firstRows(rows.length, count) : words.rows(count);
}

function Rows({ columns, rows, name }: QueryResult & { name: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide result
    <section class="break-rows playground-code" aria-label={name} tabIndex={0} data-scrolls>
      <table>
        <thead>
          <tr>
            {columns.map((column) => (
              <th scope="col">{column}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr>
              {row.map((cell) => (
                <td>{cell ?? <i>NULL</i>}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
