#include "testing/simulation/fix_trader.h"

#include <iterator>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/standard/order_values.h"

namespace lockstep::simulation {
namespace {

namespace tag = fix::tag;
namespace values = fix::standard;
using fix::MsgType;

// The id of the request that the message completes; empty if the message is unsolicited.
std::string_view CompletedRequest(const fix::Message& message) {
  if (message.Flag(tag::kLastRptRequested)) {
    return message.Text(tag::kMassStatusReqId);
  }
  // The cluster cannot tell the state of an order whose symbol has left.
  if (message.type() == MsgType::kBusinessMessageReject) {
    return message.Text(tag::kBusinessRejectRefId);
  }
  const char type = message.Char(tag::kExecType);
  const bool is_response = message.type() != MsgType::kExecutionReport ||
                           message.Has(tag::kOrigClOrdId) || type == values::state::kNew ||
                           type == values::state::kRejected;
  return is_response ? message.Text(tag::kClOrdId) : std::string_view();
}

}  // namespace

void FixTotals::Add(const FixTotals& other) {
  logons += other.logons;
  requests += other.requests;
  stale_requests += other.stale_requests;
  messages += other.messages;
  resent_fills += other.resent_fills;
  forced_fills += other.forced_fills;
}

FixTrader::FixTrader(FixSetup setup, std::span<const char* const> symbols, FixBook& book,
                     Timeline& timeline, Network& network, Verdict& verdict)
    : symbols_(symbols),
      book_(book),
      timeline_(timeline),
      initiator_(
          std::move(setup), [this](const fix::Message& message) { OnMessage(message); }, timeline,
          network, verdict) {
  RunOnce();
}

std::string FixTrader::Missing() const {
  const std::string& name = initiator_.setup().name;
  if (initiator_.logons() == 0 || responses_ < has_response_.size()) {
    return "a response to FIX client " + name;
  }
  return totals_.messages < book_.DueTo(name).size() ? "a report to FIX client " + name : "";
}

FixTotals FixTrader::Totals() const {
  FixTotals totals = totals_;
  totals.logons = initiator_.logons();
  return totals;
}

// ---- requests ----

void FixTrader::RunOnce() {
  if (is_finishing_) {
    return;
  }
  const FixSetup& setup = initiator_.setup();
  // Half of the requests follow closely, so that several are in flight.
  const std::int64_t max_pause_ns = timeline_.OneIn(2) ? kNsPerMs / 10 : setup.pace.max_pause_ns;
  timeline_.After(timeline_.Between(0, max_pause_ns), [this] { RunOnce(); });
  if (initiator_.logons() != 0 && !setup.is_drop_copy) {
    const std::string id = setup.name + "." + std::to_string(++totals_.requests);
    has_response_[id] = false;
    WriteRequest(id);
    initiator_.Send(writer_);
  }
  if (timeline_.OneIn(200)) {
    initiator_.Disconnect(timeline_.Between(0, 10 * max_pause_ns));
  }
}

void FixTrader::WriteRequest(const std::string& id) {
  if (timeline_.OneIn(50)) {
    writer_.Begin(MsgType::kOrderMassStatusRequest).Text(tag::kMassStatusReqId, id);
    writer_.Char(tag::kMassStatusReqType, values::scope::kAllSymbols);
    return;
  }
  Order order = {symbols_[timeline_.Below(symbols_.size())],
                 timeline_.OneIn(2) ? values::side::kBuy : values::side::kSell};
  if (timeline_.OneIn(20)) {
    writer_.Begin(MsgType::kOrderMassCancelRequest);
    writer_.Char(tag::kMassCancelRequestType, values::scope::kOneSymbol);
  } else if (!open_.empty() && timeline_.OneIn(3)) {
    const auto chosen =
        std::next(open_.begin(), static_cast<std::ptrdiff_t>(timeline_.Below(open_.size())));
    order = chosen->second;
    if (timeline_.OneIn(2)) {
      writer_.Begin(MsgType::kOrderCancelRequest);
    } else {
      writer_.Begin(MsgType::kOrderCancelReplaceRequest);
      WriteLimit();
    }
    writer_.Text(tag::kOrigClOrdId, chosen->first);
  } else {
    writer_.Begin(MsgType::kNewOrderSingle);
    WriteLimit();
  }
  writer_.Text(tag::kClOrdId, id).Text(tag::kSymbol, order.symbol).Char(tag::kSide, order.side);
  writer_.Time(tag::kTransactTime, MachineClock::kBeginNs + timeline_.now_ns());
}

// The gateway refuses the occasional quantity with too many decimals.
void FixTrader::WriteLimit() {
  const int quantity_scale = timeline_.OneIn(20) ? 6 : 5;
  writer_.Char(tag::kOrdType, values::ord_type::kLimit);
  writer_.Decimal(tag::kPrice, timeline_.Between(9'900, 10'100), 2);
  writer_.Decimal(tag::kOrderQty, timeline_.Between(1, 1'000), quantity_scale);
}

// ---- reports ----

void FixTrader::OnMessage(const fix::Message& message) {
  CheckAgainstLog(message);
  RecordResponse(std::string(CompletedRequest(message)));
  totals_.stale_requests += message.Text(tag::kText).starts_with("STALE_ORDER") ? 1U : 0U;
  if (message.Char(tag::kExecType) == values::state::kTrade) {
    totals_.resent_fills += message.Flag(tag::kPossDupFlag) ? 1U : 0U;
    totals_.forced_fills += message.Text(tag::kOrderId) == values::kNoId ? 1U : 0U;
  }
  const std::string id(message.Text(tag::kClOrdId));
  if (message.type() == MsgType::kExecutionReport && has_response_.contains(id)) {
    open_.erase(std::string(message.Text(tag::kOrigClOrdId)));
    if (message.Text(tag::kLeavesQty) == "0") {
      open_.erase(id);
    } else {
      open_[id] = {std::string(message.Text(tag::kSymbol)), message.Char(tag::kSide)};
    }
  }
}

void FixTrader::CheckAgainstLog(const fix::Message& message) {
  const bool is_execution = message.type() == MsgType::kExecutionReport &&
                            message.Text(tag::kOrderId) != values::kNoId &&
                            message.Char(tag::kExecType) != values::state::kOrderStatus;
  const std::string seen(is_execution ? message.Text(tag::kExecId) : FixBook::kOwnMessage);
  const std::vector<std::string>& due = book_.DueTo(initiator_.setup().name);
  const std::string expected = totals_.messages < due.size() ? due[totals_.messages] : "nothing";
  if (seen != expected) {
    initiator_.Fail("sees " + seen + " where the log has " + expected);
  }
  ++totals_.messages;
}

void FixTrader::RecordResponse(const std::string& id) {
  if (const auto request = has_response_.find(id); request != has_response_.end()) {
    ++responses_;
    if (std::exchange(request->second, true)) {
      initiator_.Fail("has a second response to request " + id);
    }
  }
}

}  // namespace lockstep::simulation
