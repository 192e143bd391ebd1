#include "testing/continuity/response_checker.h"

#include <fmt/format.h>

#include <cstddef>
#include <iterator>

#include "base/time_units.h"
#include "net/client/http_response.h"
#include "net/http_request.h"
#include "protocol/text/transfer_list.h"
#include "protocol/timeline/log_point.h"
#include "testing/continuity/api_calls.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {
namespace {

std::string SentParameter(const HttpCall& call, std::string_view name) {
  std::string text = ParameterOf(call.body.empty() ? call.target : call.body, name);
  for (std::size_t at = text.find('%'); at != std::string::npos; at = text.find('%', at + 1)) {
    text.replace(at, 3, 1, static_cast<char>(std::stoi(text.substr(at + 1, 2), nullptr, 16)));
  }
  return text;
}

}  // namespace

void ResponseChecker::OnLoss(ClusterSites& cluster, bool is_silent) {
  losses_[cluster.host().name()] = {.wall_ns = Sim().wall_ns(),
                                    .position = std::ssize(cluster.state().log),
                                    .is_unheard = is_silent,
                                    .stops_transfers = true,
                                    .stops_withdrawals = true,
                                    .stops_orders = cluster.state().closes_markets};
}

void ResponseChecker::OnResponse(const std::string& server, const HttpCall& call,
                                 const HttpResult& result) {
  const std::string_view path = std::string_view(call.target).substr(0, call.target.find('?'));
  if (result.status != kHttpOk || path.starts_with("/cluster")) {
    return;
  }
  for (ClusterSites& cluster : world_.clusters) {
    if (cluster.host().name() == server) {
      FollowLoss(cluster, path, call);
      if (path == "/admin/v1/transfers/out" && result.body.contains(R"("state":"SENT")")) {
        world_.report.Count("funded order");
        CheckRefusals(cluster, "/sapi/v1/asset/transfer", call);
      } else if (call.method != HttpMethod::kGet) {
        CheckRefusals(cluster, path, call);
        CheckIds(cluster, path, call, result.body);
        CheckRepairs(path, call);
      }
    } else if (cluster.old_site() != nullptr && cluster.old_site()->name() == server &&
               path.ends_with("/order")) {
      world_.report.Count("order on an old site");
    }
  }
}

void ResponseChecker::FollowLoss(ClusterSites& cluster, std::string_view path,
                                 const HttpCall& call) {
  Loss& loss = losses_[cluster.host().name()];
  if (loss.is_unheard) {
    const auto seen = LogPoint::Parse(FindHeader(call.headers, kPointHeader));
    if (seen && seen->position > loss.position && seen->time_ns < loss.wall_ns &&
        seen->time_ns > cluster.state().log[static_cast<std::size_t>(loss.position) - 1]->time_ns) {
      world_.report.Count("witnessed rollback");
      loss.is_unheard = false;
      loss.wall_ns = Sim().wall_ns();
    }
  }
  if (path == "/admin/v1/timeline") {
    const std::string step = SentParameter(call, "step");
    loss.stops_transfers &= step != "PROCEED" && step != "RESUME";
    loss.stops_withdrawals &= step != "RESUME";
    loss.stops_orders &= step != "RESUME";
  }
}

void ResponseChecker::CheckRefusals(ClusterSites& cluster, std::string_view path,
                                    const HttpCall& call) {
  const Loss& loss = losses_[cluster.host().name()];
  if (NumberOf(SentParameter(call, "timestamp")) * kNsPerUs < loss.wall_ns) {
    return;  // perhaps the repeat of an earlier response
  }

  world_.report.Require(
      loss.is_unheard || !((loss.stops_transfers && path == "/sapi/v1/asset/transfer") ||
                           (loss.stops_withdrawals && path.ends_with("/withdraw/apply"))),
      fmt::format("5: {} serves {} before it is reconciled", cluster.name(), path));
  const SiteState& site = cluster.state();
  world_.report.Require(
      !site.waits_for_copy || site.is_waived || !cluster.HasForked() || !loss.stops_withdrawals ||
          !(path.ends_with("/deposit") || path.ends_with("/claim") ||
            path.ends_with("/transfers/in") || path == "/admin/v1/withdrawal"),
      fmt::format("5: {} serves {}, but its second site knows of a loss", cluster.name(), path));
}

void ResponseChecker::CheckIds(ClusterSites& cluster, std::string_view path, const HttpCall& call,
                               const std::string& response) {
  const Loss& loss = losses_[cluster.host().name()];
  if (path == "/admin/v1/transfers/in") {
    const auto sent = ParseTransferList(SentParameter(call, "list")).value();
    const auto results = ParseTransferResults(response).value();
    for (std::size_t i = 0; i < results.size(); ++i) {
      if (const ListedTransfer& transfer = sent.transfers.at(i); results[i].state == "CREDITED") {
        Define(
            fmt::format("transfer {} from {} to {}", transfer.number, SentParameter(call, "source"),
                        cluster.name()),
            {fmt::format("{} {}", transfer.account, transfer.amount), cluster.state().log.back()});
      }
    }
  } else if (path == "/admin/v1/account/orders") {
    Define(fmt::format("action {} on {}", SentParameter(call, "nonce"), cluster.name()),
           {MemberOf(response, "position"), cluster.state().log.back()});
  } else if (path == "/admin/v1/moves/step" && SentParameter(call, "step") == "EXPORT_DONE") {
    world_.report.Count("migration");
  } else if (path.ends_with("/withdraw/apply")) {
    Define("withdrawal " + MemberOf(response, "id"), {call.target, nullptr});
  } else if (path.ends_with("/order") && response.contains("orderId")) {
    const std::string symbol = SentParameter(call, "symbol");
    Define(fmt::format("order {} of {}", MemberOf(response, "orderId"), symbol),
           {call.target, nullptr});
    // A symbol that was listed or has arrived since the loss has no revived orders.
    world_.report.Require(loss.is_unheard || !loss.stops_orders || !loss.stops_transfers ||
                              symbol.starts_with("NEW") ||
                              NumberOf(SentParameter(call, "timestamp")) * kNsPerUs < loss.wall_ns,
                          fmt::format("5: {} trades before it is reconciled", cluster.name()));
  }
}

// The loss of a site neither creates nor destroys money, so it leaves nothing to correct.
void ResponseChecker::CheckRepairs(std::string_view path, const HttpCall& call) {
  const std::string step = path == "/admin/v1/timeline" ? SentParameter(call, "step") : "";
  if (step == "CORRECT" || step == "PAYOUT") {
    world_.report.Count(step == "PAYOUT" ? "corrected payout" : "corrected transfer");
    world_.report.Require(world_.went_behind_offsite,
                          "4: the loss of a site needs the repair " + step);
  }
}

void ResponseChecker::Define(const std::string& id, const Meaning& meaning) {
  Meaning& known = meanings_.try_emplace(id, meaning).first->second;
  if (known.entry != nullptr && known.entry->is_lost) {
    known = meaning;
  }
  world_.report.Require(known.text == meaning.text, "1: " + id + " has a second meaning");
}

}  // namespace lockstep::continuity
