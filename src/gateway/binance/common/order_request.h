// Reads the order requests of the dialect, checks them as far as the gateway can, and makes their
// commands.
//
// Requests own their texts, since they outlive the bytes that they were read from. Numbers are in
// the schema's units.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "base/limits.h"
#include "base/strong_id.h"
#include "gateway/api/parameter_reader.h"
#include "lockstep_sbe/CancelReplaceMode.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "protocol/contracts.h"
#include "protocol/query_kind.h"

namespace lockstep {

enum class ResponseType : std::uint8_t { kAck, kResult, kFull };

struct PlaceRequest {
  const SymbolInfo* symbol = nullptr;
  sbe::Side::Value side = sbe::Side::NONE;
  sbe::OrderType::Value type = sbe::OrderType::NONE;
  sbe::TimeInForce::Value time_in_force = sbe::TimeInForce::NONE;
  sbe::SelfTradePrevention::Value self_trade_prevention = sbe::SelfTradePrevention::NONE;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t quote_quantity = 0;
  std::int64_t stop_price = 0;
  std::uint32_t trailing_delta = 0;   // in basis points; 0: the trigger does not follow the price
  std::int64_t display_quantity = 0;  // of an iceberg
  std::uint8_t peg = 0;               // Peg::Byte; 0: it names its price
  sbe::HoldingSide::Value holding_side =
      sbe::HoldingSide::BOTH;  // these three of a perpetual contract
  bool reduce_only = false;
  bool on_mark = false;
  std::string client_order_id;
  ResponseType response_type = ResponseType::kFull;
};

// An order, named by either id or by both.
struct OrderName {
  OrderId order_id;
  std::string client_order_id;
};

struct CancelRequest {
  const SymbolInfo* symbol = nullptr;
  OrderName order;
  std::string client_order_id;  // of the cancel itself
  // The order may only be cancelled in this status; NONE: in any.
  sbe::OrderStatus::Value only_in_status = sbe::OrderStatus::NONE;
};

struct AmendRequest {
  const SymbolInfo* symbol = nullptr;
  OrderName order;
  std::int64_t quantity = 0;
  std::string client_order_id;  // the order's new id
};

struct ReplaceRequest {
  const SymbolInfo* symbol = nullptr;
  OrderName order;
  std::int64_t price = 0;
  std::int64_t quantity = 0;  // with what has been executed
};

struct CancelReplaceRequest {
  PlaceRequest place;
  CancelRequest cancel;
  sbe::CancelReplaceMode::Value mode = sbe::CancelReplaceMode::STOP_ON_FAILURE;
  bool cancel_only_over_limit = false;  // orderRateLimitExceededMode=CANCEL_ONLY
};

// Errors are reported in the reader; after an error the request must not be used. If the client has
// chosen no client order id, it is made from the request id, so that a repeated request names the
// same order.
[[nodiscard]] PlaceRequest ReadPlace(ParameterReader& reader, const RequestId& id);
[[nodiscard]] CancelRequest ReadCancel(ParameterReader& reader, const RequestId& id);
[[nodiscard]] AmendRequest ReadAmend(ParameterReader& reader, const RequestId& id);
[[nodiscard]] CancelReplaceRequest ReadCancelReplace(ParameterReader& reader, const RequestId& id);
// orderId or origClientOrderId or both; kOneOfParameters if neither is given.
[[nodiscard]] OrderName ReadOrderName(ParameterReader& reader);

struct PlaceListRequest;  // order_parameters.h
struct CancelListRequest;

struct TransferRequest {
  AssetId asset;
  std::int64_t amount = 0;
  std::string to;            // a cluster
  bool may_be_less = false;  // take what is free, if that is less
};

// A change of how the account holds perpetual contracts; see ChangeHolding in the schema.
struct PositionRequest {
  SymbolId symbol;
  sbe::HoldingChange::Value change = sbe::HoldingChange::NONE;
  std::int64_t value = 0;
  sbe::HoldingSide::Value side = sbe::HoldingSide::BOTH;
};

// What a feed says about the price of a perpetual contract; see PostPrice in the schema.
struct PriceRequest {
  SymbolId symbol;
  std::uint64_t number = 0;
  std::int64_t feed_time_ns = 0;
  std::int64_t price = 0;
};

// What an operator asks of a symbol that moves between clusters.
struct MoveQuery {
  SymbolId symbol;
  QueryKind kind = QueryKind::kSymbolParts;
  std::uint64_t after = 0;  // the place of the last row
  std::int64_t since = 0;   // only results of commands after this position
};

// One encoded command.
class CommandBytes {
 public:
  CommandBytes() = default;
  [[nodiscard]] std::span<std::byte> bytes() { return std::span(buffer_).first(size_); }

  static CommandBytes Place(const PlaceRequest& request, const RequestId& id);
  static CommandBytes Cancel(const CancelRequest& request, const RequestId& id);
  // `side`: only purchases or only sales; NONE: both.
  static CommandBytes CancelAll(SymbolId symbol, sbe::Side::Value side, const RequestId& id,
                                OrderGroup group = OrderGroup::kAll);
  static CommandBytes Replace(const ReplaceRequest& request, const RequestId& id);
  static CommandBytes CancelAllAfter(std::uint32_t countdown_ms, const RequestId& id);
  static CommandBytes Amend(const AmendRequest& request, const RequestId& id);
  static CommandBytes CancelReplace(const CancelReplaceRequest& request, const RequestId& id);
  static CommandBytes PlaceList(const PlaceListRequest& request, const RequestId& id);
  static CommandBytes CancelList(const CancelListRequest& request, const RequestId& id);
  static CommandBytes TransferOut(const TransferRequest& request, const RequestId& id);
  static CommandBytes PostPrice(const PriceRequest& request, const RequestId& id);
  static CommandBytes ChangeHolding(const PositionRequest& request, const RequestId& id);
  // Of the whole account, so not for kOrder.
  static CommandBytes Query(QueryKind kind, const RequestId& id, std::string_view name = {});
  static CommandBytes QueryMove(const MoveQuery& query, const RequestId& id);
  static CommandBytes QueryOrder(SymbolId symbol, const OrderName& order, const RequestId& id);

 private:
  template <class Codec>
  Codec Begin(const RequestId& id);
  template <class Codec>
  void End(const Codec& codec);

  std::array<std::byte, limits::kMaxCommandBytes> buffer_{};
  std::size_t size_ = 0;
};

}  // namespace lockstep
