#include "admin/demo_funds.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <string_view>
#include <utility>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_error.h"
#include "base/limits.h"
#include "base/power_of_ten.h"
#include "client/routing/demo_routes.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/parameters.h"
#include "gateway/api/signed_text.h"
#include "gateway/event_headers.h"
#include "gateway/ingress_adapter.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

struct DemoAmount {
  std::string_view asset;
  std::int64_t whole_units;
};

// The deposits' numbers depend on the next three constants. Changing one repeats past grants.
constexpr std::array<DemoAmount, 3> kAmounts = {{{"USDT", 100'000}, {"BTC", 1}, {"ETH", 10}}};
constexpr std::uint64_t kFirstSource = 999'000;
// The engine has too few sources to give each account one, and a source's numbers must increase.
// So an account can lose its grant, but only to one that registered at least this many ids later.
constexpr std::uint64_t kSources = 128;

constexpr std::uint64_t kAdminGatewaySessions = 2;
// A command has no events if this node loses leadership before the command is logged.
constexpr std::chrono::milliseconds kCommandTimeout{3'000};

// The asset must exist.
BalanceAdjustment DepositOf(AccountId account, std::size_t index, const ReferenceData& reference) {
  const AssetInfo* const asset = reference.FindAsset(kAmounts[index].asset);
  return {.account = account,
          .asset = asset,
          .amount = kAmounts[index].whole_units * PowerOfTen<std::int64_t>(asset->scale),
          .source = kFirstSource + account.value() % kSources,
          .number = account.value() * kAmounts.size() + index};
}

void Respond(const ApiCall& call, std::string_view body) {
  call.reply->Send({.body = std::string(body)});
}

class RedirectingReply final : public ApiReply {
 public:
  RedirectingReply(std::shared_ptr<HttpResponder> responder, std::string target)
      : responder_(std::move(responder)), target_(std::move(target)) {}

  void Send(ApiResponse response) override {
    HttpReply reply{.status = response.status, .body = std::move(response.body)};
    if (!response.allow.empty()) {
      reply.headers.emplace_back("Allow", std::move(response.allow));
    }
    if (!response.redirect_to.empty()) {
      reply.headers.emplace_back("Location", response.redirect_to + target_);
    }
    responder_->Send(std::move(reply));
  }

 private:
  std::shared_ptr<HttpResponder> responder_;
  std::string target_;
};

}  // namespace

DemoFunds::DemoFunds(const Dependencies& deps)
    : deps_(deps),
      session_(deps.shared.first_session + kAdminGatewaySessions),
      authorization_(deps.keys, deps.clock),
      queries_(SessionId(session_.value() + 1), deps.shared.ingress, deps.shared.egress,
               counters_) {
  deps_.shared.egress.Register(session_, *this);
}

DemoFunds::~DemoFunds() { deps_.shared.egress.Remove(session_); }

void DemoFunds::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  ApiCall call;
  call.received_ns = request.received_ns();
  call.reply = std::make_shared<RedirectingReply>(std::move(responder), TargetOf(request));
  const bool is_check = request.path() == kDemoCheckPath;
  if (!is_check && request.path() != kDemoFundsPath) {
    return call.Reject(MakeError(ErrorKind::kNotFound));
  }
  const std::optional<ApiError> refusal = is_check ? std::nullopt : CheckCluster();
  if (!is_check && request.method() == HttpMethod::kGet) {
    return refusal && refusal->kind != ErrorKind::kOwnerUnknown
               ? call.reply->Send({.status = 204, .body = {}})
               : Respond(call, "{}");
  }
  if (request.method() != HttpMethod::kPost) {
    return call.Reject(MakeRouteError(is_check ? "POST" : "GET, POST"));
  }
  if (refusal) {
    return call.Reject(*refusal);
  }
  auto identity = Authorize(request);
  if (!identity) {
    return call.Reject(identity.error());
  }
  call.identity = std::move(*identity);
  const auto serve = [this, call, is_check] {
    QueryIsEmpty(call, [this, call, is_check](bool is_empty) {
      return is_check ? Respond(call, is_empty ? kDemoAccountEmpty : kDemoAccountFunded)
                      : Grant(call, is_empty);
    });
  };
  if (LeaderRouter& router = deps_.shared.leader_router;
      !router.Admits(LeaderRouter::Need::kLease)) {
    return router.Divert(call, LeaderRouter::Need::kLease, serve);
  }
  serve();
}

std::optional<ApiError> DemoFunds::CheckCluster() const {
  if (deps_.partition == nullptr) {
    return std::nullopt;
  }
  const auto state = deps_.partition->state();
  if (state == nullptr || state->map().clusters.empty()) {
    return MakeError(ErrorKind::kOwnerUnknown);
  }
  if (const std::string cluster = DemoFundsCluster(state->map());
      cluster != deps_.partition->own()) {
    return MakeAdminError(AdminErrorKind::kWrongCluster, "demo funds are on cluster " + cluster);
  }
  return std::nullopt;
}

ApiResult<Identity> DemoFunds::Authorize(const HttpRequest& request) const {
  Parameters parameters;
  if (auto error = parameters.AddUrlEncoded(request.query(), request.body())) {
    return std::unexpected(std::move(*error));
  }
  ParameterReader reader(parameters, deps_.shared.reference);
  auto identity = authorization_.Check(
      FindSignedText(request.query(), request.body()), ReadCredentialHeaders(request),
      {.permissions = kPermissionTrade, .peer = request.peer_address()}, request.received_ns(),
      reader);
  reader.CheckAllRead();
  if (identity && reader.failed()) {
    return std::unexpected(*reader.error());
  }
  return identity;
}

void DemoFunds::QueryIsEmpty(const ApiCall& call, const std::function<void(bool)>& done) {
  const auto on_positions = [done](const QueryResponse& response) {
    done(response.futures.wallet == 0 &&
         std::ranges::none_of(response.futures.rows, &AccountPosition::IsUsed));
  };
  const auto on_balances = [this, call, done, on_positions](const QueryResponse& response) {
    if (!response.balances.empty()) {
      return done(false);
    }
    // The engine rejects the query until this node has heard of a new account.
    if (response.reason != sbe::RejectReason::NONE ||
        !queries_.QueryPositions(call.identity.account, call.received_ns, on_positions)) {
      call.Reject(MakeError(ErrorKind::kBusy));
    }
  };
  if (!queries_.QueryBalances(call.identity.account, call.received_ns, on_balances)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void DemoFunds::Grant(const ApiCall& call, bool is_empty) {
  const AccountId account = call.identity.account;
  if (!deps_.keys.IsRegistered(account) || deps_.keys.MainAccountOf(account) != account) {
    return Respond(call, kDemoFundsDenied);
  }
  for (const DemoAmount& amount : kAmounts) {
    if (deps_.shared.reference.FindAsset(amount.asset) == nullptr) {
      return call.Reject(MakeError(ErrorKind::kBusy));  // a new cluster has no assets yet
    }
  }
  if (is_empty) {
    return Credit(call, 0);
  }
  // The funds may be the first part of an interrupted grant. An impossible amount reveals that
  // without crediting anything, because the engine checks a deposit's number before its amount.
  BalanceAdjustment probe = DepositOf(account, 0, deps_.shared.reference);
  probe.amount = limits::kMaxAmount + 1;
  Submit(call, probe, [this, call](sbe::RejectReason::Value reason) {
    const bool is_number_used =
        reason == sbe::RejectReason::NUMBER_PASSED || reason == sbe::RejectReason::NONE;
    return is_number_used ? Credit(call, 0) : Respond(call, kDemoFundsDenied);
  });
}

void DemoFunds::Credit(const ApiCall& call, std::size_t first) {
  if (first == kAmounts.size()) {
    return Respond(call, kDemoFundsGranted);
  }
  Submit(call, DepositOf(call.identity.account, first, deps_.shared.reference),
         [this, call, first](sbe::RejectReason::Value reason) {
           switch (reason) {
             case sbe::RejectReason::NONE:
               return Credit(call, first + 1);
             case sbe::RejectReason::NUMBER_PASSED:
             case sbe::RejectReason::NUMBER_FORGOTTEN:
               return Respond(call, kDemoFundsDenied);
             default:
               return call.Reject(MakeAdminError(reason, "demo funds"));
           }
         });
}

void DemoFunds::Submit(const ApiCall& call, const BalanceAdjustment& deposit, Done done) {
  const std::uint64_t request = ++last_request_;
  AdminCommand command = AdminCommand::Deposit(deposit, {.high = session_.value(), .low = request});
  if (!deps_.shared.leader_router.Admits(LeaderRouter::Need::kCommands) ||
      !deps_.shared.ingress.SubmitCommand(command.bytes(), {session_, deposit.account},
                                          call.received_ns)) {
    return call.Reject(MakeError(ErrorKind::kBusy));
  }
  in_flight_.emplace(request, std::move(done));
  deps_.trading.After(kCommandTimeout, [this, request, reply = std::weak_ptr(call.reply)] {
    if (const auto waiting = reply.lock(); in_flight_.erase(request) != 0 && waiting) {
      waiting->Send(ErrorResponse(MakeError(ErrorKind::kTimeout)));
    }
  });
}

void DemoFunds::OnPrivateEvent(const PrivateEvent& event) {
  const bool is_reject = event.template_id == sbe::Reject::sbeTemplateId();
  if (!is_reject && event.template_id != sbe::BalanceUpdate::sbeTemplateId()) {
    return;
  }
  if (auto command = in_flight_.extract(RequestIdOfEvent(event.message()).low)) {
    const auto reason =
        is_reject ? Decode<sbe::Reject>(event.message()).reason() : sbe::RejectReason::NONE;
    // Posted, because a response may start the connection's next request during this poll.
    deps_.trading.Post([done = std::move(command.mapped()), reason] { done(reason); });
  }
}

}  // namespace lockstep
