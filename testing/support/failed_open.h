// Gets the SDK's error for a connection that must fail, regardless of the machine's speed.
#pragma once

#include <chrono>
#include <string>
#include <string_view>

#include "lockstep/client.h"

namespace lockstep::testing_support {

// Open retries until its deadline, so a fast test needs a short deadline. But the error names the
// cause only if a node has responded by then, so the deadline doubles until the cause appears.
inline bool OpenFailsWith(sdk::ClientOptions options, std::string_view cause, std::string& error) {
  for (options.deadline = std::chrono::milliseconds(500);
       options.deadline < std::chrono::seconds(30); options.deadline *= 2) {
    if (sdk::Client::Open(options, error) != nullptr) {
      return false;
    }
    if (error.contains(cause)) {
      return true;
    }
  }
  return false;
}

}  // namespace lockstep::testing_support
