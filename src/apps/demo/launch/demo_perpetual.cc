#include "apps/demo/launch/demo_perpetual.h"

#include <fmt/format.h>

namespace lockstep {

DemoCommand DemoAdminCommand(const std::string& http_address, const std::string& keys_directory,
                             const DemoCommand& words) {
  DemoCommand command = {"admin", "--http", http_address, "--keys",
                         keys_directory + "/dev-keys.json"};
  command.insert(command.end(), words.begin(), words.end());
  return command;
}

Status ListDemoPerpetual(DemoProcesses& processes, const std::string& http_address,
                         const std::string& keys_directory, const DemoCommand& placement) {
  DemoCommand create = {"symbol",
                        "create",
                        "BTCUSDT.P",
                        "--base=BTC",
                        "--quote=USDT",
                        "--price-scale=2",
                        "--quantity-scale=3",
                        "--maker-fee=0.0002",
                        "--taker-fee=0.0005"};
  create.insert(create.end(), placement.begin(), placement.end());
  LOCKSTEP_RETURN_IF_ERROR(processes.Run(DemoAdminCommand(http_address, keys_directory, create)));
  // High leverage gets the bots liquidated within minutes.
  return processes.Run(
      DemoAdminCommand(http_address, keys_directory,
                       {"contract", "set", "BTCUSDT.P", "--feeds=901,902,903", "--fund=2000",
                        "--mark=60000", "--tiers=0:200:0.004,250000:50:0.01,5000000:10:0.05"}));
}

DemoCommand DemoFeederCommand(const std::string& http_address, const std::string& keys_directory) {
  DemoCommand command = {"feeder", "--http", http_address, "--symbol", "BTCUSDT.P"};
  for (const int account : {901, 902, 903}) {
    command.insert(command.end(),
                   {"--feed", fmt::format("{}/feed-{}.json", keys_directory, account),
                    "binance:BTCUSDT@" + http_address});
  }
  return command;
}

}  // namespace lockstep
