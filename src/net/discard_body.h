// Frees a response body without holding up the loop: the kernel takes 8 ms to unmap 100 MB.
#pragma once

#include <cstddef>
#include <string>
#include <system_error>
#include <thread>
#include <utility>

namespace lockstep {

inline void DiscardBody(std::string body) {
  constexpr std::size_t kLongBytes = std::size_t{64} << 20U;
  if (body.size() < kLongBytes) {
    return;
  }
  try {
    std::thread([owned = std::move(body)] {}).detach();
  } catch (const std::system_error&) {
    return;  // no thread could start, so the body was freed on the caller's thread
  }
}

}  // namespace lockstep
