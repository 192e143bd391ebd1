// Where a seed ends, in terms that clients, custody systems and other clusters can check.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace lockstep {

class EngineState;
class JsonWriter;

struct SeedSummary {
  struct SymbolEnd {
    std::string name;
    std::uint64_t last_order_id;
    std::uint64_t last_trade_id;
  };
  // A withdrawal or a transfer that is under way.
  struct OpenItem {
    std::uint64_t id;
    std::uint64_t account;
    std::string amount;
    std::string asset;
    std::string state;
  };
  struct PeerEnd {
    std::string cluster;
    std::uint64_t last_sent;
    std::uint64_t last_received;
    std::vector<OpenItem> open;
  };

  std::int64_t position = 0;
  std::int64_t time_ns = 0;
  std::uint64_t digest = 0;
  std::vector<SymbolEnd> symbols{};
  std::vector<std::string> migrating{};  // symbols
  std::vector<PeerEnd> peers{};
  std::uint64_t last_payment_id = 0;
  std::vector<OpenItem> withdrawals{};
  // What lost_tail.h has changed. The other fields describe the state before that.
  bool guards_custody = false;
  bool guards_sessions = false;
  bool begins_timeline = false;

  [[nodiscard]] bool is_guarded() const { return guards_custody || guards_sessions; }
};

// Leaves the position and the digest to the caller.
[[nodiscard]] SeedSummary SummaryOf(const EngineState& state);
// Lines for an operator.
[[nodiscard]] std::string Describe(const SeedSummary& summary);
// Logs the lines of Describe if anything was guarded.
void LogGuards(const char* component, const SeedSummary& summary);
// Writes the summary's fields into an open JSON object.
void WriteSeedSummary(const SeedSummary& summary, JsonWriter& json);

}  // namespace lockstep
