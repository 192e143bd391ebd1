#include "services/coordinator/admin_router.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/admin_requests.h"
#include "admin/actions/second_operator_rule.h"
#include "admin/api/admin_endpoint.h"
#include "admin/audited_actions.h"
#include "auth/permission_names.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/routing/partition_map.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "net/address.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/web_handler.h"
#include "protocol/command_senders.h"
#include "protocol/permissions.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "services/coordinator/queued_action.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

// The Auth service may wait five seconds for an etcd election.
constexpr std::chrono::seconds kAuthTimeout{8};

bool IsAboutMarket(std::string_view path) {
  return path.starts_with("/admin/v1/symbol") || path == "/admin/v1/contract";
}

HttpReply ToReply(HttpResult response) {
  HttpReply reply{.status = response.status, .body = std::move(response.body)};
  if (response.Header("Content-Type").starts_with("text/csv")) {
    reply.content_type = kCsvContentType;
  }
  for (const std::string_view name :
       {"Retry-After", "Allow", "X-Lockstep-Next", "X-Lockstep-Point", "X-Lockstep-Timeline"}) {
    if (const std::string_view value = response.Header(name); !value.empty()) {
      reply.headers.emplace_back(name, value);
    }
  }
  return reply;
}

ApiResult<std::string> ChooseCluster(const PartitionMap& map, const AdminEndpoint& endpoint,
                                     Parameters& parameters) {
  const bool is_list = endpoint.id == AdminEndpointId::kSymbols;
  if (IsAboutMarket(endpoint.path) && !(is_list && parameters.Has("cluster"))) {
    const Parameter* const symbol = parameters.Find("symbol");
    if (symbol == nullptr) {
      return std::unexpected(
          MakeError(ErrorKind::kMandatoryParameter, is_list ? "cluster" : "symbol"));
    }
    const PlacedSymbol* const placed = map.FindSymbol(symbol->value);
    if (placed == nullptr) {
      return std::unexpected(MakeError(ErrorKind::kInvalidSymbol));
    }
    return placed->cluster;
  }
  if (endpoint.scope == AdminScope::kLocal) {
    return std::unexpected(MakeError(ErrorKind::kNotFound));
  }
  const bool may_choose = endpoint.scope == AdminScope::kCluster;
  if (const Parameter* const named = parameters.Find("cluster"); named != nullptr && may_choose) {
    if (map.FindCluster(named->value) == nullptr) {
      return std::unexpected(MakeError(ErrorKind::kInvalidParameter, "cluster"));
    }
    return std::string(named->value);
  }
  if (!map.custody_cluster.empty()) {
    return map.custody_cluster;
  }
  // All clusters have the same assets.
  const bool is_any = endpoint.id == AdminEndpointId::kPreviewAsset && !map.clusters.empty();
  if (map.clusters.size() == 1 || is_any) {
    return map.clusters.front().name;
  }
  return std::unexpected(
      may_choose ? MakeError(ErrorKind::kMandatoryParameter, "cluster")
                 : MakeAdminError(AdminErrorKind::kWrongCluster,
                                  "name a custody cluster with `lockstep admin cluster custody`"));
}

// Validates the parameters as a node would, as far as that needs no state of a cluster.
QueuedAction ReadQueuedAction(const AdminEndpoint& endpoint, const Identity& sender,
                              ParameterReader& reader) {
  const ReferenceData no_reference;
  QueuedAction action{.endpoint = &endpoint};
  if (endpoint.id == AdminEndpointId::kCreateAsset) {
    static_cast<void>(reader.Mandatory("assetId"));  // the next free id differs between clusters
    const AssetInfo asset = ReadNewAsset(reader, no_reference);
    action.parameters = {{"asset", asset.name},
                         {"assetId", std::to_string(asset.id.value())},
                         {"scale", std::to_string(asset.scale)}};
  } else if (endpoint.id == AdminEndpointId::kRenameAsset) {
    action.parameters = {{"asset", ReadName(reader, "asset")},
                         {"newName", ReadName(reader, "newName")}};
  } else if (endpoint.id == AdminEndpointId::kSymbolStatus) {
    // The clusters will see only the Coordinator's key.
    const auto status = ReadSymbolStatus(reader, no_reference).status;
    if (!OperatorMaySend(AdminCommand::SetSymbolStatus({}, status, {}).bytes(),
                         sender.permissions)) {
      reader.Fail(ErrorKind::kRejectedApiKey);
    }
    action.parameters.emplace("all", "true");
    action.parameters.emplace("status", reader.Mandatory("status"));
    if (const auto from = reader.Optional("from")) {
      action.parameters.emplace("from", *from);
    }
  } else {
    const AccountId account = ReadAccountId(reader);
    action.parameters.emplace("accountId", std::to_string(account.value()));
    if (endpoint.id == AdminEndpointId::kAccountStatus) {
      static_cast<void>(ReadAccountStatus(reader));
      action.parameters.emplace("status", reader.Mandatory("status"));
    }
  }
  return action;
}

// Returns the sender of a request that AuditedActions has admitted, with the id that a node would
// give the request.
ApiResult<Identity> SenderOf(const Authorization& authorization, AdminEndpointId endpoint,
                             const HttpRequest& request, ParameterReader& reader) {
  const std::string route = RouteOf(request);
  return authorization.Check(FindSignedText(request.query(), request.body()),
                             ReadCredentialHeaders(request),
                             {.endpoint = static_cast<std::uint64_t>(endpoint),
                              .peer = request.peer_address(),
                              .route = route},
                             request.received_ns(), reader);
}

// Returns a text that two requests share if a node would treat them as duplicates.
std::string DuplicateKey(const Identity& sender) {
  return std::to_string(sender.account.value()) + "-" + std::to_string(sender.request_id.high) +
         "-" + std::to_string(sender.request_id.low);
}

Result<std::string> ProgressMembers(const Result<QueuedAction>& action) {
  if (!action) {
    return std::unexpected(action.error());
  }
  std::string members;
  JsonWriter json(members);
  WriteActionProgress(json, *action);
  return members;
}

std::string ActionsJson(const std::vector<QueuedAction>& actions,
                        const std::map<std::string, std::uint64_t>& timelines) {
  return JsonObject([&](JsonWriter& json) {
    json.ObjectsField("actions", actions, [&](const QueuedAction& action) {
      json.Field("act", action.endpoint->action);
      WriteActionProgress(json, action);
    });
    json.ObjectsField("timelines", timelines, [&](const auto& entry) {
      json.Field("cluster", entry.first);
      json.Field("timeline", entry.second);
    });
  });
}

}  // namespace

std::shared_ptr<RelayedRequest> ToNodeRequest(const HttpRequest& request, std::string_view path) {
  auto relayed = std::make_shared<RelayedRequest>(ToRelayedRequest(request));
  relayed->target = path;
  if (!request.query().empty()) {
    relayed->target.append("?").append(request.query());
  }
  return relayed;
}

AdminRouter::AdminRouter(Dependencies deps)
    : deps_(std::move(deps)), auth_services_(deps_.client, SplitAddresses(deps_.auth_service)) {}

void AdminRouter::Handle(const HttpRequest& request, std::string_view path,
                         const std::shared_ptr<HttpResponder>& responder) {
  const AdminEndpoint* const endpoint = FindAdminEndpoint(request.method(), path).endpoint;
  if (endpoint == nullptr) {
    return AuditedActions::Reject(*responder,
                                  MakeRouteError(AllowedMethods(AdminEndpoints(), path)));
  }
  Parameters parameters;
  if (const auto error = parameters.AddUrlEncoded(request.query(), request.body())) {
    return AuditedActions::Reject(*responder, *error);
  }
  if (endpoint->scope == AdminScope::kEverywhere &&
      !(IsAboutMarket(path) && parameters.Has("symbol"))) {
    Queue(*endpoint, request, parameters, responder);
  } else {
    Forward(*endpoint, request, parameters, responder);
  }
}

void AdminRouter::Forward(const AdminEndpoint& endpoint, const HttpRequest& request,
                          Parameters& parameters, const std::shared_ptr<HttpResponder>& responder) {
  const auto cluster = ChooseCluster(deps_.keeper.map(), endpoint, parameters);
  if (!cluster) {
    return AuditedActions::Reject(*responder, cluster.error());
  }
  const auto relayed = ToNodeRequest(request, endpoint.path);
  // The relay retries, and a node would execute each copy of a bare request with a token.
  if (!endpoint.action.empty() && !parameters.Has("signature") && !parameters.Has("timestamp") &&
      !parameters.Has("nonce")) {
    relayed->target.append(request.query().empty() ? "?nonce=" : "&nonce=").append(NewNonce());
  }
  const bool is_report =
      endpoint.id == AdminEndpointId::kLedger || endpoint.id == AdminEndpointId::kTrialBalance;
  ClusterCalls& calls = is_report ? deps_.report_calls : deps_.calls;
  calls.Send(*cluster, ClusterCalls::Recipient::kLeader, relayed,
             [responder](HttpResult response) { responder->Send(ToReply(std::move(response))); });
}

void AdminRouter::Queue(const AdminEndpoint& endpoint, const HttpRequest& request,
                        Parameters& parameters, const std::shared_ptr<HttpResponder>& responder) {
  const auto prepare = [&](ParameterReader& reader) -> AuditedActions::Task {
    const auto sender =
        SenderOf(Authorization(deps_.keys, deps_.clock), endpoint.id, request, reader);
    if (!sender) {
      reader.Fail(sender.error());
      return nullptr;
    }
    QueuedAction action = ReadQueuedAction(endpoint, *sender, reader);
    action.time_ms = request.received_ns() / kNsPerMs;
    action.request = DuplicateKey(*sender);
    action.nonce = NewNonce();
    return [this, action](const AuditedActions::Finish& finish) {
      deps_.driver.Submit(action, [finish](const Result<QueuedAction>& progress) {
        finish(ProgressMembers(progress));
      });
    };
  };
  const ReferenceData no_reference;
  ParameterReader unchecked(parameters, no_reference);
  const MovesValue moves_value =
      OnlyStops(endpoint.id, unchecked, no_reference) ? MovesValue::kNever : endpoint.moves_value;
  deps_.actions.Run(endpoint.action, moves_value, request, responder, prepare, endpoint.roles,
                    /*task_knows_copies=*/true);
}

void AdminRouter::ShowActions(const HttpRequest& request,
                              const std::shared_ptr<HttpResponder>& responder) {
  const auto respond = [&](ParameterReader& reader) {
    const bool all = reader.Boolean("all").value_or(false);
    reader.CheckAllRead();
    if (reader.failed()) {
      return AuditedActions::Reject(*responder, *reader.error());
    }
    deps_.driver.List(!all, [responder, timelines = deps_.driver.timelines()](
                                const Result<std::vector<QueuedAction>>& actions) {
      if (!actions) {
        return AuditedActions::Reject(*responder, AuditedActions::ErrorOf(actions.error()));
      }
      responder->Send({.status = kHttpOk, .body = ActionsJson(*actions, timelines)});
    });
  };
  deps_.actions.Show("SHOW_ACTIONS", request, *responder, respond, kReadingRoles);
}

void AdminRouter::ShowOperator(const HttpRequest& request, HttpResponder& responder) {
  const auto respond = [&](ParameterReader& reader) {
    const auto identity = SenderOf(Authorization(deps_.keys, deps_.clock),
                                   AdminEndpointId::kOperator, request, reader);
    if (!identity) {
      return AuditedActions::Reject(responder, identity.error());
    }
    reader.CheckAllRead();
    if (reader.failed()) {
      return AuditedActions::Reject(responder, *reader.error());
    }
    std::string body = JsonObject([&](JsonWriter& json) {
      json.Field("accountId", identity->account.value());
      json.ListField("permissions", PermissionNames(identity->permissions));
      json.Field("hasAuthService", !deps_.auth_service.empty());
    });
    responder.Send({.status = kHttpOk, .body = std::move(body)});
  };
  deps_.actions.Show("SHOW_OPERATOR", request, responder, respond,
                     EndpointOf(AdminEndpointId::kOperator).roles);
}

void AdminRouter::ForwardToAuth(const HttpRequest& request, std::string_view path,
                                const std::shared_ptr<HttpResponder>& responder) {
  if (auth_services_.addresses().empty()) {
    return AuditedActions::Reject(*responder, MakeError(ErrorKind::kNotFound));
  }
  const auto respond = [responder](Result<HttpResult> response) {
    if (!response) {
      const Status failure(StatusCode::kUnavailable, "The Auth service is not responding.");
      return AuditedActions::Reject(*responder, AuditedActions::ErrorOf(failure));
    }
    responder->Send(ToReply(std::move(*response)));
  };
  const auto relayed = ToNodeRequest(request, path);
  auth_services_.Choose([this, relayed, respond](std::size_t service) {
    deps_.client.Send({.address = auth_services_.addresses()[service],
                       .method = relayed->method,
                       .target = relayed->target,
                       .headers = relayed->headers,
                       .body = relayed->body,
                       .timeout = kAuthTimeout},
                      respond);
  });
}

}  // namespace lockstep
