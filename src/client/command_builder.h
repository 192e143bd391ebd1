// Encodes commands, each with its own request id.
//
// Shape: one buffer; the span that a method returns is valid until the next call. A request id is
// the builder's random 64-bit number plus a counter, so two builders never use the same id. After
// UseSequencedIds, the exchange needs less memory to remember the ids.
// Units: prices in ticks, quantities in lots, amounts in the asset's smallest unit. The exchange
// validates the values; the builder does not.
// Threads: one at a time.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "base/strong_id.h"
#include "client/sequenced_ids.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/Subscribe.h"
#include "lockstep_sbe/TimeInForce.h"
#include "protocol/query_kind.h"

namespace lockstep {

struct NewOrderFields {
  std::uint32_t symbol = 0;
  sbe::Side::Value side = sbe::Side::NONE;
  sbe::OrderType::Value order_type = sbe::OrderType::LIMIT;
  sbe::TimeInForce::Value time_in_force = sbe::TimeInForce::GTC;
  std::int64_t price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t quote_quantity = 0;
  sbe::SelfTradePrevention::Value self_trade_prevention = sbe::SelfTradePrevention::NONE;
  std::string_view client_order_id = {};
  std::int64_t stop_price_ticks = 0;  // for conditional orders
  std::uint32_t trailing_delta = 0;   // in basis points; 0: not a trailing stop
  std::int64_t display_lots = 0;      // for iceberg orders
  std::uint8_t peg = 0;               // Peg::Byte; 0: not pegged
  // Only for perpetual contracts. `holding_side` is the position side.
  sbe::HoldingSide::Value holding_side = sbe::HoldingSide::BOTH;
  bool reduce_only = false;
  bool on_mark = false;
  bool post_only = false;
  bool price_protect = false;
  bool ends_with_position = false;
  std::int64_t expires_s = 0;  // Unix time; 0: never
};

// `second` is required if there is no working order.
struct OrderListFields {
  std::uint32_t symbol = 0;
  std::string_view client_id = {};  // the list's client id
  std::optional<NewOrderFields> working = {};
  NewOrderFields first = {};
  std::optional<NewOrderFields> second = {};
};

// An open order, identified by either id or by both.
struct OrderRef {
  std::uint64_t order_id = 0;
  std::string_view client_order_id = {};
};

struct CancelReplaceFields {
  OrderRef cancel = {};
  NewOrderFields order = {};
  std::uint8_t restriction = 0;  // as for CancelOrder
  bool allow_failure = false;
};

struct SymbolFields {
  std::uint32_t symbol = 0;
  std::string_view name = {};  // at most 16 bytes
  std::uint32_t base_asset = 0;
  std::uint32_t quote_asset = 0;
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  std::int64_t min_notional = 0;
};

class CommandBuilder {
 public:
  CommandBuilder();
  // A builder whose ids have this high half; for tests that resend requests.
  explicit CommandBuilder(std::uint64_t request_id_high) : series_{request_id_high, 0} {}

  // A builder whose commands have no request id, so the exchange does not deduplicate them.
  static CommandBuilder WithoutRequestIds();

  [[nodiscard]] RequestId last_request_id() const { return request_id_; }
  // From now on, order commands are sequenced requests (docs/trade/protocol.md, "Exactly once").
  // The caller reports the end of each one: RecordResponse, or RecordUnknown if it gives up
  // waiting.
  void UseSequencedIds();
  void RecordResponse(const RequestId& id);
  void RecordUnknown(const RequestId& id);

  // The next command gets this id. Later commands get new ids again.
  void UseOnce(const RequestId& id) { given_id_ = id; }

  std::span<const std::byte> NewOrder(const NewOrderFields& fields);
  std::span<const std::byte> PlaceOrderList(const OrderListFields& fields);
  // `restriction`: 1 cancels only a NEW order, and 2 only a PARTIALLY_FILLED one.
  std::span<const std::byte> CancelOrder(std::uint32_t symbol, const OrderRef& order,
                                         std::uint8_t restriction = 0);
  std::span<const std::byte> CancelReplace(const CancelReplaceFields& fields);
  std::span<const std::byte> CancelAll(std::uint32_t symbol);
  std::span<const std::byte> CancelAllAfter(std::uint32_t countdown_ms, std::uint32_t contract = 0);
  // `new_quantity_lots` is the new total, including the executed part. The order keeps its time
  // priority.
  std::span<const std::byte> AmendOrder(std::uint32_t symbol, const OrderRef& order,
                                        std::int64_t new_quantity_lots);
  // 0 keeps the current value. The order loses its time priority.
  std::span<const std::byte> ReplaceOrder(std::uint32_t symbol, const OrderRef& order,
                                          std::int64_t new_price_ticks,
                                          std::int64_t new_quantity_lots);
  std::span<const std::byte> ChangeHolding(std::uint32_t symbol, sbe::HoldingChange::Value change,
                                           std::int64_t value, sbe::HoldingSide::Value side);
  std::span<const std::byte> TransferOut(std::uint32_t asset, std::int64_t amount,
                                         std::string_view cluster);
  // `from` 0: the sender's account.
  std::span<const std::byte> InternalTransfer(std::uint32_t asset, std::int64_t amount,
                                              std::uint32_t from, std::uint64_t to);

  std::span<const std::byte> CreateAsset(std::uint32_t asset, std::string_view name,
                                         std::uint8_t scale);
  std::span<const std::byte> CreateSymbol(const SymbolFields& fields);
  std::span<const std::byte> CreateAccount(std::uint64_t account);
  std::span<const std::byte> Deposit(std::uint64_t account, std::uint32_t asset,
                                     std::int64_t amount, std::uint64_t source,
                                     std::uint64_t number);

  std::span<const std::byte> Query(QueryKind kind, std::uint32_t symbol = 0,
                                   const OrderRef& order = {}, std::uint64_t after_order_id = 0);
  // `kind` is an sbe::MarketDataKind: 1 trades, 2 depth, 3 orders.
  std::span<const std::byte> Subscribe(std::uint32_t symbol, std::uint8_t kind);
  std::span<const std::byte> Unsubscribe(std::uint32_t symbol, std::uint8_t kind);

 private:
  template <class Codec>
  Codec Begin();
  template <class Codec>
  Codec BeginCommand();
  // Starts a command that may be a sequenced request.
  template <class Codec>
  Codec BeginOrderCommand();
  sbe::Subscribe BeginSubscribe(std::uint32_t symbol, std::uint8_t kind);
  template <class Codec>
  std::span<const std::byte> End(Codec& codec) const;

  RequestId series_;
  RequestId request_id_ = series_;
  RequestId given_id_ = {};  // none: the next command gets a new id
  std::uint64_t step_ = 1;
  std::optional<SequencedIds> sequenced_ids_;  // nullopt: requests are not sequenced
  std::array<std::byte, limits::kMaxCommandBytes> buffer_{};
};

}  // namespace lockstep
