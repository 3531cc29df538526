import { type ComponentChildren, createContext } from 'preact';
import { useContext, useLayoutEffect, useRef, useState } from 'preact/hooks';
import './popup.css';

interface Popup {
  /** The element that the user clicked. */
  readonly anchor: Element;
  readonly title: string;
  content(close: () => void): ComponentChildren;
}

const MARGIN = 12;
const Opener = createContext<(popup: Popup) => void>(() => {});

export const useOpenPopup = () => useContext(Opener);

/** Shows one popup at a time. A modal dialog takes the focus, closes on Esc and restores the focus. */
export function PopupHost({ closeLabel, children }: { closeLabel: string; children: ComponentChildren }) {
  const [popup, setPopup] = useState<Popup | null>(null);
  const ref = useRef<HTMLDialogElement>(null);
  const close = () => {
    ref.current?.close();
    setPopup(null);
  };
  useLayoutEffect(() => {
    const dialog = ref.current;
    if (!popup || !dialog) return undefined;
    dialog.showModal();
    const reposition = () => placeNear(dialog, popup.anchor);
    reposition();
    const listeners = new AbortController();
    const options = { signal: listeners.signal };
    addEventListener('resize', reposition, options);
    addEventListener('scroll', reposition, options);
    // A click outside the content lands on the backdrop, which belongs to the dialog itself.
    dialog.addEventListener('click', ({ target }) => target === dialog && close(), options);
    return () => listeners.abort();
  }, [popup]);
  return (
    <Opener.Provider value={setPopup}>
      {children}
      {popup && (
        <dialog class="popup" ref={ref} aria-labelledby="popup-title" aria-describedby="popup-body" onClose={close}>
          <div class="popup-head">
            <h2 id="popup-title">{popup.title}</h2>
            <button type="button" aria-label={closeLabel} onClick={close}>
              ✕
            </button>
          </div>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the body scrolls, and may have no button */}
          <div class="popup-body" id="popup-body" tabIndex={0}>
            {popup.content(close)}
          </div>
        </dialog>
      )}
    </Opener.Provider>
  );
}

/** Positions the dialog below the anchor, or above it if it fits better there. */
function placeNear({ style, offsetWidth, offsetHeight }: HTMLElement, anchor: Element): void {
  const { left, top, bottom } = anchor.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  const spaceAbove = top - 2 * MARGIN;
  const spaceBelow = clientHeight - bottom - 2 * MARGIN;
  const isBelow = offsetHeight <= spaceBelow || spaceBelow >= spaceAbove;
  style.left = `${Math.max(MARGIN, Math.min(left, clientWidth - offsetWidth - MARGIN))}px`;
  style.top = isBelow ? `${bottom + MARGIN / 2}px` : 'auto';
  style.bottom = isBelow ? 'auto' : `${clientHeight - top + MARGIN / 2}px`;
  style.maxHeight = `${isBelow ? spaceBelow : spaceAbove}px`;
}
