// Serves the web UI's pages and assets.
//
//   /, /wallet, /ops, /clusters
//              the trading, wallet, operations and multi-cluster pages; revalidated on each load
//   /assets/…  scripts and styles; each build has new file names, so browsers cache them for a year
//   /dev/key   the demo visitor's API key as JSON; 204 if there is none
//
// Cost: one copy of the file per request, at most about 60 KB.
// Threads: the trading loop.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "net/web_handler.h"
#include "node/services/page_file.h"

namespace lockstep {

class PageHandler final : public HttpHandler {
 public:
  struct Options {
    // The client-facing addresses of the cluster's nodes, as http://host:port. The pages may
    // connect only to these and to their own server.
    std::vector<std::string> nodes;
    // {"apiKey":…,"secretKey":…}. Empty unless the exchange runs with --dev.
    std::string visitor_key;
    // If set, the page at this path is served at every page path.
    std::string only_page = {};
  };

  PageHandler(std::span<const PageFile> files, Options options);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  void SetVisitorKey(std::string key) { visitor_key_ = std::move(key); }

 private:
  [[nodiscard]] HttpReply BuildReply(const HttpRequest& request) const;
  [[nodiscard]] HttpReply VisitorKey(const HttpRequest& request) const;

  std::span<const PageFile> files_;
  std::string visitor_key_;
  std::string only_page_;
  std::string security_policy_;
};

}  // namespace lockstep
