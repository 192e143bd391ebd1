// Answers requests for the web pages and their files.
//
//   /, /ops, /clusters
//              the pages for traders, operators, and operators of several clusters; browsers ask for
//              them each time
//   /assets/…  their other files; a new build has new names, so browsers keep them for a year
//   /dev/key   the key of the demo's visitor as JSON; 204: there is none
//
// A request costs one copy of the file, at most some 60 KB.
// Threads: the trading loop.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "net/web_handler.h"
#include "pages/page_file.h"

namespace lockstep {

class PageHandler final : public HttpHandler {
 public:
  struct Options {
    // Addresses of the cluster's nodes as clients write them, http://host:port. The pages may
    // connect to them, and to their own server.
    std::vector<std::string> nodes;
    // {"apiKey":…,"secretKey":…}. Empty: only a --dev exchange has a visitor.
    std::string visitor_key;
    // The path of a page, which appears at the paths of all pages. Empty: each has its own.
    std::string only_page = {};
  };

  PageHandler(std::span<const PageFile> files, Options options);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  // Replaces Options::visitor_key.
  void SetVisitorKey(std::string key) { visitor_key_ = std::move(key); }

 private:
  [[nodiscard]] HttpReply AnswerTo(const HttpRequest& request) const;
  [[nodiscard]] HttpReply VisitorKey(const HttpRequest& request) const;

  std::span<const PageFile> files_;
  std::string visitor_key_;
  std::string only_page_;
  std::string security_policy_;
};

}  // namespace lockstep
