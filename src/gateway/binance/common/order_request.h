// Parsed trading requests, ready to be encoded as commands (command_bytes.h).
//
// A request owns its strings, because it outlives the bytes that it was parsed from. Numbers are in
// the schema's units.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/engine_queries.h"
#include "lockstep_sbe/CancelReplaceMode.h"
#include "lockstep_sbe/HoldingChange.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "protocol/order_attributes.h"
#include "protocol/reference_data.h"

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
  OrderAttributes attributes = {};  // all optional fields, in the command's own layout
  std::string client_order_id;
  ResponseType response_type = ResponseType::kFull;
};

struct CancelRequest {
  const SymbolInfo* symbol = nullptr;
  OrderIds order;
  std::string client_order_id;  // the cancel's own id
  // The status that the order must have to be cancelled; NONE: any.
  sbe::OrderStatus::Value only_in_status = sbe::OrderStatus::NONE;
};

struct AmendRequest {
  const SymbolInfo* symbol = nullptr;
  OrderIds order;
  std::int64_t quantity = 0;
  std::string client_order_id;  // the order's new id
};

struct ReplaceRequest {
  const SymbolInfo* symbol = nullptr;
  OrderIds order;
  std::int64_t price = 0;
  std::int64_t quantity = 0;  // including the executed quantity
  // As in the schema's ReplaceOrder.
  std::uint8_t peg = 0;
  sbe::Side::Value side = sbe::Side::NONE;
  bool must_reduce = false;
};

struct CancelReplaceRequest {
  PlaceRequest place;
  CancelRequest cancel;
  sbe::CancelReplaceMode::Value mode = sbe::CancelReplaceMode::STOP_ON_FAILURE;
  bool cancel_only_over_limit = false;  // orderRateLimitExceededMode=CANCEL_ONLY
};

struct PlaceListRequest {
  const SymbolInfo* symbol = nullptr;
  std::optional<PlaceRequest> working;  // the legs are placed when this order is filled
  std::vector<PlaceRequest> legs;       // in an OCO pair, the stop order is first
  std::string client_id;                // the list's own id
  ResponseType response_type = ResponseType::kResult;
};

struct OrderListIds {
  std::uint64_t list_id = 0;
  std::string client_id;
};

struct CancelListRequest {
  const SymbolInfo* symbol = nullptr;
  OrderListIds list;
  std::string client_order_id;  // the cancel's own id
};

struct TransferRequest {
  AssetId asset;
  std::int64_t amount = 0;
  std::string to;            // the target cluster
  bool may_be_less = false;  // transfer the free balance if it is less than `amount`
};

// A change to a position's settings or the futures wallet; see ChangeHolding in the schema.
struct PositionRequest {
  SymbolId symbol;
  sbe::HoldingChange::Value change = sbe::HoldingChange::NONE;
  std::int64_t value = 0;
  sbe::HoldingSide::Value side = sbe::HoldingSide::BOTH;
};

// A feed's price for a perpetual contract; see PostPrice in the schema.
struct PriceRequest {
  SymbolId symbol;
  std::uint64_t number = 0;
  std::int64_t feed_time_ns = 0;
  std::int64_t price = 0;
};

}  // namespace lockstep
