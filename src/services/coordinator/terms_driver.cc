#include "services/coordinator/terms_driver.h"

#include <algorithm>
#include <chrono>
#include <span>
#include <utility>

#include "admin/actions/admin_error.h"
#include "base/logging.h"
#include "client/rest/rest_request.h"
#include "lockstep_sbe/AccountStatus.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kTermsInterval{1'000};
// A cluster's revision does not cover its settings, and the freezes that its engine has made.
constexpr int kPollsPerFullRead = 60;
// The store serves one task at a time, and deliveries must get their turn.
constexpr std::size_t kMaxStatusesPerPoll = 1'000;

struct TermsPage {
  std::uint64_t revision = 0;
  std::uint64_t mark = 0;
  std::uint64_t next = 0;
  std::vector<CustomerTerm> terms;
  ClusterLimits limits;
};

Status ReadTermsPage(JsonReader& json, TermsPage& page) {
  json.Take("revision", page.revision);
  json.Take("lastAction", page.mark);
  json.Take("next", page.next);
  json.ForEach("limits",
               [&](JsonReader& row) { page.limits.rates[row.Text("name")] = row.Number("value"); });
  json.ForEach("marketMakers", [&](JsonReader& row) {
    page.limits.market_makers[row.Number("accountId")] = row.Number("factor");
  });
  auto terms = ParseTerms(json.Text("terms"));
  if (!terms) {
    return {StatusCode::kCorruption, "a term is malformed"};
  }
  page.terms = *std::move(terms);
  return Status::Ok();
}

bool HasErrorOf(const HttpResult& response, AdminErrorKind kind) {
  const rapidjson::Document body = ParseJson(response.body);
  return JsonReader(body).Number("code") == MakeAdminError(kind).code;
}

Status TermsOutage(const std::string& cluster, const HttpResult& response) {
  return {StatusCode::kUnavailable, "cluster " + cluster + ": " + response.body};
}

}  // namespace

TermsDriver::TermsDriver(IoThread& loop, OperatorCalls& calls, ActionDriver& actions)
    : calls_(calls), actions_(actions) {
  if (calls_.MaySend()) {
    loop.Every(kTermsInterval, [this] { Poll(); });
  }
}

void TermsDriver::Follow(const PartitionMap& map) {
  const auto has_left = [&](const auto& entry) { return map.FindCluster(entry.first) == nullptr; };
  for (const PartitionCluster& cluster : map.clusters) {
    watched_.try_emplace(cluster.name);
  }
  if (std::erase_if(watched_, has_left) != 0) {
    std::erase_if(known_, has_left);
    std::erase_if(refusals_, has_left);
    Plan();
  }
}

void TermsDriver::Poll() {
  for (auto& [name, watched] : watched_) {
    if (watched_.size() < 2 || std::exchange(watched.is_busy, true)) {
      continue;
    }
    const Done end = [this, name](const Status& status) {
      if (const auto found = watched_.find(name); found != watched_.end()) {
        found->second.is_busy = false;
        if (status.code() == StatusCode::kUnavailable) {
          found->second.revision = 0;
        }
      }
    };
    if (++watched.polls % kPollsPerFullRead == 0) {
      watched.revision = 0;
      watched.settled.clear();  // another Coordinator may have queued a stale status, and died
    }
    Read(name, watched.revision, [this, name, end](const Status& read) {
      read.ok() ? SpreadStatuses(name, [this, name, end] { Deliver(name, end); }) : end(read);
    });
  }
}

void TermsDriver::Prepare(const std::string& source, const std::string& target, const Done& done) {
  const Done on_both = [this, source, target, done](const Status& read) {
    if (!read.ok() || !known_.contains(source) || !known_.contains(target)) {
      return done(read);
    }
    const std::string limit = FindLowerLimit(known_[source].limits, known_[target].limits);
    limit.empty() ? Deliver(target, done)
                  : done({StatusCode::kInvalidArgument, "it has a lower " + limit});
  };
  Read(source, 0, [this, target, on_both, done](const Status& read) {
    read.ok() ? Read(target, 0, on_both) : done(read);
  });
}

void TermsDriver::Read(const std::string& cluster, std::uint64_t known_revision, const Done& done) {
  ReadTerms(std::make_shared<Reading>(
                Reading{.cluster = cluster, .done = done, .known_revision = known_revision}),
            0);
}

void TermsDriver::ReadTerms(const std::shared_ptr<Reading>& reading, std::uint64_t from) {
  const auto on_page = [this, reading, from](const HttpResult& response) {
    const auto page = ReadJson<TermsPage>(response.body, "a list of terms", ReadTermsPage);
    if (!page) {
      const bool is_older =
          response.status == 404 || HasErrorOf(response, AdminErrorKind::kUnderOlderRules);
      return reading->done(is_older ? Status::Ok() : TermsOutage(reading->cluster, response));
    }
    if (from == 0) {
      reading->revision = page->revision;
      reading->found.mark = page->mark;
    }
    if (reading->revision == reading->known_revision) {
      return reading->done(Status::Ok());
    }
    reading->found.limits = page->limits;
    for (const CustomerTerm& term : page->terms) {
      reading->found.Add(term);
    }
    page->next != 0 ? ReadTerms(reading, page->next) : ReadFreezes(reading, 0);
  };
  calls_.Call(reading->cluster, HttpMethod::kGet, kTermsPath,
              RestParameters().Add("from", from).Add("revision", reading->known_revision), on_page);
}

void TermsDriver::ReadFreezes(const std::shared_ptr<Reading>& reading, std::uint64_t from) {
  const auto on_page = [this, reading](const HttpResult& response) {
    const auto page = ParseAccountList(response.body);
    if (!page || !watched_.contains(reading->cluster)) {
      return reading->done(TermsOutage(reading->cluster, response));
    }
    for (const ListedAccount& account : page->accounts) {
      reading->found.frozen.insert(account.id);
    }
    if (page->next != 0) {
      return ReadFreezes(reading, page->next);
    }
    watched_[reading->cluster].revision = reading->revision;
    known_[reading->cluster] = std::move(reading->found);
    Plan();
    reading->done(Status::Ok());
  };
  calls_.Call(reading->cluster, HttpMethod::kGet, kAccountListPath,
              RestParameters().Add("disabled", "true").Add("from", from), on_page);
}

void TermsDriver::Plan() {
  TermsPlan plan = PlanTerms(known_, known_.size() == watched_.size());
  std::erase_if(refusals_, [&](const auto& refusal) { return plan.copies[refusal.first].empty(); });
  for (const auto& [cluster, reason] : refusals_) {
    plan.differences.insert(std::string("cluster ").append(cluster).append(": ").append(reason));
  }
  for (const std::string& difference : plan.differences) {
    if (!plan_.differences.contains(difference)) {
      LogWarning("terms", "{}", difference);
    }
  }
  plan_ = std::move(plan);
  difference_count_ = plan_.differences.size();
}

void TermsDriver::SpreadStatuses(const std::string& cluster, const std::function<void()>& done) {
  const auto known = known_.find(cluster);
  if (known == known_.end()) {
    return done();
  }
  std::vector<AccountDecision> decisions;
  const auto& terms = known->second.terms;
  const auto& settled = watched_[cluster].settled;
  for (auto at = terms.lower_bound({sbe::TermKind::STATUS, 0}); at != terms.end(); ++at) {
    const CustomerTerm& term = at->second;
    if (const auto seen = settled.find(term.subject);
        term.kind == sbe::TermKind::STATUS &&
        (seen == settled.end() || seen->second != term.changed_ns)) {
      decisions.push_back({.account = term.subject,
                           .changed_ns = term.changed_ns,
                           .is_frozen = term.amount == sbe::AccountStatus::DISABLED});
    }
  }
  if (decisions.empty()) {
    return done();
  }
  // A long past must not delay a new freeze.
  std::ranges::sort(decisions, std::greater(), &AccountDecision::changed_ns);
  decisions.resize(std::min(decisions.size(), kMaxStatusesPerPoll));
  const auto on_settled = [this, cluster, done](const std::vector<AccountDecision>& list) {
    if (const auto found = watched_.find(cluster); found != watched_.end()) {
      for (const AccountDecision& decision : list) {
        found->second.settled[decision.account] = decision.changed_ns;
      }
    }
    done();
  };
  actions_.SpreadDecisions(cluster, known->second.mark, std::move(decisions), on_settled);
}

void TermsDriver::Deliver(const std::string& cluster, const Done& done) {
  Send(cluster,
       std::make_shared<std::vector<CustomerTerm>>(std::exchange(plan_.copies[cluster], {})), 0,
       Status::Ok(), done);
}

void TermsDriver::Send(const std::string& cluster,
                       const std::shared_ptr<std::vector<CustomerTerm>>& copies, std::size_t from,
                       const Status& outcome, const Done& done) {
  const auto batch =
      std::span(*copies).subspan(from, std::min(kMaxTermCopies, copies->size() - from));
  if (batch.empty()) {
    return done(outcome);
  }
  const auto on_response = [=, this, next = from + batch.size()](const HttpResult& response) {
    if (HasErrorOf(response, AdminErrorKind::kUnknownAsset)) {
      const std::string& reason = refusals_[cluster] = "it lacks the asset of the fee tiers";
      return Send(cluster, copies, next, {StatusCode::kInvalidArgument, reason}, done);
    }
    if (HasErrorOf(response, AdminErrorKind::kExchangeFull)) {
      // Those accounts cannot trade there, so they do not hold up a migration.
      refusals_[cluster] = "it has no room for the accounts with special fees";
    } else if (response.status != kHttpOk) {
      return done(TermsOutage(cluster, response));
    }
    Send(cluster, copies, next, outcome, done);
  };
  calls_.Call(cluster, HttpMethod::kPost, kTermsPath,
              RestParameters().Add("terms", FormatTerms(batch)), on_response);
}

}  // namespace lockstep
