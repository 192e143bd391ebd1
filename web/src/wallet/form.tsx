import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { type TextKey, tw } from "./texts.ts";

/** Returns the submitted value of a named input. */
export type Fields = (name: string) => string;

/** A form with its submit button. It ignores further submits until `onSubmit` has finished. */
export function Form({
  action,
  isReady = true,
  onSubmit,
  children,
}: {
  action: TextKey;
  isReady?: boolean;
  onSubmit: (field: Fields) => Promise<void> | void;
  children: ComponentChildren;
}) {
  const [isBusy, setBusy] = useState(false);
  const isRunning = useRef(false); // a second click can arrive before the button is redrawn
  const run = async (data: FormData) => {
    isRunning.current = true;
    setBusy(true);
    try {
      await onSubmit((name) => String(data.get(name) ?? ""));
    } finally {
      isRunning.current = false;
      setBusy(false);
    }
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isReady && !isRunning.current) {
          void run(new FormData(event.currentTarget));
        }
      }}
    >
      {children}
      <button type="submit" class="primary" disabled={isBusy || !isReady}>
        {tw(isBusy ? "working" : action)}
      </button>
    </form>
  );
}
