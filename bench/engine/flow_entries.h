// Converts a tape to log entries: first those that open its markets, then its commands.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "bench/engine/standard_flow.h"
#include "protocol/rules.h"

namespace lockstep {

// Log entries, stored back to back in one block.
struct EncodedEntries {
  std::vector<std::byte> bytes;
  std::vector<std::size_t> offsets{0};  // entry i is bytes[offsets[i], offsets[i + 1])
  std::vector<std::int64_t> times_ns;

  [[nodiscard]] std::size_t size() const { return times_ns.size(); }
  [[nodiscard]] std::span<const std::byte> operator[](std::size_t i) const {
    return std::span(bytes).subspan(offsets[i], offsets[i + 1] - offsets[i]);
  }
  void Add(std::span<const std::byte> entry, std::int64_t time_ns = 0) {
    bytes.insert(bytes.end(), entry.begin(), entry.end());
    offsets.push_back(bytes.size());
    times_ns.push_back(time_ns);
  }
};

// The defaults are those of a new installation, whose clients use the binary protocol.
struct FlowStyle {
  std::uint32_t rules = kNewestRules;
  bool client_ids = true;  // commands name their orders by client order id
  bool long_ids = false;   // those have 32 random characters, not "order-" and a number
  bool band = true;        // symbols have a price band and a limit of open orders
  bool numbered = true;    // false: request ids are random, as those of REST and WebSocket clients
  bool sessions = false;   // each owner sends through a durable session
  bool futures = false;    // the symbols are perpetual contracts
  std::int64_t commands_per_second = 50'000;  // of the log's time
};

// Encodes the commands that create spot symbol 1, without a band, and `accounts` funded accounts.
[[nodiscard]] EncodedEntries EncodeMarket(std::uint32_t accounts, std::uint32_t rules);

struct EncodedFlow {
  EncodedEntries entries;
  std::size_t first_measured =
      0;  // the entries before this one open the markets and fill the books
};

// Encodes the prefill and `commands` more records. Their entries have at most `batch_bytes`, or one
// command each if that is 0.
[[nodiscard]] EncodedFlow EncodeFlow(const StandardFlow& flow, std::size_t commands,
                                     std::size_t batch_bytes, const FlowStyle& style);

}  // namespace lockstep
