// The listenKeys of the futures user data stream: random tokens that stand in for an API key in a
// URL. A listenKey lives for an hour after its last renewal, and opens nothing but that stream.
//
// Shape: one row for each API key. Nodes exchange rows (feed/listen_key_sync.h), and the row with
// the higher version wins. A version is the wall time of the change, and always exceeds the last.
//
// Release 0.2 issued the API key itself and stored nothing. A row with an empty API key records
// that such listenKeys may be in use; it is shared, saved and forgotten like any other row.
//
// Cost: about 500 bytes for each API key that has used a listenKey in the last hour.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/time_units.h"

namespace lockstep {

class ListenKeys {
 public:
  static constexpr std::int64_t kLifeNs = 60 * kNsPerMinute;

  struct Row {
    std::string api_key;
    std::string listen_key;  // empty: closed
    std::int64_t version_ns = 0;
  };
  struct Changes {
    std::vector<Row> rows;
    std::uint64_t last = 0;  // the number of the last change in `rows`
  };

  // Renews and returns the API key's listenKey, or creates one.
  [[nodiscard]] std::string Open(const std::string& api_key, std::int64_t wall_ns);
  // Renews and returns the API key's listenKey; nullopt if it has none. For an hour after the rules
  // of release 0.2 were noted, an API key without a row is its own listenKey.
  [[nodiscard]] std::optional<std::string> Renew(const std::string& api_key, std::int64_t wall_ns);
  void Close(const std::string& api_key, std::int64_t wall_ns);
  // Records that a client uses the API key itself as its listenKey, so that its Renew succeeds.
  void NoteDirectUse(const std::string& api_key, std::int64_t wall_ns);
  // Whether a node of release 0.2, which accepts only API keys, can serve futures under `rules`.
  [[nodiscard]] static bool PredatesTokens(std::uint32_t rules);
  // Records that `rules` were in force at `wall_ns`.
  void NoteRules(std::uint32_t rules, std::int64_t wall_ns);
  // Returns nullopt if the listenKey is unknown, closed or expired.
  [[nodiscard]] std::optional<std::string> ApiKeyOf(std::string_view listen_key,
                                                    std::int64_t wall_ns) const;

  // Takes over the rows that are newer than this table's.
  void Merge(const std::vector<Row>& rows);
  // Returns up to `max_rows` rows that changed after the change numbered `after`, oldest first.
  [[nodiscard]] Changes ChangesAfter(std::uint64_t after, std::size_t max_rows) const;
  // Removes the rows that have expired.
  void Forget(std::int64_t wall_ns);
  [[nodiscard]] std::uint64_t last_change() const { return last_change_.load(); }

  // Calls `changed` after each change, with the table locked. `is_shared(n)` says whether all
  // reachable nodes have the changes up to number n. Both are null on a node without peers.
  void SetPeers(std::function<void()> changed, std::function<bool(std::uint64_t)> is_shared);
  [[nodiscard]] bool IsShared(std::uint64_t change) const;

 private:
  struct Entry {
    Row row;
    std::uint64_t change = 0;
  };

  // The caller of these methods holds the mutex.
  [[nodiscard]] const Row* FindLive(const std::string& api_key, std::int64_t wall_ns) const;
  void Write(const std::string& api_key, std::string listen_key, std::int64_t wall_ns);
  void Put(Row row);

  mutable std::mutex mutex_;
  std::map<std::string, Entry> entries_;  // by API key
  std::map<std::string, const Row*, std::less<>> by_listen_key_;
  std::map<std::uint64_t, const Row*> by_change_;
  std::atomic<std::uint64_t> last_change_{0};
  std::function<void()> changed_;
  std::function<bool(std::uint64_t)> is_shared_;
};

}  // namespace lockstep
