#include "services/auth/http/auth_handler.h"

#include <chrono>
#include <cstdint>
#include <exception>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/seal.h"
#include "auth/feed/sealed_messages.h"
#include "base/logging.h"
#include "base/status.h"
#include "base/time_units.h"
#include "gateway/customer_address.h"

namespace lockstep {
namespace {

// A hash takes about a tenth of a second. Reject a request immediately if it would queue for more
// than a few seconds. One address may fill half of a queue.
constexpr std::size_t kMaxQueuedPasswords = 64;
constexpr std::size_t kMaxQueuedOthers = 2'048;
constexpr std::string_view kBearer = "Bearer ";
// The hold after an ordinary start is shorter, and a relay's timeout is longer.
constexpr std::int64_t kAwaitRevocationsNs = 3 * kNsPerSecond;
constexpr std::chrono::milliseconds kRevocationsPause{100};

AuthRequest Copy(const HttpRequest& request, const KeyStore* keys) {
  const std::string_view authorization = request.Header("Authorization");
  return {.caller = {.by = "HTTP",
                     .peer = std::string(request.peer_address()),
                     .client = std::string(request.Header("User-Agent"))},
          .access_token = std::string(
              authorization.starts_with(kBearer) ? authorization.substr(kBearer.size()) : ""),
          .query = std::string(request.query()),
          .body = std::string(request.body()),
          .api_key = std::string(request.Header("X-MBX-APIKEY")),
          .keys = keys};
}

// Returns the seconds to wait if the disk has no room for the request.
std::optional<std::uint32_t> WaitForDisk(const AuthEndpoint& endpoint, AuthService& service,
                                         const AuthRequest& request) {
  // A refresh only replaces a record.
  if (endpoint.method == HttpMethod::kGet || endpoint.path == "/auth/v1/refresh") {
    return std::nullopt;
  }
  const bool is_urgent = endpoint.method == HttpMethod::kDelete ||
                         endpoint.path == "/auth/v1/login" || endpoint.path == "/auth/v1/password";
  return service.store_share().CountWrite(request.caller.peer, is_urgent, service.clock().WallNs());
}

// A revived session or user could otherwise create a key that outlasts the repair.
AuthResult<void> AwaitRevocations(AuthService& service, WorkQueue& worker, std::int64_t end_ns) {
  for (;;) {
    auto checked = service.vault().CheckRevocations();
    if (checked || checked.error().kind != AuthErrorKind::kOnHold ||
        service.clock().MonotonicNs() >= end_ns || !worker.Pause(kRevocationsPause)) {
      return checked;
    }
  }
}

// Hashing a password may run out of memory. The exchange may run in the same process, so catch the
// exception here.
AuthResult<std::string> Dispatch(const AuthEndpoint& endpoint, AuthService& service,
                                 const AuthRequest& request) {
  try {
    if (const auto wait_s = WaitForDisk(endpoint, service, request)) {
      return std::unexpected(TooManyAttempts(*wait_s));
    }
    return endpoint.handler(service, request);
  } catch (const std::exception& error) {
    LogError("auth", "{}: {}", endpoint.path, error.what());
    return Refuse(AuthErrorKind::kBusy);
  }
}

// Inside an exchange, orders come first. A separate service exists to serve these requests, and at
// a low priority, other programs can delay a password check past the relay's timeout.
ThreadKind WorkerKind(const KeyStore* node_keys) {
  return node_keys == nullptr ? ThreadKind::kNormal : ThreadKind::kBackground;
}

}  // namespace

AuthHandler::AuthHandler(AuthService& service, IoThread& loop, std::optional<MasterKey> feed_secret,
                         std::function<void()> await_effect, const KeyStore* node_keys)
    : service_(service),
      loop_(loop),
      node_keys_(node_keys),
      await_effect_(std::move(await_effect)),
      passwords_("passwords", WorkerKind(node_keys), kMaxQueuedPasswords),
      revocations_("revocations", WorkerKind(node_keys), kMaxQueuedOthers),
      others_("auth", WorkerKind(node_keys), kMaxQueuedOthers),
      archiver_("audit archive", WorkerKind(node_keys), 1) {
  // Create the signing key now if there is none, so that gateways have it before the first token.
  // An error does not matter here: without the store, no tokens are issued.
  // An embedding node's log is not running yet; that store creates the key on its first use.
  if (node_keys == nullptr || !service.is_in_log()) {
    static_cast<void>(service.tokens().KeySetJson().has_value());
  }
  if (feed_secret) {
    feed_.emplace(service.feed(), std::move(*feed_secret), loop);
  }
  archiver_.PostOrRun([this] { KeepArchiving(); });
}

void AuthHandler::KeepArchiving() {
  constexpr std::chrono::milliseconds kIdlePause{5'000};
  constexpr std::chrono::milliseconds kBusyPause{20};
  // A step also shows that an unreachable store is back, and edges choose a service by its health.
  const auto idle_pause = [&] {
    return kIdlePause / (service_.vault().Problem().code() == StatusCode::kUnavailable ? 20 : 1);
  };
  for (Result<bool> stepped = false;
       archiver_.Pause(stepped.value_or(false) ? kBusyPause : idle_pause());) {
    const bool has_worked = stepped.has_value();
    stepped = service_.audit_archive().Step();
    if (has_worked && !stepped && service_.vault().Problem().ok()) {
      LogWarning("auth", "old audit lines stay in the store: {}", stepped.error().message());
    }
  }
}

void AuthHandler::Stop() {
  if (feed_) {
    feed_->Stop();
  }
  for (WorkQueue* const queue : {&passwords_, &revocations_, &others_, &archiver_}) {
    // Destroying a responder sends its response, which only the loop may do. So hand the queued
    // ones to the loop.
    if (auto waiting = queue->Stop(); !waiting.empty()) {
      loop_.Post([waiting = std::move(waiting)] {});
    }
  }
}

void AuthHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  if (feed_ && request.path() == kFeedPath && request.method() == HttpMethod::kGet) {
    feed_->Handle(request.query(), std::move(responder));
    return;
  }
  if (feed_ && request.path() == kFeedPath && request.method() == HttpMethod::kPost) {
    feed_->HandleReport(request.body(), responder);
    return;
  }
  for (const AuthEndpoint& endpoint : AuthEndpoints()) {
    if (endpoint.path == request.path() && endpoint.method == request.method()) {
      Post(endpoint, request, responder);
      return;
    }
  }
  std::string allow = AllowedMethods(AuthEndpoints(), request.path());
  HttpReply reply = ReplyOf(
      MakeAuthError(allow.empty() ? AuthErrorKind::kNoSuchEndpoint : AuthErrorKind::kWrongMethod));
  if (!allow.empty()) {
    reply.headers.emplace_back("Allow", std::move(allow));
  }
  responder->Send(std::move(reply));
}

void AuthHandler::Post(const AuthEndpoint& endpoint, const HttpRequest& request,
                       const std::shared_ptr<HttpResponder>& responder) {
  auto copy = std::make_shared<AuthRequest>(Copy(request, node_keys_));
  // Passwords have their own limits, and a stolen token must not keep the user from changing one.
  copy->is_counted = !endpoint.is_slow;
  // A request for a key may bring the password.
  const bool is_slow = endpoint.is_slow || request.body().contains("\"password\"");
  const auto own = queued_->try_emplace({CustomerKey(request.peer_address()), is_slow}).first;
  const bool has_room = own->second++ <= (is_slow ? kMaxQueuedPasswords : kMaxQueuedOthers) / 2;
  const auto leave = [queued = queued_, own] {
    if (--own->second == 0) {
      queued->erase(own);
    }
  };
  WorkQueue& quick = endpoint.method == HttpMethod::kDelete ? revocations_ : others_;
  WorkQueue& worker = is_slow ? passwords_ : quick;
  const std::int64_t end_ns = service_.clock().MonotonicNs() + kAwaitRevocationsNs;
  const bool taken = has_room && worker.TryPost([this, &endpoint, &worker, end_ns, copy, leave,
                                                 waiting = responder]() mutable {
    const auto ready = AwaitRevocations(service_, worker, end_ns);
    auto response = ready ? Dispatch(endpoint, service_, *copy) : std::unexpected(ready.error());
    Wipe(copy->body);
    if (response && await_effect_ && endpoint.method != HttpMethod::kGet) {
      await_effect_();
    }
    HttpReply reply;
    if (response) {
      reply.body = std::move(*response);
    } else {
      reply = ReplyOf(response.error());
    }
    reply.headers.emplace_back("Cache-Control", "no-store");
    // The responder must be destroyed on the loop, so the loop holds the
    // last reference.
    loop_.Post([waiting = std::move(waiting), reply = std::move(reply), leave] {
      leave();
      waiting->Send(reply);
    });
  });
  if (!taken) {
    leave();
    AuthError error = MakeAuthError(AuthErrorKind::kBusy);
    error.retry_after_s = 1;
    responder->Send(ReplyOf(error));
  }
}

}  // namespace lockstep
