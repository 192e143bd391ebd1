#include "services/coordinator/debtor_watch.h"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kDebtorInterval{1'000};

struct DebtorPage {
  std::vector<FrozenCustomer> frozen;
  std::vector<FrozenCustomer> restricted;
  std::uint64_t next = 0;
};

Status ReadDebtorPage(JsonReader& json, DebtorPage& page) {
  json.Take("next", page.next);
  json.ForEach("shortfalls", [&](JsonReader& row) {
    if (row.Flag("frozen")) {
      FrozenCustomer& customer =
          (row.Flag("restricted") ? page.restricted : page.frozen).emplace_back();
      row.Take("accountId", customer.account);
      row.ForEach("otherAccounts", [&](JsonReader& other) {
        other.Take("accountId", customer.other_accounts.emplace_back());
      });
    }
  });
  return Status::Ok();
}

}  // namespace

DebtorWatch::DebtorWatch(IoThread& loop, OperatorCalls& calls, ActionDriver& actions)
    : calls_(calls), actions_(actions) {
  if (calls_.MaySend()) {
    loop.Every(kDebtorInterval, [this] { Poll(); });
  }
}

void DebtorWatch::Poll() {
  const auto mark = actions_.marks().find(cluster_);
  if (is_polling_ || mark == actions_.marks().end()) {
    return;
  }
  if (std::exchange(mark_, mark->second) != mark->second) {
    queued_.clear();
    spread_.reset();
  }
  restricted_.clear();
  is_polling_ = true;
  ReadPage(0);
}

void DebtorWatch::ReadPage(std::uint64_t from) {
  calls_.Call(cluster_, HttpMethod::kGet, "/admin/v1/custody/deposits",
              RestParameters().Add("onlyShortfalls", "true").Add("from", from),
              [this](const HttpResult& response) {
                is_polling_ = response.status == kHttpOk;  // an error must release nobody
                if (is_polling_) {
                  OnPage(response.body);
                }
              });
}

void DebtorWatch::OnPage(const std::string& body) {
  auto read = ReadJson<DebtorPage>(body, "a list of shortfalls", ReadDebtorPage);
  if (!read) {
    is_polling_ = false;
    return;
  }
  DebtorPage& page = *read;
  for (const FrozenCustomer& customer : page.restricted) {
    restricted_.insert(customer.account);
    restricted_.insert(customer.other_accounts.begin(), customer.other_accounts.end());
  }
  std::erase_if(page.frozen, [this](const FrozenCustomer& customer) {
    return !queued_.insert(customer.account).second;
  });
  const auto go_on = [this, next = page.next](bool is_queued) {
    if (!is_queued) {
      queued_.clear();
      is_polling_ = false;
    } else {
      next != 0 ? ReadPage(next) : EndPoll();
    }
  };
  if (page.frozen.empty()) {
    return go_on(true);
  }
  actions_.SpreadFreezes(std::move(page.frozen), mark_, go_on);
}

void DebtorWatch::EndPoll() {
  if (spread_ == restricted_) {
    is_polling_ = false;
    return;
  }
  // A cluster that has lost entries may have lost a reversal too, so it releases nobody.
  calls_.Call(cluster_, HttpMethod::kGet, kTimelinePath, {}, [this](const HttpResult& response) {
    ClusterFacts facts;
    const bool is_whole = response.status == kHttpOk &&
                          AddTimelinePage(response.body, facts).ok() &&
                          !facts.state.AwaitsReconciliation();
    actions_.SpreadRestrictions(
        restricted_, is_whole ? mark_ : 0, [this, is_whole](bool is_stored) {
          spread_ = is_whole && is_stored ? std::optional(restricted_) : std::nullopt;
          is_polling_ = false;
        });
  });
}

}  // namespace lockstep
