#include "market_data/streams/auction_stream.h"

#include <string>

#include "lockstep_sbe/AuctionState.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"

namespace lockstep {

void AuctionStream::OnAuction(const AuctionTick& auction) {
  const SymbolText& text = market_.text();
  std::string& out = Begin();
  out += R"({"e":"auction","E":)";
  AppendMs(out, auction.timestamp_ns);
  out += R"(,"s":)";
  text.AppendName(out);
  out += R"(,"x":")";
  out += sbe::AuctionState::c_str(auction.state);
  out += R"(","p":)";
  text.AppendPrice(out, auction.price_ticks);
  out += R"(,"q":)";
  text.AppendQuantity(out, auction.quantity_lots);
  out += R"(,"d":)";
  AppendWideDecimal(out, auction.surplus_lots, text.quantity_scale());
  out += R"(,"T":)";
  AppendMs(out, auction.earliest_end_ns);
  out += '}';
  Send();
}

}  // namespace lockstep
