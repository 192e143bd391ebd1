#include "services/edge/stream_balances.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "gateway/api/crossings.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "services/edge/balance_sums.h"
#include "services/edge/crossings_check.h"
#include "services/edge/merged_read.h"
#include "services/edge/socket_messages.h"

namespace lockstep {
namespace {

constexpr BalanceMembers kMembers{.asset = "a", .free = "f", .locked = "l"};
// A node serves 200 reads a second.
constexpr std::int64_t kReadIntervalNs = 6 * kNsPerMs;

}  // namespace

std::optional<BalanceEvent> ReadBalanceEvent(const std::string& cluster, std::string_view text) {
  // The event's first member decides, so that the many other events need no parsing.
  if (!ReadResponseHead(text).has_crossings) {
    return std::nullopt;
  }
  const rapidjson::Document message = ParseJson(text);
  const rapidjson::Value* const fields = FindJsonMember(message, "event");
  if (fields == nullptr || FindJsonMember(*fields, "crossings") == nullptr) {
    return std::nullopt;
  }
  BalanceEvent event{.cluster = cluster};
  JsonReader(message).Take("subscriptionId", event.subscription);
  JsonReader(*fields).Take("E", event.event_time);
  JsonReader(*fields).Take("u", event.update_time);
  const JsonReader crossings(*FindJsonMember(*fields, "crossings"));
  crossings.Take("account", event.account);
  crossings.Take("sequence", event.sequence);
  crossings.Take("migrations", event.migrations);
  crossings.Take("needsRead", event.needs_read);
  AddBalances(FindJsonMember(*fields, "B"), kMembers, event.balances);
  return event;
}

void StreamBalances::OnEvent(BalanceEvent event) {
  if (check_) {
    return waiting_.push_back(std::move(event));
  }
  Note(event);
  if (Follow(event)) {
    return SendChanged();
  }
  check_.emplace(parts_.known);
  ReadSoon();
}

// Clients may ignore an event whose time is before the last one's.
void StreamBalances::Note(const BalanceEvent& event) {
  for (const auto& [asset, balance] : event.balances) {
    changed_.insert(asset);
  }
  latest_.subscription = event.subscription;
  latest_.event_time = std::max(latest_.event_time, event.event_time);
  latest_.update_time = std::max(latest_.update_time, event.update_time);
}

bool StreamBalances::Follow(const BalanceEvent& event) {
  const auto found = wallets_.find(event.cluster);
  if (found == wallets_.end() || found->second.subscription != event.subscription) {
    return false;
  }
  BalanceEvent& wallet = found->second;
  if (event.sequence <= wallet.sequence) {
    return true;  // the read has overtaken it
  }
  if (event.needs_read || event.migrations != wallet.migrations) {
    return false;
  }
  wallet.sequence = event.sequence;
  for (const auto& [asset, balance] : event.balances) {
    wallet.balances[asset] = balance;
  }
  return true;
}

void StreamBalances::ReadSoon() {
  const std::int64_t wait_ns = next_read_ns_ - parts_.clock.MonotonicNs();
  if (wait_ns <= 0) {
    return Read();
  }
  parts_.loop.After(std::chrono::milliseconds(wait_ns / kNsPerMs + 1),
                    [self = shared_from_this()] { self->Read(); });
}

void StreamBalances::Read() {
  next_read_ns_ = parts_.clock.MonotonicNs() + kReadIntervalNs;
  for (const BalanceEvent& event : std::exchange(waiting_, {})) {
    Note(event);
  }
  parts_.read([self = shared_from_this()](const auto& responses) { self->OnRead(responses); });
}

void StreamBalances::OnRead(const std::vector<ClusterResponse>& responses) {
  wallets_.clear();
  CrossingsCheck::Round round;
  bool is_busy = false;
  for (const ClusterResponse& response : responses) {
    if (auto crossings = ParseCrossings(response.crossings)) {
      BalanceEvent& wallet = wallets_[response.cluster];
      const rapidjson::Document result = ParseJson(response.body);
      JsonReader(result).Take("subscriptionId", wallet.subscription);
      AddBalances(FindJsonMember(result, "B"), kMembers, wallet.balances);
      wallet.sequence = crossings->sequence;
      wallet.migrations = crossings->migrations;
      round[response.cluster] = std::move(*crossings);
    } else if (response.status == kHttpUnavailable) {
      is_busy = true;
    } else if (response.status != kHttpOk) {
      round[response.cluster] = std::nullopt;  // release 0.4, whose events pass unchanged
    }
  }
  const bool is_enough =
      !wallets_.empty() && (parts_.allows_partial || round.size() == responses.size());
  if (is_busy || (is_enough && !check_->Accept(std::move(round)))) {
    return ReadSoon();
  }
  corrections_ = check_->Corrections();
  check_.reset();
  if (is_enough) {
    SendChanged();
  } else {
    wallets_.clear();
  }
  for (BalanceEvent& event : std::exchange(waiting_, {})) {
    OnEvent(std::move(event));
  }
}

void StreamBalances::SendChanged() {
  parts_.send(JsonObject([&](JsonWriter& json) {
    json.Field("subscriptionId", latest_.subscription);
    json.BeginObject("event");
    json.Field("e", "outboundAccountPosition");
    json.Field("E", latest_.event_time);
    json.Field("u", latest_.update_time);
    json.ObjectsField("B", std::exchange(changed_, {}), [&](const std::string& asset) {
      BalanceSum sum = corrections_[asset];
      for (auto& [cluster, wallet] : wallets_) {
        sum += wallet.balances[asset];
      }
      json.Field("a", asset);
      json.Field("f", FormatSum(sum.free));
      json.Field("l", FormatSum(sum.locked));
    });
    json.EndObject();
  }));
}

}  // namespace lockstep
