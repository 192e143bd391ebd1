#include "apps/demo/launch/demo_perpetual.h"

#include <fmt/format.h>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "client/credentials.h"

namespace lockstep {

AdminClient DemoAdminClient(const std::string& http_address, const std::string& keys_directory) {
  const auto keys = ReadKeysFile(keys_directory + "/dev-keys.json");
  return {{http_address},
          keys ? Result<Credentials>(keys->admin) : std::unexpected(keys.error()),
          {.on_retry = [](const std::string&) {}}};  // the demo's screen shows only a final failure
}

Status ListDemoPerpetual(AdminClient& admin, RestParameters placement) {
  placement.Add("symbol", "BTCUSDT.P").Add("baseAsset", "BTC").Add("quoteAsset", "USDT");
  placement.Add("priceScale", "2").Add("quantityScale", "3");
  placement.Add("makerFee", "0.0002").Add("takerFee", "0.0005");
  LOCKSTEP_RETURN_IF_ERROR(StatusOfResponse(admin.Send(AdminEndpointId::kCreateSymbol, placement)));
  RestParameters contract;
  contract.Add("symbol", "BTCUSDT.P").Add("feeds", "901,902,903");
  contract.Add("fundAccountId", "2000").Add("firstMark", "60000");
  // High leverage gets the bots liquidated within minutes.
  contract.Add("tiers", "0:200:0.004,250000:50:0.01,5000000:10:0.05");
  return StatusOfResponse(admin.Send(AdminEndpointId::kContract, contract));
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
