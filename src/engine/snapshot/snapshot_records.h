// The records of the engine's part of a snapshot, which follow the SnapshotHeader.
// docs/reference/formats/snapshot.md gives their order and describes the frame around them.
//
// These records are the file format, so they never change: a new field needs a new version or a
// record of its own. The in-memory records may change at any time, because the functions below copy
// them field by field.
//
// Shape: little-endian, without padding between fields; reserved fields are 0.
#pragma once

#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/dedup/request_table.h"
#include "engine/state/account_profiles.h"
#include "engine/state/ledger.h"
#include "engine/state/list_table.h"

namespace lockstep {

struct SavedAsset {
  char name[16];
  std::uint32_t id;
  std::uint8_t scale;
  // Since rules 9: how often the asset was renamed. `name` is then its oldest name, and this many
  // AssetNames follow.
  std::uint8_t later_names;
  std::uint8_t reserved[2];
  std::int64_t net_deposits;
  std::int64_t fees;
};
static_assert(sizeof(SavedAsset) == 40);

struct SavedSymbol {
  char name[16];
  std::uint32_t id;
  std::uint32_t base_asset;   // slot
  std::uint32_t quote_asset;  // slot
  std::int32_t maker_fee_ppm;
  std::int32_t taker_fee_ppm;
  std::uint8_t price_scale;
  std::uint8_t quantity_scale;
  std::uint8_t status;
  std::uint8_t has_delisting;  // since rules 9; 1: its time follows, as an int64
  std::int64_t min_price_ticks;
  std::int64_t max_price_ticks;
  std::int64_t tick_multiple;
  std::int64_t min_quantity_lots;
  std::int64_t max_quantity_lots;
  std::int64_t lot_multiple;
  std::int64_t min_notional;
  std::int64_t max_notional;
  std::uint32_t bid_up_ppm;
  std::uint32_t bid_down_ppm;
  std::uint32_t ask_up_ppm;
  std::uint32_t ask_down_ppm;
  std::uint32_t max_open_orders;
  std::uint32_t price_range_ppm;  // 0 before version 8
  std::uint64_t last_order_id;
  std::uint64_t last_trade_id;
  std::uint64_t last_aggregate_trade_id;
  std::uint64_t last_execution_id;
  std::uint64_t sequence;
  std::int64_t last_price_ticks;
  std::uint64_t history_hash;
};
static_assert(sizeof(SavedSymbol) == 184);

struct SavedAccount {
  std::uint64_t id;
  std::uint64_t private_sequence;
  std::uint8_t status;
  std::uint8_t is_restricted;  // since rules 10
  std::uint8_t reserved[6];
};
static_assert(sizeof(SavedAccount) == 24);

// An account and a symbol on which it has had an order.
struct SavedPair {
  std::uint32_t account;  // slot
  std::uint32_t symbol;   // slot
};
static_assert(sizeof(SavedPair) == 8);

// A source of deposits and withdrawals.
struct SavedSource {
  std::uint64_t id;
  std::uint64_t last_number;
};
static_assert(sizeof(SavedSource) == 16);

// Balances of 0 are left out.
struct SavedBalance {
  std::uint32_t account;  // slot
  std::uint32_t asset;    // slot
  std::int64_t free;
  std::int64_t locked;
};
static_assert(sizeof(SavedBalance) == 24);

struct SavedOrder {
  std::uint32_t reserved[3];
  std::uint32_t pair;  // slot
  std::uint64_t id;
  std::int64_t price_ticks;
  std::int64_t leaves_lots;
  std::int64_t quantity_lots;
  std::int64_t carry;  // see CarryTable
  std::uint8_t side;
  std::uint8_t type;
  std::uint8_t time_in_force;
  std::uint8_t self_trade_prevention;
  std::uint8_t client_id_length;
  std::uint8_t rounds_once;  // since rules 9: 0 or 1
  std::uint8_t reserved3[2];
  std::int64_t cumulative_quote;
  std::int64_t prevented_lots;
  std::int64_t created_ns;
  char client_id[36];
  std::uint32_t reserved4;
};
static_assert(sizeof(SavedOrder) == 128);

// An order list with open orders.
struct SavedList {
  std::uint64_t id;
  std::uint64_t first_order;  // id; the orders have consecutive ids
  std::int64_t created_ns;
  std::int64_t locked;
  std::uint32_t pair;    // slot
  std::uint8_t count;    // of its orders
  std::uint8_t open;     // bit 0: the first order is open, and so on
  std::uint8_t working;  // OrderList::Working
  std::uint8_t shares;   // 1: the last two orders share one lock
  std::uint8_t id_lengths[4];
  char client_ids[4][36];  // of the list, then of its orders
  std::uint32_t reserved;
};
static_assert(sizeof(SavedList) == 192);

// A symbol with a price range or an auction.
struct SavedAuction {
  std::uint32_t symbol;  // slot
  std::uint32_t is_extended;
  std::int64_t ends_ns;
  std::int64_t reference_ticks;
};
static_assert(sizeof(SavedAuction) == 24);

struct SavedCountdown {
  static constexpr std::uint32_t kLegacy = UINT32_MAX;

  std::int64_t ends_ns;
  std::uint32_t account;  // slot
  std::uint32_t pair;     // slot; 0 or kLegacy: the countdown covers all symbols
};
static_assert(sizeof(SavedCountdown) == 16);

struct SavedFeeTier {
  std::int64_t volume;  // 0: there is no such tier
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
};
static_assert(sizeof(SavedFeeTier) == 16);

// An AccountProfile without its derived 30-day volume.
struct SavedAccountProfile {
  std::int64_t traded;
  std::uint32_t account;  // slot
  std::uint32_t day;
  std::uint32_t series;
  std::uint32_t days[30];
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
  std::uint32_t trade_group;
  std::uint32_t has_own_fees;
  std::uint32_t has_futures_fees;  // 1, since rules 9: a SavedFuturesFees follows
};
static_assert(sizeof(SavedAccountProfile) == 160);

struct SavedFuturesFees {
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
};
static_assert(sizeof(SavedFuturesFees) == 8);

// What each account may have open on a symbol. 0: no limit.
struct SavedLimits {
  std::int64_t max_position;  // lots
  std::uint32_t symbol;       // slot
  std::uint32_t max_trigger_orders;
  std::uint32_t max_icebergs;
  std::uint32_t max_order_lists;
};
static_assert(sizeof(SavedLimits) == 24);

struct SavedRequest {
  std::uint64_t request_id_high;
  std::uint64_t request_id_low;
  std::uint64_t account;  // id
  std::int64_t remembered_ns;
  std::int64_t log_position;
  std::uint64_t order_id;
  std::int64_t cumulative_lots;
  std::int64_t cumulative_quote;
  std::uint16_t command_index;
  std::uint16_t template_id;
  std::uint16_t reason;
  std::uint8_t order_status;
  std::uint8_t cancel_reason;
  std::uint32_t reserved;
  std::uint32_t holder;  // see request_quota.h; 0 under rules 0
};
static_assert(sizeof(SavedRequest) == 80);

// ---- conversions between the file's records and the in-memory records ----

[[nodiscard]] SavedAsset Saved(const Asset& asset, const AssetTotals& totals);
[[nodiscard]] Asset AssetFrom(const SavedAsset& saved);

[[nodiscard]] SavedSymbol Saved(const SymbolRecord& symbol);
[[nodiscard]] SymbolRecord SymbolFrom(const SavedSymbol& saved);

[[nodiscard]] SavedAccount Saved(const Account& account);

[[nodiscard]] SavedAccountProfile Saved(const AccountProfile& profile, AccountSlot account);
[[nodiscard]] AccountProfile ProfileFrom(const SavedAccountProfile& saved,
                                         const SavedFuturesFees& futures);

// An order without its links in the book and in its owner's list.
[[nodiscard]] SavedOrder Saved(const Order& order, std::int64_t carry);
[[nodiscard]] Order OrderFrom(const SavedOrder& saved);

// A list without the slots of its orders.
[[nodiscard]] SavedList Saved(const OrderList& list);
[[nodiscard]] OrderList ListFrom(const SavedList& saved);

// A request without its hash.
[[nodiscard]] SavedRequest Saved(const RequestResult& result);
[[nodiscard]] RequestResult RequestFrom(const SavedRequest& saved);

}  // namespace lockstep
