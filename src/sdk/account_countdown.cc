#include "sdk/account_countdown.h"

#include <algorithm>
#include <cstddef>
#include <memory>
#include <span>
#include <string>

#include "base/time_units.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"

namespace lockstep {

class AccountCountdown::Extension final : public Operation {
 public:
  Extension(const AccountCountdown& countdown, ClusterSession& session)
      : countdown_(countdown), session_(session) {}

  void OnOutcome(Outcome /*outcome*/, std::span<const std::byte> message,
                 const std::string& /*refusal*/) override {
    has_response_ = !message.empty();
  }
  void Done() override {
    if (!has_response_) {
      countdown_.ExtendTo(session_);
    }
  }

 private:
  const AccountCountdown& countdown_;
  ClusterSession& session_;
  bool has_response_ = false;
};

void AccountCountdown::Set(std::chrono::milliseconds countdown) {
  ends_ns_.store(countdown.count() == 0 ? 0 : clock_.MonotonicNs() + countdown.count() * kNsPerMs);
}

void AccountCountdown::ExtendTo(ClusterSession& session) const {
  if (ends_ns_.load() <= clock_.MonotonicNs()) {
    return;
  }
  // The deadline is read again under the session's lock, so this command never undoes a renewal.
  session.Start(std::make_shared<Extension>(*this, session), [this](CommandBuilder& commands) {
    const std::int64_t ends_ns = ends_ns_.load();
    const auto left_ms = std::max<std::int64_t>(1, (ends_ns - clock_.MonotonicNs()) / kNsPerMs);
    return commands.CancelAllAfter(ends_ns == 0 ? 0 : static_cast<std::uint32_t>(left_ms));
  });
}

}  // namespace lockstep
