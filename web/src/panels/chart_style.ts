// Colours and number formats that the charts share.

/** The moving averages, in candles. Each has a colour in chart.css. */
export const AVERAGE_PERIODS = [7, 25, 99];

export function priceFormat(decimals: number): (price: number) => string {
  const format = new Intl.NumberFormat("en", {
    minimumFractionDigits: decimals,
    maximumFractionDigits: decimals,
  });
  return (price) => format.format(price);
}

export function readColours(element: HTMLElement) {
  const style = getComputedStyle(element);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim();
  return {
    buy: colour("buy"),
    sell: colour("sell"),
    buyBar: colour("buy-bar"),
    sellBar: colour("sell-bar"),
    buyVolume: colour("buy-volume"),
    sellVolume: colour("sell-volume"),
    panel: colour("panel"),
    soft: colour("soft"),
    line: colour("line"),
    own: colour("mine"),
    averages: AVERAGE_PERIODS.map((period) => colour(`ma-${period}`)),
    onFill: colour("on-fill"),
  };
}
