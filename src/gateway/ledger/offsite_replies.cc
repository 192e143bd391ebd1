#include "gateway/ledger/offsite_replies.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "gateway/api/api_error.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

bool ListsClaim(const std::string& body) {
  bool has_claim = false;
  JsonReader(ParseJson(body)).ForEach("withdrawals", [&](JsonReader& withdrawal) {
    has_claim = has_claim || withdrawal.Text("state") == "CLAIMED";
  });
  return has_claim;
}

}  // namespace

class OffsiteReplies::Reply final : public ApiReply {
 public:
  Reply(OffsiteReplies& owner, std::shared_ptr<ApiReply> client, HeldBodies bodies)
      : owner_(owner), client_(std::move(client)), bodies_(bodies) {}

  void Send(ApiResponse response) override {
    if (owner_.MayPass(response, bodies_)) {
      return client_->Send(std::move(response));
    }
    owner_.held_.Hold([&owner = owner_, client = client_, bodies = bodies_,
                       response = std::move(response)](bool is_covered) mutable {
      if (!is_covered) {
        ApiError error = MakeError(ErrorKind::kTimeout);
        error.message = HeldResponses::kTimeoutText;
        response = ErrorResponse(error);
        response.retry_after_s = 1;
      } else if (bodies != HeldBodies::kAll) {
        owner.Remember(response.body);
      }
      client->Send(std::move(response));
    });
  }

 private:
  OffsiteReplies& owner_;
  const std::shared_ptr<ApiReply> client_;
  const HeldBodies bodies_;
};

OffsiteReplies::OffsiteReplies(ClusterMembership* cluster, const Clock& clock, IoThread& loop)
    : held_(cluster == nullptr ? nullptr : &cluster->offsite(), clock,
            [&loop](std::chrono::milliseconds delay, std::function<void()> work) {
              loop.After(delay, std::move(work));
            }) {}

std::shared_ptr<ApiReply> OffsiteReplies::InFrontOf(std::shared_ptr<ApiReply> client,
                                                    HeldBodies bodies) {
  if (!held_.MustWait()) {
    return client;
  }
  return std::make_shared<Reply>(*this, std::move(client), bodies);
}

bool OffsiteReplies::MayPass(const ApiResponse& response, HeldBodies bodies) const {
  // Redirects, failures and parameter errors (-11xx) report no result. The engine's rejections do.
  if (response.status / 100 == 3 || response.status >= 500 ||
      (response.status != kHttpOk &&
       JsonReader(ParseJson(response.body)).Number("code") / 100 == -11)) {
    return true;
  }
  if (bodies == HeldBodies::kChangedClaims && !ListsClaim(response.body)) {
    return true;
  }
  return bodies != HeldBodies::kAll &&
         std::ranges::find(confirmed_bodies_, response.body) != confirmed_bodies_.end();
}

void OffsiteReplies::Remember(const std::string& body) {
  constexpr std::size_t kMaxBodies = 16;  // a page or two for each connector and Coordinator
  confirmed_bodies_.push_front(body);
  confirmed_bodies_.resize(std::min(confirmed_bodies_.size(), kMaxBodies));
}

}  // namespace lockstep
