import { useEffect, useRef } from "preact/hooks";
import { type Topic, watch } from "../../common/changes.ts";

export interface Surface {
  context: CanvasRenderingContext2D;
  width: number;
  height: number;
  colour: (name: string) => string;
}

/** A canvas that is redrawn whenever `topic` changes. `title` describes it for screen readers. */
export function Plot({
  topic,
  title,
  draw,
}: {
  topic: Topic;
  title: string;
  draw: (surface: Surface) => void;
}) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const latest = useRef(draw);
  latest.current = draw;
  useEffect(() => {
    const repaint = () => canvas.current && paint(canvas.current, latest.current);
    const resized = new ResizeObserver(repaint);
    resized.observe(canvas.current as Element);
    const cleanups = [watch([topic, "settings"], repaint), () => resized.disconnect()];
    return () => cleanups.forEach((cleanup) => void cleanup());
  }, [topic]);
  return <canvas ref={canvas} role="img" aria-label={title} />;
}

function paint(canvas: HTMLCanvasElement, draw: (surface: Surface) => void): void {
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

/** Draws a line chart of up to `max` values, newest on the right. Missing values leave a gap. */
export function drawLine(surface: Surface, values: (number | null)[], max: number): void {
  const { context, width, height, colour } = surface;
  const top = Math.max(1e-9, ...values.map((value) => value ?? 0)) * 1.15;
  const step = width / (max - 1);
  const x = (index: number) => width - (values.length - 1 - index) * step;
  const y = (value: number) => height - 1 - (value / top) * (height - 2);
  for (let index = 0; index < values.length; index++) {
    const start = index;
    while (index < values.length && values[index] !== null) {
      index++;
    }
    if (index === start) {
      continue;
    }
    context.beginPath();
    for (let point = start; point < index; point++) {
      context.lineTo(x(point), y(values[point] as number));
    }
    context.strokeStyle = colour("buy");
    context.lineWidth = 1.4;
    context.stroke();
    context.lineTo(x(index - 1), height);
    context.lineTo(x(start), height);
    context.fillStyle = colour("buy-bar");
    context.fill();
  }
}
