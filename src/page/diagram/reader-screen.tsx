import type { Moment } from '../../simulator/picture/picture.ts';
import type { Participant } from './layout.ts';
import { shortenIds } from './short-id.ts';
import { nameOf, type View } from './view.ts';
import './reader-screen.css';

const maxPages = 2;

/** What a client was told that it wrote, and the results of its latest reads. */
export function ReaderScreen({ view, member, isLater }: { view: View; member: Participant; isLater: boolean }) {
  const { picture, scene, words } = view;
  const isOwn = ({ actor }: Moment) => actor === member.id;
  const played = picture.moments.slice(0, scene.at).filter(isOwn);
  const wrote = played.findLast(({ message }) => message?.wrote)?.message?.wrote;
  const reads = played.filter(({ message }) => message?.saw).slice(-maxPages);
  const lineCounts = picture.moments
    .filter(isOwn)
    .flatMap(({ message: { saw } = {} }) =>
      saw ? Math.max(1, saw.rows.length) + Number(saw.count > saw.rows.length) + Number(!saw.found) : [],
    );
  const title = words.screenOf(member.name);
  const group = { role: 'group', 'aria-label': title } as const;
  return (
    <div class="place-card reader" {...group} data-name={title} data-later={isLater}>
      <div class="place-name">{title}</div>
      <div class="place-note reader-saved">
        {wrote && words.saved(shortenIds(wrote.value === null ? wrote.item : `${wrote.item} (${wrote.value})`))}
      </div>
      <div class="reader-pages" style={{ '--lines': String(Math.max(...lineCounts)) }}>
        {reads.map((read) => (
          <Page view={view} read={read} isLatest={read === reads.at(-1)} />
        ))}
        {reads.length === 0 && <p class="place-role">{words.nothingRead}</p>}
      </div>
    </div>
  );
}

function Page({ view, read, isLatest }: { view: View; read: Moment; isLatest: boolean }) {
  const { words } = view;
  const { saw, to } = read.message ?? {};
  if (!saw) return null;
  const source = nameOf(view, to);
  const isViolation = Boolean(read.breaches);
  return (
    <div class="reader-page" data-latest={isLatest} data-new={read === view.moment} data-violation={isViolation}>
      <p title={source}>
        {isViolation && (
          <b role="img" aria-label={words.signs['✗']}>
            ✗{' '}
          </b>
        )}
        <b>{words.readTimes[isLatest ? 'latest' : 'earlier']}</b> · {source}
      </p>
      {saw.rows.map((row) => {
        const text = row.map((value) => value ?? 'NULL').join(' · ');
        return (
          <p class="reader-row" title={text}>
            {shortenIds(text)}
          </p>
        );
      })}
      {saw.count === 0 && <p>{words.emptyResult}</p>}
      {saw.count > saw.rows.length && <p>{words.hidden(saw.count - saw.rows.length)}</p>}
      {!saw.found && <p class="reader-missing">{words.missing(shortenIds(saw.item))}</p>}
    </div>
  );
}
