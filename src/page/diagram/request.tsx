import { scrollableProps } from './parts.tsx';
import { nameOf, type View } from './view.ts';
import './request.css';

/** Shows the current request and the record that it sends or fetches. */
export function Request({ view }: { view: View }) {
  const { moment, words } = view;
  if (!moment?.message) return null;
  const { to, request, record } = moment.message;
  return (
    <div class="place-request" {...scrollableProps(words.request.arrived)}>
      <span>{`${nameOf(view, moment.actor)} → ${nameOf(view, to)}: `}</span>
      <code>{request}</code>
      {record && (
        <p>
          {record.key !== null && (
            <>
              <span>{words.key}:</span> {record.key}{' '}
            </>
          )}
          <span>{words.value}:</span> {record.value ?? 'null'}
        </p>
      )}
    </div>
  );
}
