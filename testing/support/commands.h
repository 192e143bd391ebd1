// Encodes commands for tests. Each command has a struct with valid defaults and a function that
// encodes it:
//
//   Bytes(NewOrder{.account = 1, .price = 100, .quantity = 5})
//
// Enum fields accept any byte, including invalid values.
// Threads: pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "protocol/contracts.h"
#include "protocol/order_attributes.h"
#include "protocol/symbol_limits.h"

namespace lockstep::testing {

using Command = std::vector<std::byte>;  // one SBE message with its header

// The fields of a CommandHeader except the account.
struct Origin {
  std::uint64_t request_high = 0;
  std::uint64_t request_low = 0;
  std::uint64_t session = 0;
  std::uint16_t node = 0;
  std::int64_t received_ns = 0;
};

// Wire values of the schema's enums.
inline constexpr std::uint8_t kBuy = 1;
inline constexpr std::uint8_t kSell = 2;
inline constexpr std::uint8_t kLimit = 1;
inline constexpr std::uint8_t kMarket = 2;
inline constexpr std::uint8_t kLimitMaker = 3;
inline constexpr std::uint8_t kStopLoss = 4;
inline constexpr std::uint8_t kStopLossLimit = 5;
inline constexpr std::uint8_t kTakeProfit = 6;
inline constexpr std::uint8_t kTakeProfitLimit = 7;
inline constexpr std::uint8_t kGtc = 1;
inline constexpr std::uint8_t kIoc = 2;
inline constexpr std::uint8_t kFok = 3;
inline constexpr std::uint8_t kTrading = 1;

struct NewOrder {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint8_t side = kBuy;
  std::uint8_t type = kLimit;
  std::uint8_t time_in_force = kGtc;
  std::uint8_t stp = 0;
  std::int64_t price = 0;
  std::int64_t quantity = 0;
  std::int64_t quote_quantity = 0;
  std::string client_order_id{};
  Origin origin{};
  std::int64_t trigger = 0;
  std::uint32_t trailing_delta = 0;
  std::int64_t display = 0;
  std::uint8_t peg = 0;
  std::uint8_t holding_side = 0;
  bool reduce_only = false;
  bool on_mark = false;
  bool post_only = false;
  bool price_protect = false;
  bool ends_with_position = false;
  std::int64_t expires_s = 0;
  StrategyLabels strategy = {};  // if all fields from `trigger` on are 0, no attributes are encoded
};

struct CancelOrder {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint64_t order_id = 0;
  std::string orig_client_order_id{};
  std::string client_order_id{};
  Origin origin{};
  std::uint8_t only_in_status = 0;
};

struct CancelAll {
  std::uint64_t account = 1;
  std::uint32_t symbol = 0;
  std::uint8_t reason = 0;
  Origin origin{};
  std::uint8_t side = 0;  // 0: both sides
  std::uint16_t group = 0;
};

struct CancelAllAfter {
  std::uint64_t account = 1;
  std::uint32_t countdown_ms = 0;
  Origin origin{};
  std::uint32_t symbol = 0;
};

struct AmendOrder {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint64_t order_id = 0;
  std::int64_t new_quantity = 0;
  std::string orig_client_order_id{};
  std::string client_order_id{};
  Origin origin{};
};

struct ReplaceOrder {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint64_t order_id = 0;
  std::int64_t new_price = 0;
  std::int64_t new_quantity = 0;
  std::string orig_client_order_id{};
  Origin origin{};
  std::uint8_t peg = 0;
  std::uint8_t side = 0;
  bool reduce_only = false;
};

struct CancelReplace {
  NewOrder order{};
  std::uint64_t cancel_order_id = 0;
  std::string cancel_client_order_id{};
  std::uint8_t mode = 0;
  std::uint8_t only_in_status = 0;
};

// An order of type 0 is omitted.
struct PlaceOrderList {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  NewOrder working{.type = 0};
  NewOrder first{.type = 0};
  NewOrder second{.type = 0};
  std::string client_order_id{};  // of the list
  Origin origin{};
};

struct CancelOrderList {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint64_t list_id = 0;
  std::string orig_client_order_id{};
  std::string client_order_id{};
  Origin origin{};
};

struct CreateAsset {
  std::uint32_t asset = 1;
  std::string name{};  // at most 16 characters
  std::uint8_t scale = 8;
  Origin origin{};
};

// 0 disables a filter.
struct SymbolRules {
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  std::int64_t min_price = 0;
  std::int64_t max_price = 0;
  std::int64_t tick_multiple = 0;
  std::int64_t min_quantity = 0;
  std::int64_t max_quantity = 0;
  std::int64_t lot_multiple = 0;
  std::int64_t min_notional = 0;
  std::int64_t max_notional = 0;
  std::uint32_t bid_up_ppm = 0;
  std::uint32_t bid_down_ppm = 0;
  std::uint32_t ask_up_ppm = 0;
  std::uint32_t ask_down_ppm = 0;
  std::uint32_t max_open_orders = 0;
  std::uint32_t price_range_ppm = 0;
  SymbolLimits limits{};
};

struct CreateSymbol {
  std::uint32_t symbol = 1;
  std::string name{};  // at most 16 characters
  std::uint32_t base_asset = 1;
  std::uint32_t quote_asset = 2;
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;
  std::uint8_t status = kTrading;
  SymbolRules rules{};
  Origin origin{};
};

struct SetSymbolStatus {
  std::uint32_t symbol = 1;
  std::uint8_t status = kTrading;
  Origin origin{};
};

struct SetFeeTier {
  std::uint32_t tier = 1;
  std::uint32_t asset = 2;
  std::int64_t volume = 1;
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  Origin origin{};
};

struct SetAccountTerms {
  std::uint64_t target = 1;
  std::uint8_t term = 1;  // FEES
  std::int32_t maker_fee_ppm = 0;
  std::int32_t taker_fee_ppm = 0;
  std::uint32_t trade_group = 0;
  Origin origin{};
};

// A perpetual contract with one tier and three feeds of equal weight.
struct SetContract {
  std::uint32_t symbol = 1;
  std::int64_t first_mark = 0;
  std::uint64_t fund = 0;
  std::int64_t interest = 10'000;  // 0.01 %
  std::int64_t cap = 300'000;
  std::uint16_t hours = 8;
  std::int32_t liquidation_fee_ppm = 5'000;
  std::int32_t leverage = 100;
  std::int32_t maintenance_ppm = 5'000;
  std::uint32_t first_feed = 1'001;  // the next two accounts are the other feeds
  Origin origin{};
  // These rows override the default tier and feeds.
  std::vector<TierRow> tiers{};
  std::vector<FeedRow> feeds{};
};

struct PostPrice {
  std::uint64_t feed = 1'001;
  std::uint32_t symbol = 1;
  std::uint64_t number = 1;
  std::int64_t feed_time_ns = 0;
  std::int64_t price = 0;
  Origin origin{};
};

struct ChangeHolding {
  std::uint64_t account = 1;
  std::uint32_t symbol = 1;
  std::uint8_t change = 0;
  std::int64_t value = 0;
  std::uint8_t side = 0;
  Origin origin{};
};

struct RenameAsset {
  std::uint32_t asset = 1;
  std::string name;
  Origin origin{};
};

struct DelistSymbol {
  std::uint32_t symbol = 1;
  std::int64_t delist_ns = 0;
  std::uint8_t relists = 0;
  Origin origin{};
};

struct DelistContract {
  std::uint32_t symbol = 1;
  Origin origin{};
};

struct SetSymbolRules {
  std::uint32_t symbol = 1;
  SymbolRules rules{};
  Origin origin{};
};

struct CreateAccount {
  std::uint64_t target = 1;
  Origin origin{};
};

struct SetAccountStatus {
  std::uint64_t target = 1;
  std::uint8_t status = 1;  // ACTIVE
  Origin origin{};
};

struct AdjustBalance {
  std::uint64_t target = 1;
  std::uint32_t asset = 1;
  std::int64_t amount = 0;
  std::uint64_t source = 1;
  std::uint64_t number = 0;
  bool withdraw = false;
  Origin origin{};
};

struct Tick {
  Origin origin{};
};

struct SetPoolSizes {
  std::uint32_t accounts = 0;
  std::uint32_t assets = 0;
  std::uint32_t symbols = 0;
  std::uint32_t orders = 0;
  std::uint32_t account_symbols = 0;
  std::uint32_t requests = 0;
  std::uint32_t sources = 0;
  Origin origin{};
};

struct ActivateRules {
  std::uint32_t rules = 0;
  std::uint32_t known_by_all = 0;
  Origin origin{};
};

struct TransferOut {
  std::uint64_t account = 1;
  std::uint32_t asset = 1;
  std::int64_t amount = 0;
  std::string target{};
  std::uint8_t may_be_less = 0;
  Origin origin{};
};

struct TransferIn {
  std::string source{};
  std::uint64_t number = 0;
  std::uint64_t settled = 0;
  std::uint64_t target = 1;  // account
  std::uint8_t account_status = 1;
  std::uint32_t asset = 1;
  std::string asset_name{};  // at most 16 characters
  std::uint8_t asset_scale = 8;
  std::int64_t amount = 0;
  Origin origin{};
};

// Encodes TransferDone, or TransferBack if `credited` is false.
struct EndTransfer {
  std::string target{};
  std::uint64_t number = 0;
  bool credited = true;
  Origin origin{};
};

struct Query {
  std::uint64_t account = 1;
  std::uint8_t kind = 0;
  std::uint32_t symbol = 0;
  std::uint64_t order_id = 0;
  std::uint64_t after_order_id = 0;
  std::uint32_t max_rows = 0;
  std::string orig_client_order_id{};
  Origin origin{};
};

[[nodiscard]] Command Bytes(const NewOrder& command);
[[nodiscard]] Command Bytes(const CancelOrder& command);
[[nodiscard]] Command Bytes(const CancelAll& command);
[[nodiscard]] Command Bytes(const CancelAllAfter& command);
[[nodiscard]] Command Bytes(const AmendOrder& command);
[[nodiscard]] Command Bytes(const ReplaceOrder& command);
[[nodiscard]] Command Bytes(const CancelReplace& command);
[[nodiscard]] Command Bytes(const PlaceOrderList& command);
[[nodiscard]] Command Bytes(const CancelOrderList& command);
[[nodiscard]] Command Bytes(const CreateAsset& command);
[[nodiscard]] Command Bytes(const CreateSymbol& command);
[[nodiscard]] Command Bytes(const SetSymbolStatus& command);
[[nodiscard]] Command Bytes(const SetSymbolRules& command);
[[nodiscard]] Command Bytes(const SetFeeTier& command);
[[nodiscard]] Command Bytes(const SetAccountTerms& command);
[[nodiscard]] Command Bytes(const SetContract& command);
[[nodiscard]] Command Bytes(const PostPrice& command);
[[nodiscard]] Command Bytes(const ChangeHolding& command);
[[nodiscard]] Command Bytes(const RenameAsset& command);
[[nodiscard]] Command Bytes(const DelistSymbol& command);
[[nodiscard]] Command Bytes(const DelistContract& command);
[[nodiscard]] Command Bytes(const CreateAccount& command);
[[nodiscard]] Command Bytes(const SetAccountStatus& command);
[[nodiscard]] Command Bytes(const AdjustBalance& command);
[[nodiscard]] Command Bytes(const Tick& command);
[[nodiscard]] Command Bytes(const SetPoolSizes& command);
[[nodiscard]] Command Bytes(const ActivateRules& command);
[[nodiscard]] Command Bytes(const TransferOut& command);
[[nodiscard]] Command Bytes(const TransferIn& command);
[[nodiscard]] Command Bytes(const EndTransfer& command);
[[nodiscard]] Command Bytes(const Query& command);

// A log entry that contains these commands. They must fit into limits::kMaxBatchBytes.
[[nodiscard]] std::vector<std::byte> Entry(std::span<const Command> commands);

}  // namespace lockstep::testing
