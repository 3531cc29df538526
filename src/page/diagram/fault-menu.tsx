import { createContext } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type { FaultKind } from '../../common/model/fault.ts';
import { useOpenPopup } from '../popup/popup.tsx';
import { shortenIds } from './short-id.ts';
import type { View } from './view.ts';
import type { Action, ProgramLine } from './work-units.ts';

export interface FaultInjector {
  /** Called when a menu opens. */
  prepare?(): void;
  /** The faults that can hit the request of a 1-based moment, or a text that says why they are not known yet. */
  faultsAt(moment: number): string | readonly { readonly kind: FaultKind; readonly label: string; inject(): void }[];
}

/** A page that can run the simulator provides this around the player, which makes the lines clickable. */
export const FaultInjection = createContext<FaultInjector | null>(null);

/** Returns a line's click handler, if a fault can hit one of its executions. */
export function useFaultMenu(view: View, line: ProgramLine, executions: readonly Action[]) {
  const injector = useContext(FaultInjection);
  const openPopup = useOpenPopup();
  const targets = executions.filter(({ at }) => injector?.faultsAt(at).length);
  const nearest =
    targets.find(({ message, at }) => message?.id === line.action?.message?.id || at > view.scene.at) ?? targets.at(-1);
  if (!nearest) return undefined;
  return ({ currentTarget }: { currentTarget: Element }) => {
    injector?.prepare?.();
    openPopup({
      anchor: currentTarget,
      title: view.words.injectFault(line.number),
      content: (close) => <FaultMenu view={view} targets={targets} nearest={nearest} close={close} />,
    });
  };
}

function FaultMenu(props: { view: View; targets: readonly Action[]; nearest: Action; close(): void }) {
  const { view, targets, nearest, close } = props;
  const [chosen, setChosen] = useState(nearest);
  const faults = useContext(FaultInjection)?.faultsAt(chosen.at) ?? [];
  return (
    <div class="fault-menu">
      <div>
        {targets.map((target) => (
          <button
            type="button"
            class="place-event"
            data-color={view.events.colorOf(target.event)}
            aria-pressed={target === chosen}
            onClick={() => setChosen(target)}
          >
            {target.event && `${shortenIds(target.event)}, `}
            {view.words.step(target.step)}
          </button>
        ))}
      </div>
      {typeof faults === 'string' || faults.length === 0 ? (
        <p role="status">{typeof faults === 'string' ? faults : view.words.noFaults}</p>
      ) : (
        faults.map(({ kind, label, inject }) => (
          <button
            type="button"
            class="playground-button"
            data-fault={kind}
            onClick={() => {
              close();
              inject();
            }}
          >
            {label}
          </button>
        ))
      )}
    </div>
  );
}
