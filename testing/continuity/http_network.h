// Carries HTTP requests between simulated processes. It can lose, delay and repeat them, and cut
// hosts off. A host runs one process at a time, and the port of an address does not matter.
//
// Lifetime: one network exists at a time, and the clients in platform.cc use it.
#pragma once

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"
#include "net/client/http_client.h"
#include "net/web/route_table.h"
#include "testing/continuity/scheduler.h"

namespace lockstep::continuity {

class HttpNetwork {
 public:
  HttpNetwork();
  ~HttpNetwork();
  HttpNetwork(const HttpNetwork&) = delete;
  HttpNetwork& operator=(const HttpNetwork&) = delete;

  // Serves the routes on this process's host, and blocks until the process is killed.
  void Serve(std::vector<WebRoute> routes);
  // Kills the process, and breaks its connections.
  void Kill(Process& process);

  // Errors of both: as for HttpClient.
  void Send(const HttpCall& call, HttpClient::Done done);
  [[nodiscard]] Result<HttpResult> SendAndWait(const HttpCall& call);

  // One message in `one_in` is lost, one is late, and one request is repeated. 0: none.
  void SetFaultRate(std::int64_t one_in) { fault_rate_ = one_in; }
  // An empty `other` stands for all hosts.
  void Cut(const std::string& host, const std::string& other = {}) { cuts_.emplace(host, other); }
  void Heal(const std::string& host, const std::string& other = {}) { cuts_.erase({host, other}); }
  [[nodiscard]] bool Connects(const std::string& host, const std::string& other) const;
  // As DNS does, makes `name` stand for `host`.
  void Point(const std::string& name, const std::string& host) { names_[name] = host; }

  // Sees each response as it leaves its server.
  using Tap = std::function<void(const std::string& server, const HttpCall&, const HttpResult&)>;
  void SetTap(Tap tap) { tap_ = std::move(tap); }

 private:
  struct Call;
  class Request;
  class Responder;
  struct Server {
    Process* process;
    RouteTable routes;
  };

  [[nodiscard]] bool IsFaulty() const { return fault_rate_ != 0 && Sim().OneIn(fault_rate_); }
  [[nodiscard]] std::int64_t DelayNs() const;
  void Deliver(const std::shared_ptr<Call>& call, bool is_repeat);
  void Finish(const std::shared_ptr<Call>& call, std::int64_t delay_ns, Result<HttpResult> result);

  std::map<std::string, Server> servers_;  // by host
  std::map<std::string, std::string> names_;
  std::set<std::pair<std::string, std::string>> cuts_;
  std::list<std::shared_ptr<Call>> calls_;  // without a result
  std::int64_t fault_rate_ = 0;
  Tap tap_;
};

[[nodiscard]] HttpNetwork& Net();

}  // namespace lockstep::continuity
