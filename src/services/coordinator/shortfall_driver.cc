#include "services/coordinator/shortfall_driver.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "client/routing/shortfall_board.h"
#include "net/http_request.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/shortfall_list.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {
namespace {

constexpr const char* kShortfallsPath = "/admin/v1/transfers/shortfalls";
// These count polling intervals. A cluster that is silent for longer than an election gets only a
// moment to show that it is back.
constexpr std::uint64_t kMaxSourceSilence = 15;
constexpr std::uint64_t kSilentSourceWait = 3;
constexpr std::uint64_t kMaxRoundAge = 50;
constexpr std::int64_t kWatchIntervalNs = 100 * kNsPerMs;
constexpr std::int64_t kWatchBurstNs = 100 * kWatchIntervalNs;
// A node of release 0.4 refuses to wait for shortfalls.
constexpr std::int64_t kWatchRetryNs = 2 * kNsPerSecond;
// Allows for the time that a request takes to its source.
constexpr std::int64_t kSearchMarginMs = 20;

}  // namespace

struct ShortfallDriver::Round {
  std::string target;
  std::vector<std::string> sources;  // still to be asked, from the back
  std::vector<WalletShortfall> missing;
  std::map<std::uint64_t, bool> has_funds;          // by shortfall id: whether any may have come
  std::map<std::string, std::uint64_t> in_transit;  // the last transfer of each source
  bool is_asking = true;
  std::int64_t first_asked_ns = 0;
  std::uint64_t age = 0;
  std::uint64_t asks_until_age = kMaxRoundAge;
};

void ShortfallDriver::OnInterval(const std::vector<std::string>& clusters) {
  std::map<std::string, std::uint64_t> silences;
  for (const std::string& cluster : clusters) {
    silences[cluster] = silences_[cluster] + 1;
  }
  silences_ = std::move(silences);
  std::erase_if(rounds_, [](const auto& round) { return ++round->age > kMaxRoundAge; });
  for (const auto& round : rounds_) {
    round->is_asking = round->is_asking && round->age <= round->asks_until_age;
  }
  ReportFinished();
}

void ShortfallDriver::OnList(const std::string& cluster, const TransferList& list) {
  const bool is_first_of_interval = std::exchange(silences_[cluster], 0) != 0;
  // Another Coordinator may have delivered the transfers.
  for (const ClusterPair& pair : list.clusters) {
    OnReceived(cluster, pair.cluster, pair.last_received);
  }
  if (list.has_shortfalls && is_first_of_interval) {
    Begin(cluster);
  } else if (is_first_of_interval) {
    Watch(cluster);
  }
}

void ShortfallDriver::Watch(const std::string& target) {
  if (clock_.MonotonicNs() < next_watch_ns_[target] || !watched_.insert(target).second) {
    return;
  }
  RestParameters parameters;
  parameters.Add("awaitShortfalls", "true");
  calls_.Send(
      target, HttpMethod::kGet, "/admin/v1/transfers", std::move(parameters),
      [this, target](const std::string& body) {
        watched_.erase(target);
        if (const auto list = ParseTransferList(body); list && list->has_shortfalls) {
          std::int64_t& next_ns = next_watch_ns_[target];
          next_ns = std::max(next_ns, clock_.MonotonicNs() - kWatchBurstNs) + kWatchIntervalNs;
          Begin(target);
        } else if (list && silences_.contains(target)) {
          Watch(target);
        }
      },
      [this, target](const std::string&) {
        watched_.erase(target);
        next_watch_ns_[target] = clock_.MonotonicNs() + kWatchRetryNs;
      });
}

void ShortfallDriver::Begin(const std::string& target) {
  const auto on_taken = [this, target](const std::string& body) {
    auto taken = ParseShortfallList(body);
    if (!taken || taken->empty()) {
      return;
    }
    if (taken->size() >= ShortfallBoard::kMaxTaken) {
      Begin(target);
    }
    const auto round = std::make_shared<Round>();
    round->target = target;
    round->missing = std::move(*taken);
    for (const WalletShortfall& shortfall : round->missing) {
      round->has_funds[shortfall.id] = false;
    }
    for (const auto& [cluster, silence] : silences_) {
      if (cluster != target) {
        round->sources.push_back(cluster);
      }
    }
    // A cluster that has missed a poll is asked last.
    std::ranges::stable_sort(round->sources, std::greater(), [this](const std::string& cluster) {
      return std::max<std::uint64_t>(silences_[cluster], 1);
    });
    rounds_.push_back(round);
    AskNext(round);
  };
  calls_.Send(target, HttpMethod::kPost, kShortfallsPath, {}, on_taken, [](const std::string&) {});
}

void ShortfallDriver::AskNext(const std::shared_ptr<Round>& round) {
  if (round->missing.empty() || round->sources.empty() || round->age > round->asks_until_age) {
    round->is_asking = false;
    return ReportFinished();
  }
  const std::string source = std::move(round->sources.back());
  round->sources.pop_back();
  const auto silence = silences_.find(source);
  const bool is_silent = silence == silences_.end() || silence->second > kMaxSourceSilence;
  if (is_silent) {
    round->asks_until_age = std::min(round->asks_until_age, round->age + kSilentSourceWait);
  }
  if (const std::int64_t now_ns = clock_.MonotonicNs(); round->first_asked_ns == 0) {
    round->first_asked_ns = now_ns;
  } else {
    for (WalletShortfall& shortfall : round->missing) {
      shortfall.searched_ms = (now_ns - round->first_asked_ns) / kNsPerMs + kSearchMarginMs;
    }
  }
  RestParameters parameters;
  parameters.Add("target", round->target);
  parameters.Add("list",
                 JsonObject([&](JsonWriter& json) { WriteShortfallList(json, round->missing); }));
  calls_.Send(
      source, HttpMethod::kPost, "/admin/v1/transfers/out", std::move(parameters),
      [this, round, source](const std::string& body) {
        if (const auto results = ParseTransferResults(body)) {
          OnSent(*round, source, *results);
        }
        AskNext(round);
      },
      [this, round, is_silent](const std::string&) {
        // The source may have the funds, and may respond next time.
        for (const WalletShortfall& shortfall : round->missing) {
          round->has_funds[shortfall.id] |= !is_silent;
        }
        AskNext(round);
      });
}

void ShortfallDriver::OnSent(Round& round, const std::string& source,
                             const std::vector<TransferResult>& results) {
  for (std::size_t i = 0; i < std::min(results.size(), round.missing.size()); ++i) {
    round.has_funds[round.missing[i].id] |= results[i].is_in_transit;
    if (results[i].units > 0) {
      round.missing[i].units -= results[i].units;
      round.has_funds[round.missing[i].id] = true;
      std::uint64_t& last = round.in_transit[source];
      last = std::max(last, results[i].number);
    }
  }
  std::erase_if(round.missing, [](const WalletShortfall& rest) { return rest.units <= 0; });
  if (round.in_transit.contains(source)) {
    on_sent_(source);
  }
}

void ShortfallDriver::OnReceived(const std::string& target, const std::string& source,
                                 std::uint64_t number) {
  for (const auto& round : rounds_) {
    const auto last = round->in_transit.find(source);
    if (round->target == target && last != round->in_transit.end() && last->second <= number) {
      round->in_transit.erase(last);
    }
  }
  ReportFinished();
}

void ShortfallDriver::ReportFinished() {
  std::erase_if(rounds_, [this](const std::shared_ptr<Round>& round) {
    if (round->is_asking || !round->in_transit.empty()) {
      return false;
    }
    std::map<std::string, std::string> lists;
    for (const auto& [id, has_funds] : round->has_funds) {
      std::string& list = lists[has_funds ? "arrived" : "empty"];
      list.append(list.empty() ? "" : ",").append(std::to_string(id));
    }
    RestParameters parameters;
    for (const auto& [name, list] : lists) {
      parameters.Add(name, list);
    }
    const auto ignore = [](const std::string&) {};
    calls_.Send(round->target, HttpMethod::kPost, kShortfallsPath, std::move(parameters), ignore,
                ignore);
    Watch(round->target);
    return true;
  });
}

}  // namespace lockstep
