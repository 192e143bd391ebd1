// One account's session on the binary protocol, with a callback for each request. It follows the
// leader, and keeps each request until the response arrives.
//
// Threads: one at a time. Callbacks run inside Await.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"

namespace lockstep {

class BotSession {
 public:
  using Handler = std::function<void(std::span<const std::byte> message)>;

  // `addresses`: the HTTP ports of the nodes. `on_event` receives the account's events, in a cluster
  // once from each node.
  BotSession(const std::vector<std::string>& addresses, const Credentials& credentials,
             const Handler& on_event);

  [[nodiscard]] CommandBuilder& commands() { return commands_; }
  // Queues the request that commands() built last. `on_response` receives a query's rows, and then
  // the response.
  void Submit(std::span<const std::byte> request, Handler on_response = {});
  // Waits for all responses. kUnavailable: some are still missing, and their requests stay queued.
  [[nodiscard]] Status Await(std::int64_t timeout_ms);

  // 0 before the first logon.
  [[nodiscard]] std::uint64_t account() const { return account_; }

 private:
  [[nodiscard]] ClusterClientHandlers MakeHandlers(const Handler& on_event);

  CommandBuilder commands_;
  std::map<std::uint64_t, Handler> handlers_;  // by the low half of the request id
  std::uint64_t account_ = 0;
  ClusterClient client_;
};

}  // namespace lockstep
