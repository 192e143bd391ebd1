// The user's positions in all contracts, and the buttons that open their dialogs.
import { useLayoutEffect, useState } from "preact/hooks";
import { futures } from "../account/futures.ts";
import { contractName, type PositionRisk, positionKey } from "../account/futures_rows.ts";
import { abs, marginRatio, returnOnEquity } from "../account/margin.ts";
import { findExits, reducingStops } from "../account/position_exits.ts";
import { tTrade } from "../account/trade_texts.ts";
import { formatFixed, ONE } from "../common/decimal.ts";
import { t } from "../common/i18n.ts";
import { market } from "../market/market.ts";
import { formatters } from "../ticket/formatters.ts";
import { CloseDialog } from "./close_dialog.tsx";
import { ExitsDialog } from "./exits_dialog.tsx";
import { MarginDialog } from "./margin_dialog.tsx";
import { Signed } from "./order_cells.tsx";
import { Table } from "./table.tsx";

type DialogComponent = typeof CloseDialog;

/** The engine sends a margin call at this margin ratio. */
const MARGIN_CALL_RATIO = (ONE * 4n) / 5n;
const ADL_RANKS = [0, 1, 2, 3, 4];

export function Positions({ positions }: { positions: PositionRisk[] }) {
  const [open, setOpen] = useState<{ key: string; Dialog: DialogComponent } | null>(null);
  const position = positions.find((item) => positionKey(item) === open?.key);
  const instrument = position && formatters(contractName(position.symbol)).instrument;
  // A dialog ends with its position, and must not come back with the next one.
  useLayoutEffect(() => {
    if (!position) {
      setOpen(null);
    }
  }, [position]);
  const columns = [
    tTrade("symbol"),
    tTrade("size"),
    t("entry"),
    t("mark"),
    tTrade("liqPrice"),
    tTrade("marginRatio"),
    t("margin"),
    tTrade("pnlAndRoe"),
    tTrade("adl"),
    tTrade("tpSl"),
    "",
  ];
  return (
    <>
      <Table columns={columns} empty={t("noPositions")} state={futures.state}>
        {positions.map((item) => (
          <PositionRow
            key={positionKey(item)}
            position={item}
            onOpen={(Dialog) => setOpen({ key: positionKey(item), Dialog })}
          />
        ))}
      </Table>
      {open && position && instrument && (
        <open.Dialog
          position={position}
          instrument={instrument}
          onClose={() => setOpen((now) => (now === open ? null : now))}
        />
      )}
    </>
  );
}

function PositionRow({
  position,
  onOpen,
}: {
  position: PositionRisk;
  onOpen: (dialog: DialogComponent) => void;
}) {
  const { symbol, margin, liquidation, adlRank } = position;
  const { name, price, amount } = formatters(contractName(symbol));
  const isLong = position.amount > 0n;
  const ratio = marginRatio(position, futures.positions, futures.wallet.cross);
  const [profit] = findExits(position, "takeProfit");
  const [loss] = findExits(position, "stopLoss");
  const otherStops = reducingStops(position).filter((order) => order !== profit && order !== loss).length;
  return (
    <tr class="position" data-symbol={symbol}>
      <td>
        <button type="button" onClick={() => market.select(contractName(symbol))}>
          {name}
        </button>
        <div class="soft">
          {tTrade(margin === null ? "cross" : "isolated")} {`${position.leverage}×`}
        </div>
      </td>
      <td class={isLong ? "buy" : "sell"}>
        <div>{t(isLong ? "long" : "short")}</div> {amount(abs(position.amount))}
      </td>
      <td>{price(position.entryPrice)}</td>
      <td>{price(position.mark)}</td>
      <td class="warn">{liquidation > 0n ? price(liquidation) : "–"}</td>
      <td class={ratio >= MARGIN_CALL_RATIO ? "sell" : ""} title={tTrade("marginRatioHelp")}>
        {formatFixed(ratio * 100n, 2)} %
      </td>
      <td>
        {margin === null ? (
          formatFixed(position.initial, 2)
        ) : (
          <button
            type="button"
            class="editable adjust-margin"
            title={tTrade("adjustMargin")}
            onClick={() => onOpen(MarginDialog)}
          >
            {formatFixed(margin, 2)}
          </button>
        )}
      </td>
      <td>
        <Signed value={position.unrealisedPnl} />
        <div>
          <Signed value={returnOnEquity(position) * 100n} unit="%" />
        </div>
      </td>
      <td>
        <span
          class="adl"
          role="img"
          aria-label={`${tTrade("adl")} ${adlRank + 1}/5`}
          title={tTrade("adlHelp")}
        >
          {ADL_RANKS.map((rank) => (
            <i key={rank} class={rank <= adlRank ? "lit" : ""} />
          ))}
        </span>
      </td>
      <td>
        <button
          type="button"
          class="editable set-exits"
          title={tTrade("tpSl")}
          onClick={() => onOpen(ExitsDialog)}
        >
          <span>
            {profit ? price(profit.trigger) : "–"} {profit || loss ? <br /> : "/"}{" "}
            {loss ? price(loss.trigger) : "–"}
          </span>
          {otherStops > 0 && (
            <span class="soft" title={`${tTrade("otherStops")} ${otherStops}`}>
              +{otherStops}
            </span>
          )}
        </button>
      </td>
      <td>
        <button type="button" class="small close-position" onClick={() => onOpen(CloseDialog)}>
          {t("closePosition")}
        </button>
      </td>
    </tr>
  );
}
