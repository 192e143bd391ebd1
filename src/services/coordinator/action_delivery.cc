#include "services/coordinator/action_delivery.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/api/cluster_facts.h"
#include "client/rest/rest_request.h"
#include "gateway/api/api_error.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/permissions.h"
#include "protocol/rules.h"
#include "protocol/text/json_reader.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {
namespace {

std::int64_t ErrorCodeIn(const std::string& body) {
  rapidjson::Document document;
  return ParseJson(body, document) ? JsonReader(document).Number("code") : 0;
}

DeliveryState JudgeResponse(const HttpResult& response) {
  if (response.status == kHttpOk) {
    return DeliveryState::kDone;
  }
  const std::int64_t code = ErrorCodeIn(response.body);
  if (code == MakeAdminError(AdminErrorKind::kUnknownAccount).code) {
    return DeliveryState::kNoAccount;
  }
  // An outage, a rate limit, or a problem with the Coordinator's key or clock says nothing about the action.
  const bool is_about_action =
      (response.status == 400 || response.status == 404 || response.status == 409) && code != 0 &&
      code != MakeError(ErrorKind::kOutsideRecvWindow).code &&
      code != MakeError(ErrorKind::kInvalidSignature).code &&
      code != MakeError(ErrorKind::kRejectedApiKey).code;
  return is_about_action ? DeliveryState::kRefused : DeliveryState::kPending;
}

void CallCluster(OperatorCalls& calls, const std::string& cluster, HttpMethod method,
                 std::string_view path, const RestParameters& parameters, const OnDelivery& done) {
  const auto on_response = [cluster, done](const HttpResult& response) {
    rapidjson::Document document;
    done({.cluster = cluster,
          .state = JudgeResponse(response),
          .response = ParseJson(response.body, document) ? response.body : ""});
  };
  calls.Call(cluster, method, path, parameters, on_response);
}

void SendQueued(OperatorCalls& calls, const ActionQueue::Due& due, const std::string& nonce,
                const OnDelivery& done) {
  RestParameters parameters;
  for (const auto& [name, value] : due.action->parameters) {
    parameters.Add(name, value);
  }
  parameters.Add("nonce", nonce);
  CallCluster(calls, due.cluster, due.action->endpoint->method, due.action->endpoint->path,
              parameters, done);
}

// Returns the asset that `action` defines as JSON, if the list has it with the same id and scale.
std::string FindSameAsset(const std::string& list, const QueuedAction& action) {
  rapidjson::Document assets;
  if (!ParseJson(list, assets) || !assets.IsArray()) {
    return {};
  }
  for (const rapidjson::Value& asset : assets.GetArray()) {
    JsonReader reader(asset);
    std::vector names = {reader.Text("asset")};
    reader.Take("formerNames", names);
    if (std::ranges::count(names, action.parameters.at("asset")) != 0 &&
        std::to_string(reader.Number("assetId")) == action.parameters.at("assetId") &&
        std::to_string(reader.Number("scale")) == action.parameters.at("scale")) {
      return SerializeJson(asset);
    }
  }
  return {};
}

// A cluster refuses an asset that it already has, but then the action has reached its goal.
void CheckExistingAsset(OperatorCalls& calls, const QueuedAction& action,
                        const ClusterOutcome& refusal, const OnDelivery& done) {
  CallCluster(calls, refusal.cluster, HttpMethod::kGet, "/admin/v1/assets", {},
              [action, refusal, done](const ClusterOutcome& list) {
                if (list.state == DeliveryState::kPending) {
                  return done(list);
                }
                const std::string asset = FindSameAsset(list.response, action);
                if (asset.empty()) {
                  return done(refusal);
                }
                done({.cluster = list.cluster, .state = DeliveryState::kDone, .response = asset});
              });
}

// A new cluster that has not activated its rules yet cannot freeze an account without a row.
void OpenAndFreeze(OperatorCalls& calls, const ActionQueue::Due& due, const OnDelivery& done) {
  RestParameters parameters;
  parameters.Add("accountId", due.action->parameters.at("accountId"));
  CallCluster(
      calls, due.cluster, HttpMethod::kPost, "/admin/v1/account", parameters,
      [&calls, due, done](const ClusterOutcome& opened) {
        if (opened.state != DeliveryState::kDone &&
            ErrorCodeIn(opened.response) != MakeAdminError(AdminErrorKind::kAlreadyExists).code) {
          return done(opened);
        }
        // The first nonce would get the first response again.
        SendQueued(calls, due, due.action->nonce + "-opened", done);
      });
}

void ExecuteQueued(OperatorCalls& calls, const ActionQueue::Due& due, const OnDelivery& done) {
  SendQueued(calls, due, due.action->nonce, [&calls, due, done](const ClusterOutcome& outcome) {
    const QueuedAction& action = *due.action;
    if (outcome.state == DeliveryState::kRefused &&
        action.endpoint->id == AdminEndpointId::kCreateAsset) {
      CheckExistingAsset(calls, action, outcome, done);
    } else if (outcome.state == DeliveryState::kNoAccount && action.IsFreeze()) {
      OpenAndFreeze(calls, due, done);
    } else if (outcome.state != DeliveryState::kDone && outcome.state != DeliveryState::kPending &&
               action.IsRestriction()) {
      // A cluster under older rules knows no restrictions, and must not let the debtor go on.
      ActionQueue::Due freeze = due;
      freeze.action->parameters["status"] = "DISABLED";
      freeze.action->nonce += "-frozen";
      ExecuteQueued(calls, freeze, done);
    } else {
      done(outcome);
    }
  });
}

}  // namespace

void ReadActionProgress(OperatorCalls& calls, const std::string& cluster, const OnProgress& done,
                        const OnDelivery& failed) {
  CallCluster(
      calls, cluster, HttpMethod::kGet, kTimelinePath, {},
      [done, failed](const ClusterOutcome& page) {
        ClusterFacts facts;
        if (page.state == DeliveryState::kPending) {
          failed(page);
        } else if (page.state == DeliveryState::kDone &&
                   AddTimelinePage(page.response, facts).ok() && facts.rules >= kRulesOfTimelines) {
          done(ActionQueue::Progress{.timeline = facts.state.id, .mark = facts.state.last_action});
        } else {
          done(std::nullopt);
        }
      });
}

bool MustSkipProgress(const QueuedAction& action, const ClusterOutcome& failure) {
  return (action.endpoint->roles & kPermissionHalt) != 0 &&
         ErrorCodeIn(failure.response) == MakeError(ErrorKind::kRejectedApiKey).code;
}

void DeliverAction(OperatorCalls& calls, const ActionQueue::Due& due, bool logs_marks,
                   const OnDelivery& done) {
  const std::uint64_t mark = due.action->Mark();
  if (!logs_marks || mark == 0) {
    return ExecuteQueued(calls, due, done);
  }
  if (mark <= due.expected.mark && HasGuard(ContinuityGuard::kActionOnce)) {
    return done({.cluster = due.cluster, .state = DeliveryState::kDone});
  }
  RestParameters step;
  step.Add("step", "ACTION").Add("number", mark).Add("timeline", due.expected.timeline);
  const OnDelivery log_mark = [&calls, step, done](const ClusterOutcome& outcome) {
    if (outcome.state == DeliveryState::kPending) {
      return done(outcome);
    }
    CallCluster(
        calls, outcome.cluster, HttpMethod::kPost, kTimelinePath, step,
        [outcome, done](const ClusterOutcome& marked) {
          done(marked.state == DeliveryState::kDone
                   ? outcome
                   : ClusterOutcome{.cluster = marked.cluster, .response = marked.response});
        });
  };
  due.needs_only_mark ? log_mark({.cluster = due.cluster, .state = DeliveryState::kDone})
                      : ExecuteQueued(calls, due, log_mark);
}

}  // namespace lockstep
