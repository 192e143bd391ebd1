#include "services/edge/released_funding.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "client/routing/partition_map.h"
#include "client/routing/partition_state.h"
#include "gateway/api/cluster_routing.h"
#include "net/io_thread.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// Most transfers arrive within this time. If one takes longer, the next attempt moves a surplus.
constexpr std::chrono::milliseconds kTransferTime{200};

struct Search {
  IoThread& loop;
  ReleasedShortfall request;
  std::map<std::string, std::int64_t> missing = {};                 // units, by asset
  std::vector<std::pair<std::string, std::string>> questions = {};  // source and asset
  bool has_funds = false;
};

void AskNext(const std::shared_ptr<Search>& search) {
  std::erase_if(search->questions,
                [&](const auto& one) { return search->missing[one.second] <= 0; });
  const int attempt = search->request.attempt;
  if (search->questions.empty()) {
    return search->has_funds || attempt > 0
               ? search->loop.After(kTransferTime,
                                    [search, attempt] { search->request.resend(attempt + 1); })
               : search->request.resend(kLastFundingAttempt);
  }
  const std::string source = search->questions.back().first;
  const std::string asset = search->questions.back().second;
  search->questions.pop_back();
  // A cluster takes a second fetch of the same amount for a retry.
  const FundsFetch fetch{search->request.owner, asset, search->missing[asset] + attempt};
  search->request.fetch(source, fetch, [search, asset](const std::string& result) {
    std::int64_t sent = 0;
    JsonReader(ParseJson(result)).Take("units", sent);
    search->missing[asset] -= sent;
    search->has_funds = search->has_funds || sent > 0;
    AskNext(search);
  });
}

}  // namespace

bool FetchShortfall(IoThread& loop, const PartitionState& state, const rapidjson::Value& errors,
                    ReleasedShortfall request) {
  const auto search = std::make_shared<Search>(Search{.loop = loop, .request = std::move(request)});
  for (const rapidjson::Value& error :
       errors.IsArray() ? std::span(errors.Begin(), errors.End()) : std::span(&errors, 1)) {
    if (const rapidjson::Value* const missing = FindJsonMember(error, "missing")) {
      JsonReader reader(*missing);
      std::int64_t& units = search->missing[reader.Text("asset")];
      units =
          std::min(units + std::clamp<std::int64_t>(reader.Number("units"), 0, limits::kMaxAmount),
                   limits::kMaxAmount);
    }
  }
  if (search->missing.empty() || search->request.attempt >= kLastFundingAttempt) {
    return false;
  }
  for (const PartitionCluster& cluster : state.map().clusters) {
    if (cluster.name != search->request.owner && !state.IsDown(cluster.name)) {
      for (const auto& [asset, units] : search->missing) {
        search->questions.emplace_back(cluster.name, asset);
      }
    }
  }
  AskNext(search);
  return true;
}

}  // namespace lockstep
