#include "gateway/binance/api_core.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/authorization.h"
#include "gateway/api/cluster_routing.h"  // IWYU pragma: keep
#include "gateway/api/crossings.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/cross_loop_reply.h"
#include "gateway/binance/futures/documented_parameters.h"
#include "gateway/binance/owner_loops.h"
#include "gateway/binance/paced_calls.h"
#include "gateway/shares/customer_share.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "protocol/permissions.h"

namespace lockstep {
namespace {

// Distinguishes the request id of a funds fetch from the id of the order that authorizes it.
constexpr std::uint64_t kFetchKey = 0x6665'7463'6820'6d6fULL;

// Returns whether the error concerns the credentials rather than the request.
bool IsCredentialError(ErrorKind kind) {
  return kind == ErrorKind::kBadApiKeyFormat || kind == ErrorKind::kRejectedApiKey ||
         kind == ErrorKind::kInvalidSignature || kind == ErrorKind::kRejectedToken;
}

// A restricted cancel needs the lease under all rules, because under older ones it starts as a query.
LeaderRouter::Need RoutingNeed(const Endpoint& endpoint, const Parameters& parameters) {
  return IsCommand(endpoint.security) && !parameters.Has("cancelRestrictions")
             ? LeaderRouter::Need::kCommands
             : LeaderRouter::Need::kLease;
}

// Returns whether the request must run on the account's owner loop.
bool NeedsOwnerLoop(const Endpoint& endpoint) {
  return IsCommand(endpoint.security) || endpoint.id == EndpointId::kOrderRateLimit;
}

// Adds the cluster's crossings to a response that has none.
class CrossingsReply final : public ApiReply {
 public:
  CrossingsReply(std::shared_ptr<ApiReply> reply, GatewayState& state)
      : reply_(std::move(reply)), state_(state) {}

  void Send(ApiResponse response) override {
    if (response.crossings.empty() && response.status < kHttpUnavailable) {
      response.crossings = ToJson(state_.migrations.Report(state_.reference, state_.partition));
    }
    reply_->Send(std::move(response));
  }

 private:
  const std::shared_ptr<ApiReply> reply_;
  GatewayState& state_;
};

}  // namespace

std::optional<ApiError> ApiCore::Authorize(ApiCall& call, ParameterReader& reader,
                                           const SignedText& text,
                                           const CredentialHeaders& headers) {
  const bool cancels =
      call.endpoint->security == Security::kTrade && call.endpoint->method == HttpMethod::kDelete;
  const bool may_close = call.endpoint->id == EndpointId::kFuturesPlace;
  const AccessRequirements required{
      .permissions = RequiredPermissions(call.endpoint->security),
      .endpoint = static_cast<std::uint64_t>(call.endpoint->id),
      .peer = call.peer,
      .any_of = (cancels ? kPermissionCancel : 0U) | (may_close ? kPermissionReduce : 0U)};
  const bool by_logon = call.logon != nullptr && text.signature.empty() && text.api_key.empty();
  auto identity =
      call.endpoint->security == Security::kKey && !by_logon
          ? parts_.authorization.CheckKey(text.api_key.empty() ? headers.api_key : text.api_key,
                                          call.peer, call.received_ns)
      : by_logon ? parts_.authorization.CheckLogon(*call.logon, text.parts[0], call.id, required,
                                                   call.received_ns, reader)
                 : parts_.authorization.Check(text, headers, required, call.received_ns, reader);
  if (!identity) {
    if (IsCredentialError(identity.error().kind)) {
      // Orders have no weight, but a client that guesses keys or tokens must still hit a limit.
      static_cast<void>(parts_.guard.ChargeWeight(call.peer, 1, call.received_ns));
    }
    return identity.error();
  }
  call.identity = std::move(*identity);
  return std::nullopt;
}

void ApiCore::Run(ApiCall& call, Parameters& parameters, const SignedText& text,
                  const CredentialHeaders& headers) {
  if (call.wants_crossings) {
    call.reply = std::make_shared<CrossingsReply>(std::move(call.reply), parts_.state);
  }
  if (IsFutures(*call.endpoint)) {
    if (const auto error = NormalizeFuturesParameters(call.endpoint->id, parameters)) {
      call.Reject(*error);
      return;
    }
  }
  if (call.endpoint->security != Security::kPublic) {
    if (IsCommand(call.endpoint->security)) {
      parts_.submitter.Prefetch(text.signature);
    }
    ParameterReader reader(parameters, parts_.state.reference);
    if (const auto error = Authorize(call, reader, text, headers)) {
      call.Reject(*error);
      return;
    }
    if (call.fetch != nullptr) {
      // The edge sends the order's signed bytes, but the fetch is a separate request. If the edge
      // needs more funds, it resends the bytes with another amount, which is a new request too.
      call.identity.request_id.high ^= kFetchKey;
      call.identity.request_id.low ^= static_cast<std::uint64_t>(call.fetch->units);
    }
    if (CustomerShares* const shares = parts_.state.limits.shares()) {
      if (auto* const share = shares->OfKey(call.identity.account, call.identity.permissions)) {
        return paced_.Run(*share, call, parameters);
      }
    }
  }
  RunAdmitted(call, parameters);
}

void ApiCore::RunAdmitted(const ApiCall& call, Parameters& parameters) {
  if (NeedsOwnerLoop(*call.endpoint)) {
    const OwnerLoops::Owner& owner = parts_.owner_loops.Of(call.identity.account);
    if (owner.core != this) {
      return Forward(call, parameters, owner);
    }
  }
  RunAuthorized(call, parameters);
}

void ApiCore::Forward(const ApiCall& call, const Parameters& parameters,
                      const OwnerLoops::Owner& owner) {
  // Shared, because posted work must be copyable.
  auto forwarded = std::make_shared<KeptCall>(call, parameters);
  forwarded->call.reply = std::make_shared<CrossLoopReply>(call.reply, parts_.loop);
  owner.loop->Post([core = owner.core, forwarded = std::move(forwarded)] {
    core->RunAuthorized(forwarded->call, forwarded->parameters);
  });
}

void ApiCore::RunAuthorized(const ApiCall& call, Parameters& parameters) {
  if (IsCommand(call.endpoint->security) && parts_.submitter.RespondIfDuplicate(call)) {
    return;
  }
  if (call.fetch == nullptr && !parts_.symbol_router.Admits(call, parameters)) {
    return;
  }
  if (call.endpoint->security != Security::kPublic) {
    const LeaderRouter::Need need = RoutingNeed(*call.endpoint, parameters);
    if (!parts_.leader_router.Admits(need)) {
      Divert(call, need, parameters);
      return;
    }
  }
  Dispatch(call, parameters);
}

void ApiCore::Divert(const ApiCall& call, LeaderRouter::Need need, const Parameters& parameters) {
  if (parts_.leader_router.Redirect(call)) {
    return;
  }
  auto kept = std::make_shared<Parameters>(parameters.Copy());
  parts_.leader_router.Hold(call, need, [this, call, kept] {
    if (IsCommand(call.endpoint->security) && parts_.submitter.RespondIfDuplicate(call)) {
      return;  // a duplicate was served in the meantime
    }
    Dispatch(call, *kept);
  });
}

void ApiCore::Dispatch(const ApiCall& call, Parameters& parameters) const {
  ParameterReader reader(parameters, parts_.state.reference, SymbolScopeOf(*call.endpoint));
  parts_.handlers.Dispatch(call, reader);
}

}  // namespace lockstep
