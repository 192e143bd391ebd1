#include "gateway/cancel_on_disconnect.h"

namespace lockstep {

std::size_t CancelOnDisconnect::Retry(std::int64_t received_ns) {
  std::size_t sent = 0;
  while (!pending_.empty() && ingress_.SubmitDisconnectCancel(pending_.front(), received_ns)) {
    pending_.pop_front();
    ++sent;
  }
  return sent;
}

}  // namespace lockstep
