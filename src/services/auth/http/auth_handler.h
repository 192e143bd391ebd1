// The Auth service over HTTP: routes /auth and /.well-known.
//
// The event loop only accepts requests. Passwords, revocations, the other endpoints, the gateways'
// long polls and the audit archive each have a thread. So a flood of logins or refreshes never
// queues ahead of a revocation.
// Lifetime: call Stop before the loop stops.
// Threads: Handle runs on the loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "auth/crypto/master_key.h"
#include "auth/key_store.h"
#include "base/threads/work_queue.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/auth/auth_service.h"
#include "services/auth/http/auth_endpoint.h"
#include "services/auth/http/feed_waiters.h"

namespace lockstep {

class AuthHandler final : public HttpHandler {
 public:
  // `feed_secret`: the secret shared with gateways in other processes; nullopt: there are none.
  // `await_effect` is called after each successful action, before the response is sent; null: the
  // response does not wait.
  // `node_keys`: the keys of the node that embeds the service, which verify operators' requests.
  AuthHandler(AuthService& service, IoThread& loop, std::optional<MasterKey> feed_secret,
              std::function<void()> await_effect = nullptr, const KeyStore* node_keys = nullptr);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  void Stop();

 private:
  void Post(const AuthEndpoint& endpoint, const HttpRequest& request,
            const std::shared_ptr<HttpResponder>& responder);
  void KeepArchiving();

  AuthService& service_;
  IoThread& loop_;
  const KeyStore* const node_keys_;
  const std::function<void()> await_effect_;
  std::optional<FeedWaiters> feed_;
  // The requests of each address in each queue. Shared, because a response may outlive the handler.
  using Queued = std::map<std::pair<std::string, bool>, std::size_t>;
  const std::shared_ptr<Queued> queued_ = std::make_shared<Queued>();
  WorkQueue passwords_;
  WorkQueue revocations_;
  WorkQueue others_;
  WorkQueue archiver_;
};

}  // namespace lockstep
