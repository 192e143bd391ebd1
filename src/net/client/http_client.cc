#include "net/client/http_client.h"

#include <atomic>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/logging.h"
#include "base/time_units.h"
#include "net/address.h"
#include "net/client/client_connection.h"
#include "net/client/connector.h"
#include "net/client/http_response.h"
#include "net/tls/peer_certificates.h"

namespace lockstep {
namespace {

// Shorter than the server's idle timeout.
constexpr std::int64_t kIdleNs = 20'000 * kNsPerMs;
constexpr auto kSweepInterval = std::chrono::milliseconds(20);

}  // namespace

std::string_view HttpResult::Header(std::string_view name) const {
  return FindHeader(headers, name);
}

class HttpClient::Impl {
 public:
  explicit Impl(IoThread& loop) : loop_(loop), connector_(loop) {
    loop_.Every(kSweepInterval, [this] { Sweep(); });
  }

  void Send(const HttpCall& call, Done done) {
    ++in_flight_;
    auto request = std::make_unique<PendingRequest>();
    request->address = call.address;
    request->deadline_ns = clock_.MonotonicNs() + call.timeout.count() * kNsPerMs;
    request->is_head = call.method == HttpMethod::kHead;
    request->done = std::move(done);
    auto pool = pools_.find(call.address);
    if (pool == pools_.end()) {
      const auto server = ParseAddress(call.address);
      if (!server) {
        return Fail(std::move(request), server.error());
      }
      pool =
          pools_.emplace(call.address, Pool{.server = *server, .authority = server->HostAndPort()})
              .first;
    }
    auto text =
        HttpRequestText(call.method, pool->second.authority, call.target, call.headers, call.body);
    if (!text) {
      return Fail(std::move(request), text.error());
    }
    request->bytes = std::move(*text);
    auto& idle = pool->second.idle;
    while (!idle.empty()) {
      const auto connection = std::move(idle.back());
      idle.pop_back();
      if (connection->is_open()) {
        connection->StartRequest(std::move(request));
        return;
      }
    }
    Connect(std::move(request));
  }

  [[nodiscard]] std::size_t in_flight() const { return in_flight_; }

 private:
  class Connection;
  // What the requests to one address share.
  struct Pool {
    Address server;
    std::string authority;
    std::vector<std::shared_ptr<Connection>> idle = {};  // newest last
  };
  struct PendingRequest {
    std::string address;
    std::string bytes;
    std::int64_t deadline_ns = 0;
    bool is_head = false;
    bool was_retried = false;
    bool may_have_arrived = false;  // on a connection that broke
    Done done;

    void End(const Status& why) const {
      const StatusCode code = may_have_arrived && why.code() == StatusCode::kUnavailable
                                  ? StatusCode::kIoError
                                  : why.code();
      done(std::unexpected(Status(code, address + ": " + why.message())));
    }
  };

  class Connection final : public ClientConnection {
   public:
    Connection(Impl& owner, Pool& pool, std::string address)
        : ClientConnection(owner.connector_),
          owner_(owner),
          pool_(pool),
          address_(std::move(address)) {}

    void StartRequest(std::unique_ptr<PendingRequest> request) {
      request_ = std::move(request);
      parser_.emplace(request_->is_head);
      Send(request_->bytes);
    }

    void CheckTimeout(std::int64_t now_ns) {
      if (request_ != nullptr && request_->deadline_ns <= now_ns) {
        Fail(is_connected() ? Status(StatusCode::kIoError, "timed out waiting for a response")
                            : Status(StatusCode::kUnavailable, "timed out connecting"));
      } else if (request_ == nullptr && idle_since_ns_ + kIdleNs <= now_ns) {
        Close();
      }
    }

   private:
    [[nodiscard]] std::shared_ptr<Connection> Self() {
      return std::static_pointer_cast<Connection>(shared_from_this());
    }

    void OnConnected() override { owner_.LogTrustChange(address_, ""); }

    void OnReceived(std::string_view bytes) override {
      if (request_ == nullptr) {
        return Close();  // unsolicited bytes
      }
      const std::size_t used = parser_->Feed(bytes);
      if (parser_->state() == HttpResponseParser::State::kBad) {
        Fail({StatusCode::kCorruption, parser_->error()});
      } else if (parser_->state() == HttpResponseParser::State::kComplete) {
        const bool is_idle = used == bytes.size() && unsent_bytes() == 0;
        Complete(parser_->keeps_connection() && is_idle && !server_has_ended());
      }
    }

    void OnEnded() override {
      if (request_ == nullptr) {
        return;
      }
      if (!is_connected()) {
        if (is_refused()) {
          owner_.LogTrustChange(address_, end().message());
        }
        return Fail(end());
      }
      parser_->End();
      if (parser_->state() == HttpResponseParser::State::kComplete) {
        return Complete(false);
      }
      if (!was_used_ || parser_->has_begun() || request_->was_retried) {
        return Fail(end());
      }
      // The server may have closed the idle connection before the request arrived.
      request_->was_retried = true;
      request_->may_have_arrived = unsent_bytes() < request_->bytes.size();
      owner_.Connect(std::move(request_));
    }

    void Complete(bool keep) {
      HttpResult response{.status = parser_->status(),
                          .body = std::move(parser_->body()),
                          .headers = std::move(parser_->headers())};
      const auto request = std::move(request_);
      was_used_ = true;
      idle_since_ns_ = owner_.clock_.MonotonicNs();
      if (keep && (!pool_.server.IsSecure() || idle_since_ns_ < renew_ns_)) {
        pool_.idle.push_back(Self());
      } else {
        Close();
      }
      --owner_.in_flight_;
      request->done(std::move(response));
    }

    void Fail(const Status& why) {
      const auto request = std::move(request_);
      Close();
      --owner_.in_flight_;
      request->End(why);
    }

    Impl& owner_;
    Pool& pool_;
    const std::string address_;
    std::unique_ptr<PendingRequest> request_;  // null: idle
    std::optional<HttpResponseParser> parser_;
    std::int64_t idle_since_ns_ = 0;
    const std::int64_t renew_ns_ = owner_.clock_.MonotonicNs() + kTlsConnectionLifeNs;
    bool was_used_ = false;
  };

  // Logs each change in whether a server is trusted. `why` is the reason for refusing it, or empty.
  void LogTrustChange(const std::string& address, const std::string& why) {
    if (why.empty() ? refused_.erase(address) != 0 : refused_.insert(address).second) {
      WriteLog(why.empty() ? LogLevel::kInfo : LogLevel::kWarning, "tls",
               address + (why.empty() ? " is no longer refused" : " is refused: " + why));
    }
  }

  void Connect(std::unique_ptr<PendingRequest> request) {
    Pool& pool = pools_.at(request->address);
    const auto connection = std::make_shared<Connection>(*this, pool, request->address);
    connections_.push_back(connection);
    connection->StartRequest(std::move(request));
    connection->Begin(pool.server);
  }

  void Fail(std::unique_ptr<PendingRequest> request, Status why) {
    loop_.Post([this, request = std::shared_ptr<PendingRequest>(std::move(request)),
                why = std::move(why)] {
      --in_flight_;
      request->End(why);
    });
  }

  void Sweep() {
    const std::int64_t now_ns = clock_.MonotonicNs();
    // A copy, because the callback of a request that times out may open a connection.
    for (const auto& connection : std::vector(connections_)) {
      connection->CheckTimeout(now_ns);
    }
    const auto is_closed = [](const auto& connection) { return !connection->is_open(); };
    std::erase_if(connections_, is_closed);
    for (auto& [address, pool] : pools_) {
      std::erase_if(pool.idle, is_closed);
    }
  }

  IoThread& loop_;
  Connector connector_;
  const SystemClock clock_;
  std::map<std::string, Pool> pools_;                     // by address
  std::vector<std::shared_ptr<Connection>> connections_;  // Sweep removes the closed ones
  std::set<std::string> refused_;  // addresses whose certificate is not trusted
  std::atomic<std::size_t> in_flight_ = 0;
};

HttpClient::HttpClient(IoThread& loop) : impl_(std::make_unique<Impl>(loop)) {}

HttpClient::~HttpClient() = default;

void HttpClient::Send(const HttpCall& call, Done done) { impl_->Send(call, std::move(done)); }
std::size_t HttpClient::in_flight() const { return impl_->in_flight(); }

}  // namespace lockstep
