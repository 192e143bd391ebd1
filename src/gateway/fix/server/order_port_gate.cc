#include "gateway/fix/server/order_port_gate.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "base/limits.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/gateway_limits.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

OrderPortGate::OrderPortGate(std::span<const std::unique_ptr<Loop>> loops)
    : loops_(loops), services_(loops.front()->services()) {
  // The tick retries after a full ring or a port in use.
  loops.front()->thread().Every(kGatewayTick, [this] { Review(); });
  if (services_.cluster != nullptr) {
    services_.cluster->leadership().Listen(alive_,
                                           [this] { services_.post([this] { Review(); }); });
  }
}

void OrderPortGate::Begin(Listener& listener) {
  listener_ = &listener;
  Review();
}

void OrderPortGate::SetStorageFailed(bool has_failed) {
  has_storage_failed_ = has_failed;
  Review();
}

void OrderPortGate::Shut() {
  StopListening();
  listener_ = nullptr;
}

std::uint64_t OrderPortGate::CurrentEpoch() const {
  constexpr std::uint64_t kStandaloneEpoch = 1;
  if (has_storage_failed_) {
    return Leadership::kNoIngressEpoch;
  }
  return services_.cluster != nullptr ? services_.in_flight.ingress_epoch() : kStandaloneEpoch;
}

void OrderPortGate::Review() {
  const std::uint64_t current = CurrentEpoch();
  if (epoch_ != Leadership::kNoIngressEpoch && epoch_ != current) {
    EndTenure();
  }
  if (current == Leadership::kNoIngressEpoch || listener_ == nullptr || is_listening_ ||
      loops_ending_ != 0) {
    return;
  }
  if (epoch_ == current || SubmitCloseAll()) {
    epoch_ = current;
    StartListening();
  }
}

void OrderPortGate::EndTenure() {
  epoch_ = Leadership::kNoIngressEpoch;
  StopListening();
  loops_ending_ = loops_.size();
  for (const auto& loop : loops_) {
    loop->EndTenure([this] {
      services_.post([this] {
        --loops_ending_;
        Review();
      });
    });
  }
}

bool OrderPortGate::SubmitCloseAll() {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  return services_.reference.rules() < kRulesOfSessions ||
         services_.Submit(EncodeSessionStep({.kind = StepKind::CLOSE_ALL}, buffer),
                          {.session = SessionId(), .account = AccountId()});
}

void OrderPortGate::StartListening() {
  const Status status = listener_->Resume();
  is_listening_ = status.ok();
  services_.counters.order_port_listening.store(is_listening_ ? 1 : 0);
  if (!std::exchange(has_logged_error_, !is_listening_) && !is_listening_) {
    LogWarning("fix", "{}; trying again", status.message());
  }
}

void OrderPortGate::StopListening() {
  if (std::exchange(is_listening_, false)) {
    listener_->Suspend();
    services_.counters.order_port_listening.store(0);
  }
}

}  // namespace lockstep::fix
