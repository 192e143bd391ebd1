#include "engine/matching_engine.h"

#include <algorithm>
#include <cstring>

#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"  // IWYU pragma: keep

namespace lockstep {
namespace {

// How many a Tick removes: limited, so that no entry takes long.
constexpr std::size_t kForgetPerTick = 100'000;

// The symbol id in the command; 0: the command has none.
std::uint32_t SymbolNamedBy(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::NewOrder::sbeTemplateId():
      return Decode<sbe::NewOrder>(command).symbol();
    case sbe::CancelOrder::sbeTemplateId():
      return Decode<sbe::CancelOrder>(command).symbol();
    case sbe::CancelAll::sbeTemplateId():
      return Decode<sbe::CancelAll>(command).symbol();
    case sbe::AmendOrder::sbeTemplateId():
      return Decode<sbe::AmendOrder>(command).symbol();
    case sbe::ReplaceOrder::sbeTemplateId():
      return Decode<sbe::ReplaceOrder>(command).symbol();
    case sbe::CancelReplace::sbeTemplateId():
      return Decode<sbe::CancelReplace>(command).symbol();
    case sbe::PlaceOrderList::sbeTemplateId():
      return Decode<sbe::PlaceOrderList>(command).symbol();
    case sbe::CancelOrderList::sbeTemplateId():
      return Decode<sbe::CancelOrderList>(command).symbol();
    case sbe::CreateSymbol::sbeTemplateId():
      return Decode<sbe::CreateSymbol>(command).symbol();
    case sbe::SetSymbolStatus::sbeTemplateId():
      return Decode<sbe::SetSymbolStatus>(command).symbol();
    case sbe::SetSymbolRules::sbeTemplateId():
      return Decode<sbe::SetSymbolRules>(command).symbol();
    case sbe::SetContract::sbeTemplateId():
      return Decode<sbe::SetContract>(command).symbol();
    case sbe::PostPrice::sbeTemplateId():
      return Decode<sbe::PostPrice>(command).symbol();
    case sbe::ChangeHolding::sbeTemplateId():
      return Decode<sbe::ChangeHolding>(command).symbol();
    case sbe::DelistContract::sbeTemplateId():
      return Decode<sbe::DelistContract>(command).symbol();
    default:
      return 0;
  }
}

}  // namespace

EngineLimits EngineLimits::ForTests() {
  return {.max_accounts = 64,
          .max_assets = 8,
          .max_symbols = 8,
          .max_orders = 4'096,
          .max_account_symbols = 512,
          .max_requests = 16'384,
          .max_sources = 16,
          .hash_seed = 0,
          .prefault = false,
          .newest_rules = UINT32_MAX};
}

std::size_t MatchingEngine::Impl::ArenaBytes(const EngineLimits& engine_limits) {
  return OrderBook::ArenaBytes(OrderSlots(engine_limits), engine_limits.max_symbols) +
         TriggerIndex::ArenaBytes(OrderSlots(engine_limits)) +
         TrailIndex::ArenaBytes(OrderSlots(engine_limits)) +
         OrderLists::ArenaBytes(engine_limits.max_orders) +
         OrderIdIndex::ArenaBytes(engine_limits.max_orders) +
         HashIndex::ArenaBytes(engine_limits.max_orders) +
         SlotPool<Account>::ArenaBytes(engine_limits.max_accounts) +
         HashIndex::ArenaBytes(engine_limits.max_accounts) +
         SlotPool<AccountSymbol>::ArenaBytes(engine_limits.max_account_symbols) +
         HashIndex::ArenaBytes(engine_limits.max_account_symbols) +
         Arena::BytesFor<OpenCounts>(engine_limits.max_account_symbols + 1) +
         Arena::BytesFor<Asset>(engine_limits.max_assets + 1) +
         Arena::BytesFor<Symbol>(engine_limits.max_symbols + 1) +
         Arena::BytesFor<std::uint32_t>(engine_limits.max_symbols) +
         HashIndex::ArenaBytes(engine_limits.max_symbols) +
         Arena::BytesFor<Source>(engine_limits.max_sources) +
         AppliedNumbers::ArenaBytes(engine_limits.max_sources) +
         Ledger::ArenaBytes(engine_limits.max_accounts, engine_limits.max_assets) +
         RequestPlaces::ArenaBytes(engine_limits.max_accounts) +
         RequestTable::ArenaBytes(engine_limits.max_requests) +
         SequencedRequests::ArenaBytes(engine_limits.max_requests) +
         Transfers::ArenaBytes({engine_limits.max_accounts, engine_limits.max_sources}) +
         Migrations::ArenaBytes(engine_limits.max_symbols) +
         Countdowns::ArenaBytes(engine_limits.max_accounts) +
         AccountProfileTable::ArenaBytes(engine_limits.max_accounts) +
         Arena::BytesFor<std::uint32_t>(engine_limits.max_orders + 1);
}

MatchingEngine::Impl::Impl(const EngineLimits& engine_limits, EventSink& sink)
    : limits_(engine_limits),
      sizes_(SizesOfUnnamed(engine_limits)),
      new_sizes_(sizes_),
      arena_(ArenaBytes(engine_limits), engine_limits.prefault),
      book_(arena_, OrderSlots(engine_limits), engine_limits.max_symbols),
      triggers_(arena_, OrderSlots(engine_limits), engine_limits.hash_seed),
      trails_(arena_, OrderSlots(engine_limits), triggers_),
      lists_(arena_, engine_limits.max_orders, engine_limits.hash_seed),
      orders_by_id_(arena_, engine_limits.max_orders, book_.orders, engine_limits.hash_seed),
      orders_by_client_id_(arena_, engine_limits.max_orders),
      accounts_(arena_, engine_limits.max_accounts),
      accounts_by_id_(arena_, engine_limits.max_accounts),
      account_symbols_(arena_, engine_limits.max_account_symbols),
      account_symbols_by_key_(arena_, engine_limits.max_account_symbols),
      open_counts_(arena_.ArrayInTurn<OpenCounts>(engine_limits.max_account_symbols + 1)),
      assets_(arena_.Array<Asset>(engine_limits.max_assets + 1)),
      symbols_(arena_.Array<Symbol>(engine_limits.max_symbols + 1)),
      symbols_by_id_(arena_.Array<std::uint32_t>(engine_limits.max_symbols)),
      symbols_index_(arena_, engine_limits.max_symbols),
      sources_(arena_.Array<Source>(engine_limits.max_sources)),
      applied_numbers_(arena_, engine_limits.max_sources),
      ledger_(arena_, engine_limits.max_accounts, engine_limits.max_assets),
      request_places_(arena_, engine_limits.max_accounts),
      requests_(arena_, engine_limits.max_requests, engine_limits.hash_seed, request_places_),
      counted_(arena_, engine_limits.max_requests, engine_limits.hash_seed, request_places_),
      transfers_(arena_, {engine_limits.max_accounts, engine_limits.max_sources}),
      moves_(arena_, engine_limits.max_symbols),
      countdowns_(arena_, engine_limits.max_accounts),
      terms_(arena_, engine_limits.max_accounts),
      scratch_(arena_.Array<std::uint32_t>(engine_limits.max_orders + 1)),
      events_(sink, &book_.orders[0], triggers_, trails_, lists_) {}

void MatchingEngine::Impl::Reset() {
  arena_.Clear();
  book_.Reset();
  lists_.Reset();
  accounts_.Reset();
  account_symbols_.Reset();
  applied_numbers_.Reset();
  ledger_.Reset();
  request_places_.Reset();
  requests_.Reset();
  counted_.Reset();
  transfers_.Reset();
  moves_.Reset();
  countdowns_.Reset();
  terms_.Reset();
  for (HashIndex* index :
       {&orders_by_client_id_, &accounts_by_id_, &account_symbols_by_key_, &symbols_index_}) {
    index->Reset();
  }
  sizes_ = SizesOfUnnamed(limits_);
  has_new_sizes_ = false;
  log_names_sizes_ = false;
  is_outgrown_ = false;
  rules_ = 0;
  new_rules_ = 0;
  contracts_.reset();
  asset_count_ = 0;
  symbol_count_ = 0;
  account_count_ = 0;
  source_count_ = 0;
  last_symbol_ = 0;
  trigger_count_ = 0;
  trail_count_ = 0;
  iceberg_count_ = 0;
  peg_count_ = 0;
  counts_purchases_ = false;
  has_auction_ = false;
  second_ = 0;
  reached_count_ = 0;
  last_list_id_ = 0;
  digest_ = 0;
  now_ns_ = 0;
  position_ = 0;
}

void MatchingEngine::Impl::Apply(std::int64_t position, std::int64_t timestamp_ns,
                                 std::span<const std::byte> entry) {
  if (rules_ > limits_.newest_rules) [[unlikely]] {
    return;
  }
  now_ns_ = std::max(now_ns_, timestamp_ns);
  const std::uint32_t before = second_;
  second_ = SequencedRequests::SecondOf(now_ns_);
  position_ = position;
  EntryReader reader(entry);
  if (!reader.IsEntry()) {
    return;
  }
  events_.BeginEntry(position_, now_ns_);
  may_start_ = limits_.starts_in_entry;
  if (reached_count_ != 0 || before != second_ || countdowns_.NextDeadlineNs() <= now_ns_ ||
      (contracts_ != nullptr && HasContractWork())) [[unlikely]] {
    OpenEntry(before);
  }
  std::uint16_t index = 0;
  for (auto next = LookAhead(reader); !next.empty(); next = LookAhead(reader)) {
    for (const Upcoming& upcoming : next) {
      ApplyCommand(index++, upcoming);
    }
  }
  if (has_new_sizes_) [[unlikely]] {
    TakeNewSizes();
  }
  if (new_rules_ != rules_) [[unlikely]] {
    TakeNewRules();
  }
}

void MatchingEngine::Impl::NameSymbol(std::span<const std::byte> command) {
  context_.symbol_id = SymbolNamedBy(command);
  symbol_ = FindSymbol(context_.symbol_id);
}

void MatchingEngine::Impl::RejectCommand(RejectReason reason, std::span<const std::byte> command) {
  NameSymbol(command);
  events_.WriteReject(SymbolSequence(), reason, 0, {});
}

void MatchingEngine::Impl::ReadContext(std::span<const std::byte> command) {
  ReadCommandHeader(command, context_);
  context_.template_id = ReadMessageHeader(command).template_id;
  context_.symbol_id = 0;
}

void MatchingEngine::Impl::RefuseMalformed(std::uint16_t index, std::span<const std::byte> command,
                                           ShapeError error) {
  context_ = CommandContext{};
  if (command.size() >= kSmallestCommandBytes) {
    ReadContext(command);
  } else if (command.size() >= kMessageHeaderBytes) {
    context_.template_id = ReadMessageHeader(command).template_id;
  }
  events_.BeginCommand(index, context_);
  events_.WriteReject(0,
                      error == ShapeError::kUnknownTemplate ? RejectReason::UNKNOWN_COMMAND
                                                            : RejectReason::MALFORMED_COMMAND,
                      0, {});
  events_.EndCommand();
}

void MatchingEngine::Impl::ApplyCommand(std::uint16_t index, const Upcoming& upcoming) {
  const std::span<const std::byte> command = upcoming.command;
  const bool is_replacement = HasUsualShapeOf<sbe::ReplaceOrder>(command);
  if (!is_replacement && !HasUsualShape(command)) {
    const ShapeError shape = CheckUnusualShape(command);
    if (shape != ShapeError::kNone) {
      RefuseMalformed(index, command, shape);
      return;
    }
  }
  ReadContext(command);
  expected_order_ = upcoming.order;
  events_.BeginCommand(index, context_);

  if ((context_.request_id_high | context_.request_id_low) == 0) {
    ForgetRequests(kForgetPerCommand);
    Dispatch(command);
  } else if (RequestOutcome* const outcome = AdmitRequest(upcoming, command); outcome != nullptr) {
    // The place is known now, so the request is remembered before the command is applied, and the
    // outcome is filled in afterwards.
    outcome->position = position_;
    outcome->command_index = index;
    outcome->template_id = context_.template_id;
    if (const Order* const moved = is_replacement ? RepriceFast(command) : nullptr;
        moved != nullptr) {
      RememberMove(*moved, *outcome);
    } else {
      outcome_.reason = Dispatch(command);
      RememberOutcome(*outcome);
    }
  }
  events_.EndCommand();
}

void MatchingEngine::Impl::RememberOutcome(RequestOutcome& outcome) const {
  outcome.order_id = outcome_.order_id;
  outcome.cumulative_lots = outcome_.cumulative_lots;
  outcome.cumulative_quote = outcome_.cumulative_quote;
  outcome.reason = static_cast<std::uint16_t>(outcome_.reason);
  outcome.order_status = outcome_.order_status;
  static_assert(RejectReason::FUNDS_MISSING <= UINT8_MAX);
  outcome.cancel_reason = static_cast<std::uint8_t>(outcome_.cancel_reason);
}

void MatchingEngine::Impl::RememberMove(const Order& order, RequestOutcome& outcome) {
  const std::int64_t lots = order.CumulativeLots();
  const OrderStatus status = OpenStatus(order);
  outcome.order_id = order.id;
  outcome.cumulative_lots = lots;
  outcome.cumulative_quote = order.cumulative_quote;
  outcome.reason = 0;
  outcome.order_status = status;
  outcome.cancel_reason = 0;
}

RejectReason MatchingEngine::Impl::Dispatch(std::span<const std::byte> command) {
  outcome_ = MatchOutcome{};
  account_ = 0;
  symbol_ = 0;
  switch (context_.template_id) {
    case sbe::NewOrder::sbeTemplateId():
      return NewOrder(command);
    case sbe::CancelOrder::sbeTemplateId():
      return CancelOrder(command);
    case sbe::CancelAll::sbeTemplateId():
      return CancelAll(command);
    case sbe::CancelAllAfter::sbeTemplateId():
      return CancelAllAfter(command);
    case sbe::AmendOrder::sbeTemplateId():
      return AmendOrder(command);
    case sbe::ReplaceOrder::sbeTemplateId():
      return ReplaceOrder(command);
    case sbe::CancelReplace::sbeTemplateId():
      return CancelReplace(command);
    case sbe::PlaceOrderList::sbeTemplateId():
      return PlaceOrderList(command);
    case sbe::CancelOrderList::sbeTemplateId():
      return CancelOrderList(command);
    case sbe::Tick::sbeTemplateId():
      ForgetRequests(kForgetPerTick);
      return RejectReason::NONE;
    default:
      return DispatchAdmin(command);
  }
}

MatchingEngine::MatchingEngine(const EngineLimits& engine_limits, EventSink& sink)
    : settings_(engine_limits),
      sink_(sink),
      impl_(std::make_unique<Impl>(engine_limits, sink)),
      // Only the request table, because each command may take a new place there. Everything else is
      // small or is reused.
      needed_soon_(engine_limits.prefault ? std::span<const std::byte>()
                                          : impl_->MemoryForRequests(1'000'000)) {}

MatchingEngine::~MatchingEngine() = default;

void MatchingEngine::WriteImage() { impl_->WriteImage(); }

void MatchingEngine::Apply(std::int64_t position, std::int64_t timestamp_ns,
                           std::span<const std::byte> entry) {
  impl_->Apply(position, timestamp_ns, entry);
  if (impl_->is_outgrown()) [[unlikely]] {
    Grow();
  }
}

void MatchingEngine::OnLeadership(std::int64_t term, std::int32_t /*leader*/) {
  impl_->OnLeadership(term);
}

bool MatchingEngine::WriteSnapshot(SnapshotWriter& writer) const {
  return impl_->WriteSnapshot(writer);
}

std::uint64_t MatchingEngine::Digest() const { return impl_->Digest(); }

std::int64_t MatchingEngine::NextDeadlineNs() const { return impl_->NextDeadlineNs(); }

void MatchingEngine::Query(std::span<const std::byte> query) const { impl_->Query(query); }

bool MatchingEngine::HasAccount(AccountId account) const {
  return impl_->HasAccount(account.value());
}

// This may run while the engine moves into larger pools. It then reserves memory in the old ones,
// which does no harm.
bool MatchingEngine::PrefaultMemory() {
  return lockstep::PrefaultMemory(needed_soon_, taken_ahead_);
}

Status MatchingEngine::Audit() const { return impl_->Audit(); }

}  // namespace lockstep
