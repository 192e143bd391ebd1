#include "net/client/http_client.h"

#include <cstdio>
#include <map>
#include <optional>
#include <set>
#include <unordered_set>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/time_units.h"
#include "net/address.h"
#include "net/client/client_connection.h"
#include "net/client/connector.h"
#include "net/client/http_response.h"

namespace lockstep {
namespace {

// Shorter than a server keeps an idle connection.
constexpr std::int64_t kIdleNs = 20'000 * kNsPerMs;
constexpr auto kSweep = std::chrono::milliseconds(20);

}  // namespace

std::string_view HttpResult::Header(std::string_view name) const {
  return FindHeader(headers, name);
}

class HttpClient::Impl {
 public:
  explicit Impl(IoThread& loop) : loop_(loop), connector_(loop) {
    loop_.Every(kSweep, [this] { Sweep(); });
  }

  void Send(HttpCall call, Done done) {
    ++under_way_;
    auto sent = std::make_unique<Sent>();
    sent->until_ns = clock_.MonotonicNs() + call.timeout.count() * kNsPerMs;
    sent->is_head = call.method == HttpMethod::kHead;
    sent->done = std::move(done);
    const auto server = ParseAddress(call.address);
    sent->address = std::move(call.address);
    if (!server) {
      return Fail(std::move(sent), server.error());
    }
    auto text =
        HttpRequestText(call.method, server->HostAndPort(), call.target, call.headers, call.body);
    if (!text) {
      return Fail(std::move(sent), text.error());
    }
    sent->server = *server;
    sent->bytes = std::move(*text);
    auto& idle = idle_[sent->address];
    while (!idle.empty()) {
      const auto connection = std::move(idle.back());
      idle.pop_back();
      if (connection->is_open()) {
        connection->Ask(std::move(sent));
        return;
      }
    }
    Connect(std::move(sent));
  }

  [[nodiscard]] std::size_t under_way() const { return under_way_; }

 private:
  struct Sent {
    std::string address;
    Address server;
    std::string bytes;
    std::int64_t until_ns = 0;
    bool is_head = false;
    bool was_repeated = false;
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
    Connection(Impl& owner, std::string address)
        : ClientConnection(owner.connector_), owner_(owner), address_(std::move(address)) {}

    void Ask(std::unique_ptr<Sent> sent) {
      sent_ = std::move(sent);
      parser_.emplace(sent_->is_head);
      owner_.busy_.insert(Self());
      Send(sent_->bytes);
    }

    void EndIfLate(std::int64_t now_ns) {
      if (sent_ != nullptr && sent_->until_ns <= now_ns) {
        Fail(is_connected() ? Status(StatusCode::kIoError, "no answer in time")
                            : Status(StatusCode::kUnavailable, "no connection in time"));
      } else if (sent_ == nullptr && idle_since_ns_ + kIdleNs <= now_ns) {
        Close();
      }
    }

   private:
    [[nodiscard]] std::shared_ptr<Connection> Self() {
      return std::static_pointer_cast<Connection>(shared_from_this());
    }

    void OnConnected() override { owner_.NoteTrust(address_, ""); }

    void OnReceived(std::string_view bytes) override {
      if (sent_ == nullptr) {
        return Close();  // nobody asked for them
      }
      const std::size_t used = parser_->Feed(bytes);
      if (parser_->state() == HttpResponseParser::State::kBad) {
        Fail({StatusCode::kCorruption, parser_->error()});
      } else if (parser_->state() == HttpResponseParser::State::kComplete) {
        const bool is_idle = used == bytes.size() && unsent_bytes() == 0;
        Answer(parser_->keeps_connection() && is_idle && !server_has_ended());
      }
    }

    void OnEnded() override {
      if (sent_ == nullptr) {
        return;
      }
      if (!is_connected()) {
        if (is_refused()) {
          owner_.NoteTrust(address_, end().message());
        }
        return Fail(end());
      }
      parser_->End();
      if (parser_->state() == HttpResponseParser::State::kComplete) {
        return Answer(false);
      }
      if (!was_used_ || parser_->has_begun() || sent_->was_repeated) {
        return Fail(end());
      }
      // The server may have closed the kept connection before the request came.
      sent_->was_repeated = true;
      sent_->may_have_arrived = unsent_bytes() < sent_->bytes.size();
      owner_.busy_.erase(Self());
      owner_.Connect(std::move(sent_));
    }

    void Answer(bool keep) {
      HttpResult response{.status = parser_->status(),
                          .body = std::move(parser_->body()),
                          .headers = std::move(parser_->headers())};
      const auto sent = std::move(sent_);
      const auto self = Self();
      was_used_ = true;
      owner_.busy_.erase(self);
      if (keep) {
        idle_since_ns_ = owner_.clock_.MonotonicNs();
        owner_.idle_[address_].push_back(self);
      } else {
        Close();
      }
      --owner_.under_way_;
      sent->done(std::move(response));
    }

    void Fail(const Status& why) {
      const auto sent = std::move(sent_);
      Close();
      owner_.busy_.erase(Self());
      --owner_.under_way_;
      sent->End(why);
    }

    Impl& owner_;
    const std::string address_;
    std::unique_ptr<Sent> sent_;  // null: idle
    std::optional<HttpResponseParser> parser_;
    std::int64_t idle_since_ns_ = 0;
    bool was_used_ = false;
  };

  // `why`: the server is refused for this; empty: it is not. The operator reads each change.
  void NoteTrust(const std::string& address, const std::string& why) {
    if (why.empty() ? refused_.erase(address) != 0 : refused_.insert(address).second) {
      std::fprintf(stderr, "tls: %s is %s%s\n", address.c_str(),
                   why.empty() ? "no longer refused" : "refused: ", why.c_str());
    }
  }

  void Connect(std::unique_ptr<Sent> sent) {
    const auto connection = std::make_shared<Connection>(*this, sent->address);
    const Address server = sent->server;
    connection->Ask(std::move(sent));
    connection->Begin(server);
  }

  void Fail(std::unique_ptr<Sent> sent, Status why) {
    loop_.Post([this, sent = std::shared_ptr<Sent>(std::move(sent)), why = std::move(why)] {
      --under_way_;
      sent->End(why);
    });
  }

  void Sweep() {
    const std::int64_t now_ns = clock_.MonotonicNs();
    const std::vector<std::shared_ptr<Connection>> busy(busy_.begin(), busy_.end());
    for (const auto& connection : busy) {
      connection->EndIfLate(now_ns);
    }
    for (auto& [address, connections] : idle_) {
      for (const auto& connection : connections) {
        connection->EndIfLate(now_ns);
      }
      std::erase_if(connections, [](const auto& connection) { return !connection->is_open(); });
    }
  }

  IoThread& loop_;
  Connector connector_;
  const SystemClock clock_;
  std::unordered_set<std::shared_ptr<Connection>> busy_;
  std::map<std::string, std::vector<std::shared_ptr<Connection>>> idle_;  // newest last
  std::set<std::string> refused_;  // addresses whose certificate is not trusted
  std::size_t under_way_ = 0;
};

HttpClient::HttpClient(IoThread& loop) : impl_(std::make_unique<Impl>(loop)) {}

HttpClient::~HttpClient() = default;

void HttpClient::Send(HttpCall call, Done done) { impl_->Send(std::move(call), std::move(done)); }
std::size_t HttpClient::under_way() const { return impl_->under_way(); }

}  // namespace lockstep
