#include "gateway/sbe/held_queries.h"

#include <utility>

namespace lockstep {

bool HeldQueries::Hold(Sender& sender, std::span<const std::byte> query, std::int64_t received_ns) {
  if (leadership_ == nullptr) {
    return false;
  }
  const std::uint64_t read_index = leadership_->read_index();
  if (held_.empty() && leadership_->HasApplied(read_index)) {
    return false;
  }
  held_.push_back({.sender = &sender,
                   .query = {query.begin(), query.end()},
                   .received_ns = received_ns,
                   .ingress_epoch = leadership_->ingress_epoch(),
                   .read_index = read_index});
  return true;
}

void HeldQueries::Release() {
  while (!held_.empty()) {
    const std::uint64_t epoch = leadership_->ingress_epoch();
    const bool is_applied = leadership_->HasApplied(held_.front().read_index);
    if (!is_applied && epoch != Leadership::kNoIngressEpoch &&
        epoch == held_.front().ingress_epoch) {
      return;
    }
    Held held = std::move(held_.front());
    held_.pop_front();
    held.sender->OnReleased(held.query, held.received_ns, is_applied);
  }
}

void HeldQueries::Forget(const Sender& sender) {
  std::erase_if(held_, [&](const Held& held) { return held.sender == &sender; });
}

}  // namespace lockstep
