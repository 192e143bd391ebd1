// Keeps a gateway's API keys and tokens in sync with the Auth service.
//
// A thread long-polls the service for changes. It applies them to the in-memory table first, then
// appends them to the sealed copy on disk. So a revocation takes effect as soon as the response
// arrives. A node that starts while the service is down uses its copy, and a disconnected node
// resumes where it stopped. When the copy contains many outdated changes, the thread writes a new
// one while the old one stays in use.
//
// Without the service, the table stays as it is. The feed raises an alarm after alarm_age_ns; after
// max_age_ns the keys can only cancel orders and halt markets. A revocation takes effect one
// fdatasync before it is on disk: if the node crashes in between and restarts without the service,
// the key is valid again until the service responds.
//
// If the service's store does not have the feed's position, it may be restored, empty or foreign.
// The feed then keeps its table until the service has taken over what it lacks (gateway_report.h).
//
// Threads: any thread may call keys(), GetSummary() and AwaitContact; the other methods belong to
// the owner. The feed's thread calls `log_line` and `on_change`.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/feed/key_change.h"
#include "auth/feed/key_copy.h"
#include "auth/feed/key_source.h"
#include "auth/feed/known_keys.h"
#include "base/clock.h"
#include "base/logging.h"
#include "base/threads/condition.h"

namespace lockstep {

class KeyFeed {
 public:
  struct Options {
    std::string copy_path;
    std::int64_t alarm_age_ns = 5'000'000'000;
    std::int64_t max_age_ns = 24 * std::int64_t{3'600'000'000'000};
    // The long-poll timeout. A shorter one lets the thread stop sooner.
    std::int64_t wait_ms = 500;
    std::function<void(LogLevel, const std::string&)> log_line;
    // Receives each change from the service, but not the changes read from the copy. May be null.
    std::function<void(const KeyChange&)> on_change;
    // The constructor calls this for each account in the copy whose change arrived shortly before
    // the previous run ended, and so may not have taken effect. May be null.
    std::function<void(AccountId)> on_late_account;
    // See KnownKeys. May be null.
    std::function<void(AccountId)> request_reservation;
  };

  // Reads the copy, if it exists, and starts the thread. `key` seals the copy.
  KeyFeed(Options options, MasterKey key, std::unique_ptr<KeySource> source, const Clock& clock);
  ~KeyFeed();
  KeyFeed(const KeyFeed&) = delete;
  KeyFeed& operator=(const KeyFeed&) = delete;

  [[nodiscard]] const KeyStore& keys() const { return known_; }

  // Waits until the gateway has all of the service's keys. Returns false as soon as a request
  // fails, or after the timeout.
  bool AwaitContact(std::int64_t timeout_ms);
  void Stop();

  struct Summary {
    std::size_t keys = 0;
    std::uint64_t version = 0;
    std::int64_t age_ns = 0;        // time since the table was last known to be in sync
    std::int64_t gone_back_ns = 0;  // the wall time at which the store was last found to be older
  };
  [[nodiscard]] Summary GetSummary() const;

 private:
  // A full resync: reads all keys into a new table and a new copy, which replace the current ones.
  struct Resync {
    KnownKeys known;
    std::optional<KeyCopy> copy;
    FeedPosition position;
    // The store's position after a repair; that store does not know the feed's own position.
    std::optional<FeedPosition> repaired;
  };
  enum class Contact : std::uint8_t { kNone, kMade, kFailed };

  void LoadCopy();
  void Run();
  void Step();
  void FetchChanges();
  void FetchResyncPage();
  void StartResync(std::optional<FeedPosition> repaired = std::nullopt);
  // Whether the store still has the history on which the resync builds. A service of release 0.4
  // does not check that for the first page.
  [[nodiscard]] Status CheckHistory(const Resync& resync);
  // Returns the store's position once it has everything that the copy has.
  [[nodiscard]] Result<FeedPosition> RepairStore();
  [[nodiscard]] Result<std::vector<KeyChange>> FindLostChanges(const FeedPosition& store);
  void AdvancePosition(const FeedHead& head, std::int64_t requested_ns);
  void OnFailure(const Status& status);
  void CheckAge(const std::string& reason);
  void Persist(std::span<const std::byte> response, std::int64_t requested_wall_ns, bool durable);
  void RecordContact(Contact contact);
  void Pause();
  void Log(LogLevel level, const std::string& text) const;

  const Options options_;
  const MasterKey key_;
  const std::unique_ptr<KeySource> source_;
  const Clock& clock_;

  KnownKeys known_;
  // Used by the thread only.
  std::optional<KeyCopy> copy_;
  FeedPosition position_;
  std::int64_t initial_bytes_ = 0;  // size of the copy when it was new
  // When the thread last wrote to the copy, or last created one.
  std::int64_t written_ns_ = INT64_MIN / 2;
  std::unique_ptr<Resync> resync_;
  bool alarmed_ = false;

  std::atomic<std::uint64_t> version_{0};
  std::atomic<std::int64_t> gone_back_ns_{0};

  std::mutex mutex_;
  Condition changed_;
  Contact contact_ = Contact::kNone;
  bool stop_ = false;

  std::thread thread_;
};

}  // namespace lockstep
