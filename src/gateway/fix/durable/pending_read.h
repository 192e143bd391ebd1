// Brings the result of one history read back to the loop, unless the read has been cancelled.
//
// Threads: the loop thread; any thread may call a handler.
#pragma once

#include <memory>
#include <utility>

#include "gateway/fix/session/fix_services.h"

namespace lockstep::fix {

class PendingRead {
 public:
  explicit PendingRead(const Services& services) : services_(services) {}

  // Returns a handler that runs `then(result)` on the loop. A later Start, Cancel and the
  // destructor each prevent that.
  template <class Then>
  [[nodiscard]] auto Start(Then then) {
    token_ = std::make_shared<bool>();
    return [post = services_.post, token = std::weak_ptr(token_), then](auto result) {
      post([token, then, posted = std::move(result)] {
        if (!token.expired()) {
          then(posted);
        }
      });
    };
  }

  void Cancel() { token_.reset(); }

 private:
  const Services& services_;
  std::shared_ptr<bool> token_;
};

}  // namespace lockstep::fix
