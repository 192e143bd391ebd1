#include "engine/snapshot/snapshot_records.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <iterator>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/dedup/request_table.h"
#include "engine/state/account_profiles.h"
#include "engine/state/ledger.h"
#include "engine/state/list_table.h"
#include "engine/state/request_outcome.h"

namespace lockstep {

SavedAsset Saved(const Asset& asset, const AssetTotals& totals) {
  SavedAsset saved{.name = {},
                   .id = asset.id,
                   .scale = asset.scale,
                   .later_names = 0,
                   .reserved = {},
                   .net_deposits = totals.net_deposits,
                   .fees = totals.fees};
  std::ranges::copy(asset.name, saved.name);
  return saved;
}

Asset AssetFrom(const SavedAsset& saved) {
  Asset asset{.name = {}, .id = saved.id, .scale = saved.scale, .reserved = {}};
  std::ranges::copy(saved.name, asset.name);
  return asset;
}

SavedSymbol Saved(const SymbolRecord& symbol) {
  const Filters& filters = symbol.filters;
  SavedSymbol saved{.name = {},
                    .id = symbol.id,
                    .base_asset = symbol.base_asset,
                    .quote_asset = symbol.quote_asset,
                    .maker_fee_ppm = symbol.maker_fee_ppm,
                    .taker_fee_ppm = symbol.taker_fee_ppm,
                    .price_scale = symbol.price_scale,
                    .quantity_scale = symbol.quantity_scale,
                    .status = symbol.status,
                    .has_delisting = 0,
                    .min_price_ticks = filters.min_price_ticks,
                    .max_price_ticks = filters.max_price_ticks,
                    .tick_multiple = filters.tick_multiple,
                    .min_quantity_lots = filters.min_quantity_lots,
                    .max_quantity_lots = filters.max_quantity_lots,
                    .lot_multiple = filters.lot_multiple,
                    .min_notional = filters.min_notional,
                    .max_notional = filters.max_notional,
                    .bid_up_ppm = filters.bid_up_ppm,
                    .bid_down_ppm = filters.bid_down_ppm,
                    .ask_up_ppm = filters.ask_up_ppm,
                    .ask_down_ppm = filters.ask_down_ppm,
                    .max_open_orders = filters.max_open_orders,
                    .price_range_ppm = filters.price_range_ppm,
                    .last_order_id = symbol.last_order_id,
                    .last_trade_id = symbol.last_trade_id,
                    .last_aggregate_trade_id = symbol.last_aggregate_trade_id,
                    .last_execution_id = symbol.last_execution_id,
                    .sequence = symbol.sequence,
                    .last_price_ticks = symbol.last_price_ticks,
                    .history_hash = symbol.history_hash};
  std::ranges::copy(symbol.name, saved.name);
  return saved;
}

SymbolRecord SymbolFrom(const SavedSymbol& saved) {
  SymbolRecord symbol{.name = {},
                      .id = saved.id,
                      .base_asset = saved.base_asset,
                      .quote_asset = saved.quote_asset,
                      .maker_fee_ppm = saved.maker_fee_ppm,
                      .taker_fee_ppm = saved.taker_fee_ppm,
                      .price_scale = saved.price_scale,
                      .quantity_scale = saved.quantity_scale,
                      .status = saved.status,
                      .reserved = 0,
                      .filters = FiltersFrom(saved),
                      .last_order_id = saved.last_order_id,
                      .last_trade_id = saved.last_trade_id,
                      .last_aggregate_trade_id = saved.last_aggregate_trade_id,
                      .last_execution_id = saved.last_execution_id,
                      .sequence = saved.sequence,
                      .last_price_ticks = saved.last_price_ticks,
                      .history_hash = saved.history_hash};
  std::ranges::copy(saved.name, symbol.name);
  return symbol;
}

SavedAccount Saved(const Account& account) {
  return {.id = account.id,
          .private_sequence = account.private_sequence,
          .status = account.status,
          .is_restricted = account.is_restricted,
          .reserved = {}};
}

SavedAccountProfile Saved(const AccountProfile& profile, AccountSlot account) {
  SavedAccountProfile saved{.traded = profile.traded,
                            .account = account,
                            .day = profile.day,
                            .series = profile.series,
                            .days = {},
                            .maker_ppm = profile.own.maker_ppm,
                            .taker_ppm = profile.own.taker_ppm,
                            .trade_group = profile.trade_group,
                            .has_own_fees = profile.has_own_fees,
                            .has_futures_fees = profile.has_futures_fees};
  std::ranges::copy(profile.days, saved.days);
  return saved;
}

AccountProfile ProfileFrom(const SavedAccountProfile& saved, const SavedFuturesFees& futures) {
  AccountProfile profile{.traded = saved.traded,
                         .volume = 0,
                         .day = saved.day,
                         .series = saved.series,
                         .days = {},
                         .own = {saved.maker_ppm, saved.taker_ppm},
                         .futures = {futures.maker_ppm, futures.taker_ppm},
                         .trade_group = saved.trade_group,
                         .has_own_fees = static_cast<std::uint16_t>(saved.has_own_fees),
                         .has_futures_fees = static_cast<std::uint16_t>(saved.has_futures_fees),
                         .link = {}};
  std::ranges::copy(saved.days, profile.days);
  return profile;
}

SavedOrder Saved(const Order& order, std::int64_t carry) {
  SavedOrder saved{.reserved = {},
                   .pair = order.account_symbol,
                   .id = order.id,
                   .price_ticks = order.price_ticks,
                   .leaves_lots = order.leaves_lots,
                   .quantity_lots = order.quantity_lots,
                   .carry = carry,
                   .side = order.side,
                   .type = order.type,
                   .time_in_force = order.time_in_force,
                   .self_trade_prevention = order.self_trade_prevention,
                   .client_id_length = order.client_id_length,
                   .rounds_once = order.rounds_once ? std::uint8_t{1} : std::uint8_t{0},
                   .reserved3 = {},
                   .cumulative_quote = order.cumulative_quote,
                   .prevented_lots = order.prevented_lots,
                   .created_ns = order.created_ns,
                   .client_id = {},
                   .reserved4 = 0};
  static_assert(sizeof(saved.client_id) == sizeof(order.client_id));
  std::memcpy(saved.client_id, order.client_id, order.client_id_length);
  return saved;
}

Order OrderFrom(const SavedOrder& saved) {
  Order order{};
  order.account_symbol = saved.pair;
  order.id = saved.id;
  order.price_ticks = saved.price_ticks;
  order.leaves_lots = saved.leaves_lots;
  order.quantity_lots = saved.quantity_lots;
  order.side = saved.side;
  order.type = saved.type;
  order.time_in_force = saved.time_in_force;
  order.self_trade_prevention = saved.self_trade_prevention;
  order.client_id_length = saved.client_id_length;
  order.cumulative_quote = saved.cumulative_quote;
  order.prevented_lots = saved.prevented_lots;
  order.created_ns = saved.created_ns;
  std::ranges::copy(saved.client_id, order.client_id);
  return order;
}

SavedList Saved(const OrderList& list) {
  SavedList saved{.id = list.id,
                  .first_order = list.first_order,
                  .created_ns = list.created_ns,
                  .locked = list.locked,
                  .pair = list.account_symbol,
                  .count = list.count,
                  .open = list.OpenMask(),
                  .working = list.Working(),
                  .shares = list.shares_lock ? std::uint8_t{1} : std::uint8_t{0},
                  .id_lengths = {},
                  .client_ids = {},
                  .reserved = 0};
  for (std::size_t i = 0; i < std::size(saved.client_ids); ++i) {
    const OrderList::ClientId& id = i == 0 ? list.client_id : list.order_ids[i - 1];
    saved.id_lengths[i] = id.length;
    id.view().copy(saved.client_ids[i], sizeof(saved.client_ids[i]));
  }
  return saved;
}

OrderList ListFrom(const SavedList& saved) {
  OrderList list{};
  list.id = saved.id;
  list.first_order = saved.first_order;
  list.created_ns = saved.created_ns;
  list.locked = saved.locked;
  list.account_symbol = saved.pair;
  list.count = saved.count;
  list.SetWorking(saved.working);
  list.shares_lock = saved.shares != 0;
  for (std::size_t i = 0; i < std::size(saved.client_ids); ++i) {
    OrderList::ClientId& id = i == 0 ? list.client_id : list.order_ids[i - 1];
    id.Set({saved.client_ids[i], saved.id_lengths[i]});
  }
  return list;
}

SavedRequest Saved(const RequestResult& result) {
  const RequestOutcome& outcome = result.outcome;
  return {.request_id_high = result.request_id_high,
          .request_id_low = result.request_id_low,
          .account = result.account,
          .remembered_ns = result.remembered_ns,
          .log_position = outcome.log_position,
          .order_id = outcome.order_id,
          .cumulative_lots = outcome.cumulative_lots,
          .cumulative_quote = outcome.cumulative_quote,
          .command_index = outcome.command_index,
          .template_id = outcome.template_id,
          .reason = outcome.reason,
          .order_status = outcome.order_status,
          .cancel_reason = outcome.cancel_reason,
          .reserved = 0,
          .holder = result.holder};
}

RequestResult RequestFrom(const SavedRequest& saved) {
  return {.request_id_high = saved.request_id_high,
          .request_id_low = saved.request_id_low,
          .account = saved.account,
          .remembered_ns = saved.remembered_ns,
          .outcome = {.log_position = saved.log_position,
                      .order_id = saved.order_id,
                      .cumulative_lots = saved.cumulative_lots,
                      .cumulative_quote = saved.cumulative_quote,
                      .command_index = saved.command_index,
                      .template_id = saved.template_id,
                      .reason = saved.reason,
                      .order_status = saved.order_status,
                      .cancel_reason = saved.cancel_reason},
          .hash = 0,
          .holder = saved.holder};
}

}  // namespace lockstep
