#include "testing/continuity/http_network.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>

#include "base/time_units.h"
#include "net/client/http_response.h"
#include "net/http_request.h"
#include "net/web_handler.h"

namespace lockstep::continuity {
namespace {

HttpNetwork* current_network = nullptr;

std::string HostOf(std::string_view address) {
  if (const std::size_t scheme = address.find("://"); scheme != std::string_view::npos) {
    address.remove_prefix(scheme + 3);
  }
  return std::string(address.substr(0, address.find(':')));
}

std::string_view Printable(std::string_view text) {
  const bool is_text = std::ranges::all_of(text, [](char c) { return c >= '\n' && c <= '~'; });
  return is_text ? text.substr(0, 1'500) : "(sealed)";
}

}  // namespace

struct HttpNetwork::Call {
  HttpCall sent;
  HttpClient::Done done;  // null: the client has its result, or is dead
  Process* client;
  Process* server;
};

class HttpNetwork::Request final : public HttpRequest {
 public:
  explicit Request(const HttpCall& call) : call_(call), target_(call.target) {}

  [[nodiscard]] HttpMethod method() const override { return call_.method; }
  [[nodiscard]] std::string_view path() const override {
    return target_.substr(0, target_.find('?'));
  }
  [[nodiscard]] std::string_view query() const override {
    return target_.substr(std::min(path().size() + 1, target_.size()));
  }
  [[nodiscard]] std::string_view body() const override { return call_.body; }
  [[nodiscard]] std::string_view Header(std::string_view name) const override {
    return FindHeader(call_.headers, name);
  }
  [[nodiscard]] std::string_view peer_address() const override { return "127.0.0.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return Sim().wall_ns(); }

 private:
  const HttpCall& call_;
  std::string_view target_;
};

class HttpNetwork::Responder final : public HttpResponder {
 public:
  Responder(std::shared_ptr<Call> call, bool is_repeat)
      : call_(std::move(call)), is_repeat_(is_repeat) {}

  void Send(HttpReply reply) override {
    if (!call_->server->is_alive) {
      return;
    }
    HttpNetwork& network = Net();
    HttpResult result{.status = reply.status,
                      .body = std::move(reply.body),
                      .headers = {reply.headers.begin(), reply.headers.end()}};
    const bool is_lost = is_repeat_ || network.IsFaulty() ||
                         !network.Connects(call_->client->host, call_->server->host);
    if (Sim().is_traced()) {
      const std::string_view target = call_->sent.target;
      Sim().Trace(
          fmt::format("{} {} {} {} -> {}{} {}", call_->client->host, NameOf(call_->sent.method),
                      target.substr(0, target.find("recvWindow")), Printable(call_->sent.body),
                      is_lost ? "(lost) " : "", result.status, Printable(result.body)));
    }
    if (network.tap_ != nullptr) {
      network.tap_(call_->server->host, call_->sent, result);
    }
    if (!is_lost) {
      network.Finish(call_, network.DelayNs(), std::move(result));
    }
  }

 private:
  std::shared_ptr<Call> call_;
  bool is_repeat_;
};

HttpNetwork& Net() { return *current_network; }

HttpNetwork::HttpNetwork() { current_network = this; }
HttpNetwork::~HttpNetwork() { current_network = nullptr; }

void HttpNetwork::Serve(std::vector<WebRoute> routes) {
  Process& process = Sim().process();
  if (process.is_alive) {
    servers_.emplace(process.host, Server{&process, RouteTable(std::move(routes))});
    Sim().Wait(&process);
  }
}

void HttpNetwork::Kill(Process& process) {
  servers_.erase(process.host);
  Sim().Kill(process);
  for (const auto& call : calls_) {
    if (call->client == &process) {
      call->done = nullptr;
      Sim().Notify(call.get());
    } else if (call->server == &process) {
      Finish(call, 5 * kNsPerMs, Error(StatusCode::kIoError, "the connection was reset"));
    }
  }
  calls_.remove_if([](const auto& call) { return call->done == nullptr; });
}

bool HttpNetwork::Connects(const std::string& host, const std::string& other) const {
  return std::ranges::none_of(cuts_, [&](const auto& cut) {
    return (cut.first == host && (cut.second.empty() || cut.second == other)) ||
           (cut.first == other && (cut.second.empty() || cut.second == host));
  });
}

std::int64_t HttpNetwork::DelayNs() const {
  return Sim().Between(100 * kNsPerUs, IsFaulty() ? 2 * kNsPerSecond : 2 * kNsPerMs);
}

void HttpNetwork::Send(const HttpCall& sent, HttpClient::Done done) {
  Process& client = Sim().process();
  if (!client.is_alive) {
    return;
  }
  const auto call = std::make_shared<Call>(Call{sent, std::move(done), &client, nullptr});
  calls_.push_back(call);
  std::string host = HostOf(sent.address);
  if (const auto name = names_.find(host); name != names_.end()) {
    host = name->second;
  }
  const std::int64_t timeout_ns = sent.timeout.count() * kNsPerMs;
  if (!Connects(client.host, host)) {
    return Finish(call, timeout_ns, Error(StatusCode::kIoError, "timed out"));
  }
  const auto server = servers_.find(host);
  if (server == servers_.end()) {
    return Finish(call, kNsPerMs, Error(StatusCode::kUnavailable, host + " refuses connections"));
  }
  call->server = server->second.process;
  Sim().After(timeout_ns, client, [this, weak = std::weak_ptr(call)] {
    if (const auto late = weak.lock()) {
      Finish(late, 0, Error(StatusCode::kIoError, "timed out"));
    }
  });
  if (!IsFaulty()) {
    Sim().After(DelayNs(), *call->server, [this, call] { Deliver(call, false); });
  }
  if (IsFaulty()) {
    Sim().After(Sim().Between(0, 2 * kNsPerSecond), *call->server,
                [this, call] { Deliver(call, true); });
  }
}

Result<HttpResult> HttpNetwork::SendAndWait(const HttpCall& sent) {
  std::optional<Result<HttpResult>> result;
  if (Sim().process().is_alive) {
    Send(sent, [&result](Result<HttpResult> received) { result = std::move(received); });
    Sim().Wait(calls_.back().get());
  } else {
    SleepMs(1);
  }
  return result ? std::move(*result) : Error(StatusCode::kInvalidArgument, "the process is dead");
}

void HttpNetwork::Deliver(const std::shared_ptr<Call>& call, bool is_repeat) {
  const Request request(call->sent);
  const auto responder = std::make_shared<Responder>(call, is_repeat);
  const WebRoute* const route = servers_.at(call->server->host).routes.Find(request.path());
  if (route == nullptr || route->http == nullptr) {
    return responder->Send({.status = 404, .body = "{}"});
  }
  route->http->Handle(request, responder);
}

void HttpNetwork::Finish(const std::shared_ptr<Call>& call, std::int64_t delay_ns,
                         Result<HttpResult> result) {
  Sim().After(delay_ns, *call->client, [this, call, result = std::move(result)]() mutable {
    if (const HttpClient::Done done = std::exchange(call->done, nullptr)) {
      calls_.remove(call);
      Sim().Notify(call.get());
      done(std::move(result));
    }
  });
}

}  // namespace lockstep::continuity
