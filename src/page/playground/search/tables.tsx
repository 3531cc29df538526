import type { ExplorationView } from '../../../explore/report/view.ts';

export function Checklist({ checklist }: Pick<ExplorationView, 'checklist'>) {
  if (checklist.length === 0) return null;
  return (
    <table class="search-table search-checklist">
      <tbody>
        {checklist.map(({ name, status, mark, text }) => (
          <tr key={name} data-status={status}>
            <th scope="row">
              <span aria-hidden="true">{mark}</span>
              {name}
            </th>
            <td>{text}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

export function FaultTable({ matrix: { title, heading, rows, notes } }: Pick<ExplorationView, 'matrix'>) {
  if (rows.length === 0) return notes.length > 0 ? <Notes texts={notes} /> : null;
  return (
    <>
      <h3 class="playground-heading">{title}</h3>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table */}
      <section class="search-scroll" aria-label={title} tabIndex={0}>
        <table class="search-table search-faults">
          <Head cells={heading} />
          <tbody>
            {rows.map(({ cells: [name, ...cells], isViolated, isUntested, verdicts }, row) => (
              <tr key={row}>
                {isViolated === null ? (
                  <td colSpan={heading.length} class="search-program">
                    {name}
                  </td>
                ) : (
                  <th scope="row">{name}</th>
                )}
                {verdicts.map((verdict, column) => (
                  <td key={column} data-verdict={isUntested ? 'unknown' : verdict}>
                    {cells[column]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </section>
      {notes.length > 0 && <Notes texts={notes} />}
    </>
  );
}

export function Statistics({ statistics: { title, coverage, heading, rows } }: Pick<ExplorationView, 'statistics'>) {
  return (
    <>
      <h3 class="playground-heading">{title}</h3>
      <Notes texts={coverage} />
      {rows.length > 0 && (
        <table class="search-table search-ends">
          <Head cells={heading} />
          <tbody>
            {rows.map(([count, violated]) => (
              <tr key={violated}>
                <td>{count}</td>
                <td>{violated}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </>
  );
}

function Head({ cells }: { readonly cells: readonly string[] }) {
  return (
    <thead>
      <tr>
        {cells.map((cell) => (
          <th key={cell} scope="col">
            {cell}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function Notes({ texts }: { readonly texts: readonly string[] }) {
  return (
    <div class="playground-hint search-notes">
      {texts.map((text) => (
        <p key={text}>{text}</p>
      ))}
    </div>
  );
}
