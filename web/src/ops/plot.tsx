import { useEffect, useRef } from "preact/hooks";
import { type Topic, watch } from "../common/changes.ts";

export interface Pen {
  context: CanvasRenderingContext2D;
  width: number;
  height: number;
  colour: (name: string) => string;
}

/** A canvas that is drawn again after each change of `topic`. `title` says to people without sight what it shows. */
export function Plot({ topic, title, draw }: { topic: Topic; title: string; draw: (pen: Pen) => void }) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const latest = useRef(draw);
  latest.current = draw;
  useEffect(() => {
    const again = () => canvas.current && paint(canvas.current, latest.current);
    const resized = new ResizeObserver(again);
    resized.observe(canvas.current as Element);
    const ends = [watch([topic, "settings"], again), () => resized.disconnect()];
    return () => ends.forEach((end) => void end());
  }, [topic]);
  return <canvas ref={canvas} role="img" aria-label={title} />;
}

function paint(canvas: HTMLCanvasElement, draw: (pen: Pen) => void): void {
  const { clientWidth: width, clientHeight: height } = canvas;
  const context = canvas.getContext("2d");
  if (!context || width === 0 || height === 0) {
    return;
  }
  canvas.width = width * devicePixelRatio;
  canvas.height = height * devicePixelRatio;
  context.scale(devicePixelRatio, devicePixelRatio);
  const style = getComputedStyle(canvas);
  draw({ context, width, height, colour: (name) => style.getPropertyValue(`--${name}`).trim() });
}

/** A line over `most` values, the newest at the right. Missing ones leave a gap. */
export function drawLine(pen: Pen, values: (number | null)[], most: number): void {
  const { context, width, height, colour } = pen;
  const top = Math.max(1e-9, ...values.map((value) => value ?? 0)) * 1.15;
  const step = width / (most - 1);
  const x = (at: number) => width - (values.length - 1 - at) * step;
  const y = (value: number) => height - 1 - (value / top) * (height - 2);
  for (let at = 0; at < values.length; at++) {
    const begin = at;
    while (at < values.length && values[at] !== null) {
      at++;
    }
    if (at === begin) {
      continue;
    }
    context.beginPath();
    for (let one = begin; one < at; one++) {
      context.lineTo(x(one), y(values[one] as number));
    }
    context.strokeStyle = colour("buy");
    context.lineWidth = 1.4;
    context.stroke();
    context.lineTo(x(at - 1), height);
    context.lineTo(x(begin), height);
    context.fillStyle = colour("buy-bar");
    context.fill();
  }
}
