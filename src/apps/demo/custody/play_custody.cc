#include "apps/demo/custody/play_custody.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <random>
#include <thread>

#include "apps/demo/custody/json_api.h"
#include "apps/demo/custody/play_chain.h"
#include "apps/demo/custody/play_connector.h"
#include "apps/demo/custody/play_customer.h"
#include "client/credentials.h"

namespace lockstep {

Status RunPlayCustody(const std::string& http_address, const std::string& directory,
                      const std::function<void()>& on_ready, const std::atomic<bool>& stop) {
  constexpr std::chrono::milliseconds kTick{100};
  constexpr std::chrono::seconds kSetupLimit{60};
  constexpr unsigned kTicksPerRound = 10;
  constexpr unsigned kTicksPerPayment = 100;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadKeysFile(directory + "/dev-keys.json"));
  LOCKSTEP_ASSIGN_OR_RETURN(auto chain,
                            PlayChain::Open(fmt::format("{}/{}", directory, kPlayChainFile),
                                            PlayChain::IfMissing::kCreate));
  JsonApi admin(http_address, keys.admin);
  JsonApi customer(http_address, keys.taker);
  PlayConnector connector(admin, chain);
  // One slow sync is enough for a 503.
  const auto insist = [&](const std::function<Status()>& step) {
    const auto end = std::chrono::steady_clock::now() + kSetupLimit;
    Status status = step();
    while (status.code() == StatusCode::kUnavailable && !stop.load() &&
           std::chrono::steady_clock::now() < end) {
      std::this_thread::sleep_for(kTicksPerRound * kTick);
      status = step();
    }
    return status;
  };
  LOCKSTEP_RETURN_IF_ERROR(insist([&] { return SetUpPlayNetwork(admin, customer, chain); }));
  LOCKSTEP_RETURN_IF_ERROR(insist([&] { return connector.RunRound(); }));
  on_ready();

  const auto report = [](const Status& status) {
    if (!status.ok()) {
      fmt::print("{}\n", status.message());
    }
    std::fflush(stdout);
  };
  std::random_device random;
  std::uniform_real_distribution<double> amount(10, 100);
  for (unsigned tick = 0; !stop.load(); ++tick) {
    if (tick % kTicksPerPayment == 0) {
      report(DepositAndWithdraw(customer, chain, fmt::format("{:.2f}", amount(random))));
    }
    if (tick % kTicksPerRound == 0) {
      report(connector.RunRound());
    }
    std::this_thread::sleep_for(kTick);
  }
  return Status::Ok();
}

}  // namespace lockstep
