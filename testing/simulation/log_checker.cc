#include "testing/simulation/log_checker.h"

#include <algorithm>
#include <array>
#include <cstring>

#include "base/crc32c.h"
#include "base/limits.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/support/logged_event.h"

namespace lockstep::simulation {
namespace {

// Takes the place of the checksum for a trade id without a public trade.
constexpr std::uint32_t kOffBookSum = 0;

// The checksum of a private event, without the timestamps that gateways add.
std::uint32_t SumWithoutStamps(std::span<const std::byte> event) {
  std::array<std::byte, limits::kMaxEventBytes> copy;
  std::memcpy(copy.data(), event.data(), event.size());
  const std::span<const std::byte> bytes(copy.data(), event.size());
  sbe::ReplyHeader reply = ReplyHeaderOf(bytes);
  reply.matchedNs(0).sentNs(0);
  return Crc32c(testing_support::WithoutEmptyTerms(bytes));
}

bool HasReply(std::uint16_t template_id) {
  return template_id != sbe::Trade::sbeTemplateId() &&
         template_id != sbe::BookUpdate::sbeTemplateId() &&
         template_id != sbe::AuctionReport::sbeTemplateId() &&
         template_id != sbe::MarkPrice::sbeTemplateId();
}

}  // namespace

void LogChecker::OnEntry(Cursor& cursor, std::int64_t log_position, std::int64_t timestamp_ns,
                         std::span<const std::byte> entry, std::uint64_t digest,
                         EventRing::Reader& events) {
  const bool is_first = cursor.next == entries_.size();
  const std::uint64_t before = cursor.next == 0 ? 0 : entries_[cursor.next - 1].hash;
  std::uint32_t sum = Crc32c(entry, Crc32c(std::as_bytes(std::span(&timestamp_ns, 1))));
  if (is_first) {
    ReadCommands(entry);
  }
  events.Poll(
      [&](std::span<const std::byte> event) {
        if (ReadMessageHeader(event).template_id == sbe::BatchEnd::sbeTemplateId()) {
          return;  // contains replica-specific timestamps
        }
        sum = Crc32c(event, sum);
        if (is_first) {
          HandleEvent(event);
        }
      },
      SIZE_MAX);
  const Entry now = {.log_position = log_position,
                     .digest = digest,
                     .hash = (before ^ sum) * 0x9E3779B97F4A7C15U + before};
  if (is_first) {
    entries_.push_back(now);
    CloseEntry();
  } else if (const Entry& known = entries_[cursor.next]; known.log_position != log_position) {
    verdict_.Fail(cursor.name + " executes position " + std::to_string(log_position) +
                  ", another replica had position " + std::to_string(known.log_position) +
                  " there");
  } else if (known.hash != now.hash) {
    verdict_.Fail(cursor.name + " has a different entry or different events at position " +
                  std::to_string(log_position));
  } else if (known.digest != digest) {
    verdict_.Fail(cursor.name + " has a different digest at position " +
                  std::to_string(log_position));
  }
  ++cursor.next;
}

void LogChecker::OnSnapshot(Cursor& cursor, std::int64_t log_position, std::uint64_t digest) {
  const auto after = std::ranges::upper_bound(entries_, log_position, {}, &Entry::log_position);
  cursor.next = static_cast<std::size_t>(after - entries_.begin());
  if (cursor.next != 0 && entries_[cursor.next - 1].digest != digest) {
    verdict_.Fail(cursor.name + " has a different digest after the snapshot at position " +
                  std::to_string(log_position));
  }
}

// ---- the first execution of an entry ----

LogChecker::Result LogChecker::ResultOf(std::span<const std::byte> reject) {
  switch (Decode<sbe::Reject>(reject).reason()) {
    case sbe::RejectReason::MALFORMED_COMMAND:
    case sbe::RejectReason::REQUEST_ID_REUSED:
    case sbe::RejectReason::REQUEST_TABLE_FULL:
    case sbe::RejectReason::REQUEST_ID_TOO_OLD:
      return Result::kRefused;
    case sbe::RejectReason::SYMBOL_MOVES:
      return Result::kUndecided;
    default:
      return Result::kRejected;
  }
}

void LogChecker::ReadCommands(std::span<const std::byte> entry) {
  requests_.clear();
  messages_.clear();
  EntryReader reader(entry);
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    const sbe::CommandHeader header(SbeBuffer(command.data()), kMessageHeaderBytes, command.size(),
                                    sbe::CommandHeader::sbeSchemaVersion());
    messages_.push_back(command);
    requests_.push_back({.account = AccountId(header.account()),
                         .id = {header.requestIdHigh(), header.requestIdLow()}});
  }
  commands_ += requests_.size();
  outcomes_.assign(requests_.size(), Result::kNone);
}

void LogChecker::HandleEvent(std::span<const std::byte> event) {
  const std::uint16_t template_id = ReadMessageHeader(event).template_id;
  const sbe::EventHeader header = EventHeaderOf(event);
  // Triggered orders trade at the start of an entry; no command causes those events.
  const bool has_command = header.commandIndex() < outcomes_.size();
  if (has_command && outcomes_[header.commandIndex()] == Result::kNone) {
    outcomes_[header.commandIndex()] = template_id == sbe::Reject::sbeTemplateId() ? ResultOf(event)
                                       : template_id == sbe::RequestReplayed::sbeTemplateId()
                                           ? Result::kReplayed
                                           : Result::kExecuted;
  }
  if (HasReply(template_id)) {
    if (const std::uint64_t sequence = ReplyHeaderOf(event).privateSequence(); sequence != 0) {
      HandleNumbered(event, header.account(), sequence);
    }
  }
  books_.transfer_book.OnEvent(cluster_, event);
  positions_.OnEvent(event);
  for (const Observer& observer : observers_) {
    observer(has_command ? messages_[header.commandIndex()] : std::span<const std::byte>(), event);
  }
  if (template_id == sbe::Trade::sbeTemplateId()) {
    ++trades_;
    HandleTrade(event);
  } else if (template_id == sbe::HoldingUpdate::sbeTemplateId()) {
    if (const auto update = Decode<sbe::HoldingUpdate>(event);
        update.closedQuantity() != 0 && update.tradeId() != 0) {
      trade_sums_[header.symbol()].push_back(kOffBookSum);
    }
  } else if (template_id == sbe::RulesActivated::sbeTemplateId()) {
    rules_ = Decode<sbe::RulesActivated>(event).rules();
  } else if (template_id == sbe::MoveReport::sbeTemplateId()) {
    for (const MigratedOrder& order :
         books_.migrations.OnReport(cluster_, messages_.at(header.commandIndex()), event)) {
      accounts_[order.account].balances[order.locked_asset] += order.locked;
    }
  } else if (template_id == sbe::BookUpdate::sbeTemplateId() &&
             (header.flags() & kEventImage) != 0) {
    HandleMigratedOrder(event);
  } else if (template_id == sbe::SymbolDefinition::sbeTemplateId()) {
    auto symbol = Decode<sbe::SymbolDefinition>(event);
    symbols_[symbol.symbol()] = {symbol.baseAsset(), symbol.quoteAsset()};
  } else if (template_id == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(event);
    const auto [base, quote] = symbols_.at(header.symbol());
    SetBalance(header.account(), base, report.baseFree() + report.baseLocked());
    SetBalance(header.account(), quote, report.quoteFree() + report.quoteLocked());
    if (report.fee() != 0 && !positions_.IsContract(header.symbol())) {
      totals_[report.feeAsset()] += report.fee();
    }
  } else if (template_id == sbe::BalanceUpdate::sbeTemplateId()) {
    auto update = Decode<sbe::BalanceUpdate>(event);
    SetBalance(header.account(), update.asset(), update.free() + update.locked());
    if (update.alreadyApplied() == 0) {
      totals_[update.asset()] -= update.change();
    }
  }
}

void LogChecker::HandleMigratedOrder(std::span<const std::byte> update) {
  auto codec = Decode<sbe::BookUpdate>(update);
  if (codec.action() == sbe::BookAction::REMOVE) {
    const MigratedOrder order = books_.migrations.OnDeparture(
        cluster_, messages_.at(EventHeaderOf(update).commandIndex()), codec.orderId());
    accounts_[order.account].balances[order.locked_asset] -= order.locked;
  }
}

void LogChecker::HandleTrade(std::span<const std::byte> event) {
  const std::uint64_t id = Decode<sbe::Trade>(event).tradeId();
  const std::uint32_t symbol = EventHeaderOf(event).symbol();
  std::vector<std::uint32_t>& sums =
      symbol == kMigratingSymbol ? books_.migrations.trades() : trade_sums_[symbol];
  if (id != sums.size() + 1) {
    verdict_.Fail("trade " + std::to_string(id) + " follows trade " + std::to_string(sums.size()));
  }
  sums.push_back(Crc32c(event));
}

bool LogChecker::HasTrade(std::span<const std::byte> trade) const {
  const std::uint64_t id = Decode<sbe::Trade>(trade).tradeId();
  const auto sums = trade_sums_.find(EventHeaderOf(trade).symbol());
  return sums != trade_sums_.end() && id != 0 && id <= sums->second.size() &&
         sums->second[id - 1] == Crc32c(trade);
}

bool LogChecker::IsOffBook(std::uint32_t symbol, std::uint64_t trade_id) const {
  const auto sums = trade_sums_.find(symbol);
  return sums != trade_sums_.end() && trade_id != 0 && trade_id <= sums->second.size() &&
         sums->second[trade_id - 1] == kOffBookSum;
}

void LogChecker::SetBalance(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  std::int64_t& balance = accounts_[account].balances[asset];
  totals_[asset] += amount - balance;
  balance = amount;
}

void LogChecker::HandleNumbered(std::span<const std::byte> event, std::uint64_t account,
                                std::uint64_t sequence) {
  std::vector<std::uint32_t>& events = accounts_[account].events;
  if (sequence != events.size() + 1) {
    verdict_.Fail("account " + std::to_string(account) + " has the private sequence " +
                  std::to_string(sequence) + " after " + std::to_string(events.size()));
    return;
  }
  events.push_back(SumWithoutStamps(event));
}

void LogChecker::CloseEntry() {
  for (const auto& [asset, total] : totals_) {
    if (total != 0) {
      verdict_.Fail("asset " + std::to_string(asset) + " has " + std::to_string(total) +
                    " units more than were paid in, at position " +
                    std::to_string(entries_.back().log_position));
    }
  }
  for (std::size_t i = 0; i < requests_.size(); ++i) {
    const Request& request = requests_[i];
    if (request.id.IsNone() || outcomes_[i] == Result::kReplayed ||
        outcomes_[i] == Result::kUndecided) {
      continue;
    }
    if (books_.requests.forbidden.contains(request)) {
      verdict_.Fail(request.Name() + " was executed after being reported as never executed");
    }
    if (!books_.requests.results.emplace(request, outcomes_[i]).second &&
        outcomes_[i] != Result::kRefused) {
      verdict_.Fail(request.Name() + " was executed twice");
    }
    if (const auto cursor = books_.requests.in_order.find(request);
        cursor != books_.requests.in_order.end()) {
      std::uint64_t& last = last_executed_[request.account.value()];
      if (cursor->second < last) {
        verdict_.Fail(request.Name() + " was executed after a later request");
      }
      last = cursor->second;
    }
  }
}

// ---- what clients learn ----

void LogChecker::OnOutcome(AccountId account, const RequestId& id, Outcome outcome) {
  const Request request = {.account = account, .id = id};
  const auto known = books_.requests.results.find(request);
  const Result result = known == books_.requests.results.end() ? Result::kNone : known->second;
  switch (outcome) {
    case Outcome::kExecuted:
      if (result != Result::kExecuted) {
        verdict_.Fail(request.Name() + " was acknowledged, but the log does not have it");
      }
      return;
    case Outcome::kRejected:
      if (result != Result::kRejected && result != Result::kRefused) {
        verdict_.Fail(request.Name() + " was rejected, but not in the log");
      }
      return;
    case Outcome::kReplayed:
      if (result == Result::kNone) {
        verdict_.Fail(request.Name() + " was reported as a duplicate, but it was the first");
      }
      return;
    case Outcome::kMoved:  // the client sends it to another cluster
      return;
    case Outcome::kRefused:
    case Outcome::kNeverExecuted:
      if (result != Result::kNone) {
        verdict_.Fail(request.Name() + " was executed, but reported as never executed");
      }
      books_.requests.forbidden.insert(request);
      return;
    case Outcome::kUnknown:
      return;
  }
}

void LogChecker::OnPrivateEvent(std::span<const std::byte> message) {
  const std::uint64_t sequence = ReplyHeaderOf(message).privateSequence();
  const std::uint64_t account = EventHeaderOf(message).account();
  Account& of = accounts_[account];
  const std::vector<std::uint32_t>& events = of.events;
  of.reported = std::max(of.reported, sequence);
  if (sequence > events.size()) {
    verdict_.Fail("account " + std::to_string(account) + " has received event " +
                  std::to_string(sequence) + ", which the log does not have");
  } else if (sequence != 0 && events[sequence - 1] != SumWithoutStamps(message)) {
    verdict_.Fail("account " + std::to_string(account) + " has received event " +
                  std::to_string(sequence) + " with content that differs from the log");
  }
}

}  // namespace lockstep::simulation
