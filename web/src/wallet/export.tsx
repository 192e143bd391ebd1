// The ways in which text leaves the page: the clipboard, a QR code and a file.
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import encodeQR from "qr";
import { tw } from "./texts.ts";

const COPIED_MS = 2_000;
const MIN_QR_PIXELS = 160;

export function Copyable({ id, text }: { id: string; text: string }) {
  const shown = useRef<HTMLElement>(null);
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    const timer = window.setTimeout(() => setCopied(false), COPIED_MS);
    return () => window.clearTimeout(timer);
  }, [isCopied]);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      // Browsers offer the Clipboard API only on HTTPS and localhost.
      getSelection()?.selectAllChildren(shown.current as HTMLElement);
      setCopied(document.execCommand("copy"));
    }
  };
  return (
    <div class="copyable">
      <code id={id} ref={shown} translate={false}>
        {text}
      </code>
      <button type="button" class="action" aria-live="polite" onClick={copy}>
        {tw(isCopied ? "copied" : "copy")}
      </button>
    </div>
  );
}

/** Black on white in both themes, because some scanners cannot read an inverted code. */
export function QrCode({ text }: { text: string }) {
  const rows = useMemo(() => encodeQR(text, "raw", { border: 4 }), [text]);
  const size = rows.length * Math.ceil(MIN_QR_PIXELS / rows.length); // whole pixels for each square
  const squares = rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : "")));
  return (
    <svg
      class="qr"
      width={size}
      height={size}
      role="img"
      aria-label={tw("qrCode")}
      viewBox={`0 0 ${rows.length} ${rows.length}`}
    >
      <path d={squares.join("")} />
    </svg>
  );
}

export function saveFile(name: string, type: string, parts: string[]): void {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(parts, { type }));
  link.download = name;
  link.click();
  window.setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}
