#include "services/coordinator/debtor_watch.h"

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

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
  std::uint64_t next = 0;
};

Status ReadDebtorPage(JsonReader& json, DebtorPage& page) {
  json.Take("next", page.next);
  json.ForEach("shortfalls", [&](JsonReader& row) {
    if (row.Flag("frozen")) {
      FrozenCustomer& customer = page.frozen.emplace_back();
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
  }
  is_polling_ = true;
  ReadPage(0);
}

void DebtorWatch::ReadPage(std::uint64_t from) {
  calls_.Call(cluster_, HttpMethod::kGet, "/admin/v1/custody/deposits",
              RestParameters().Add("onlyShortfalls", "true").Add("from", from),
              [this](const HttpResult& response) { OnPage(response.body); });
}

void DebtorWatch::OnPage(const std::string& body) {
  // An error, or an older version's response, counts as an empty page.
  DebtorPage page =
      ReadJson<DebtorPage>(body, "a list of shortfalls", ReadDebtorPage).value_or(DebtorPage());
  std::erase_if(page.frozen, [this](const FrozenCustomer& customer) {
    return !queued_.insert(customer.account).second;
  });
  const auto go_on = [this, next = page.next](bool is_queued) {
    if (!is_queued) {
      queued_.clear();
    }
    is_polling_ = is_queued && next != 0;
    if (is_polling_) {
      ReadPage(next);
    }
  };
  if (page.frozen.empty()) {
    return go_on(true);
  }
  actions_.SpreadFreezes(std::move(page.frozen), mark_, go_on);
}

}  // namespace lockstep
