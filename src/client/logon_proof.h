// Proves to a binary gateway that the client has its key. The proof is a MAC or a signature of the
// connection's challenge and the time.
//
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

struct LogonProof {
  std::array<std::uint8_t, 32> mac{};  // zeros if there is a signature
  std::string signature;               // an Ed25519 signature of 64 bytes, or empty
};

// kInvalidArgument: credentials.private_key does not contain an Ed25519 key.
[[nodiscard]] Result<LogonProof> ProveLogon(const Credentials& credentials,
                                            const std::array<std::byte, 32>& challenge,
                                            std::int64_t timestamp_ns);

}  // namespace lockstep
