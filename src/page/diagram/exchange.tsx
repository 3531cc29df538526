import { clientId } from '../../simulator/picture/nodes.ts';
import { messageLegs, replyLabel, requestLabel } from './legs.ts';
import { shortenIds } from './short-id.ts';
import { nameOf, type View } from './view.ts';

const signs = { lost: '✕', hanging: '…', none: '' };

/** Shows what the client knows against what the server did, when the two differ. */
export function Exchange({ view }: { view: View }) {
  const { moment, words, lang } = view;
  if (!moment?.message?.differs) return null;
  const { actor, message } = moment;
  const { request, reply } = messageLegs(message);
  const group = { role: 'group', 'aria-label': words.differs } as const;
  return (
    <div class="place-exchange" {...group}>
      <p>
        <small>{words.knows(nameOf(view, actor) ?? '')}</small>
        <b>{shortenIds(message.clientKnows[lang])}</b>
      </p>
      <div>
        <span
          data-leg={request}
        >{`${requestLabel(message, words)} ${request === 'arrived' ? '→' : signs[request]}`}</span>
        <b aria-hidden="true">≠</b>
        <span data-leg={reply}>{`${reply === 'arrived' ? '←' : signs[reply]} ${replyLabel(message, words)}`}</span>
      </div>
      <p data-server={message.server}>
        <small>{words[message.to === clientId ? 'knows' : 'onServer'](nameOf(view, message.to) ?? '')}</small>
        <b>{shortenIds(message.serverHas[lang])}</b>
      </p>
    </div>
  );
}
