// Keeps a gateway's API keys and tokens equal to those of the Auth service.
//
// A thread asks the service for changes; the service holds the question until there are some. The
// thread applies changes to the table in memory at once, and then appends them to the sealed copy
// on disk. So a revocation takes effect here as soon as the answer arrives. A node that starts
// while the service is down uses its copy, and a node that was disconnected continues where it
// stopped. When the copy contains many outdated changes, the thread writes a new one while the old
// one stays in use.
//
// Without the service, the table stays as it is. The feed reports an alarm after alarm_age_ns;
// after max_age_ns it stops accepting the keys. A revocation takes effect one fdatasync before it
// is on disk: if the node crashes in between and starts without the service, the key is valid again
// until the service answers.
//
// Threads: any thread may call keys(), GetSummary() and AwaitContact; the other methods belong to
// the owner. The feed's thread calls `tell` and `on_change`.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "auth/crypto/master_key.h"
#include "auth/feed/key_change.h"
#include "auth/feed/key_copy.h"
#include "auth/feed/key_source.h"
#include "auth/feed/known_keys.h"
#include "base/clock.h"

namespace lockstep {

class KeyFeed {
 public:
  struct Options {
    std::string copy_path;
    std::int64_t alarm_age_ns = 5'000'000'000;
    std::int64_t max_age_ns = 24 * std::int64_t{3'600'000'000'000};
    // How long the service holds a question. A shorter time lets the thread stop sooner.
    std::int64_t wait_ms = 500;
    // Receives a line for the operator.
    std::function<void(const std::string&)> tell;
    // Receives each change that arrives from the service, but not those read from the copy. May be
    // null.
    std::function<void(const KeyChange&)> on_change;
    // Called by the constructor for accounts in the copy whose change arrived shortly before the
    // last process ended, so that it may not have taken effect. May be null.
    std::function<void(AccountId)> on_late_account;
  };

  // Reads the copy, if it exists, and starts the thread. `key` seals the copy.
  KeyFeed(Options options, MasterKey key, std::unique_ptr<KeySource> source, const Clock& clock);
  ~KeyFeed();
  KeyFeed(const KeyFeed&) = delete;
  KeyFeed& operator=(const KeyFeed&) = delete;

  [[nodiscard]] const KeyStore& keys() const { return known_.all(); }

  // Waits until the gateway has all keys of the service. Returns false if the service failed to
  // answer once, or after the timeout.
  bool AwaitContact(std::int64_t timeout_ms);
  void Stop();

  struct Summary {
    std::size_t keys = 0;
    std::uint64_t version = 0;
    std::int64_t age_ns = 0;  // time since the table was known to equal the service's keys
  };
  [[nodiscard]] Summary GetSummary() const;

 private:
  // Reads all keys from the beginning, into a new table and a new copy that replace those in use.
  struct Renewal {
    KnownKeys known;
    std::optional<KeyCopy> copy;
    FeedPosition position;
  };
  enum class Contact : std::uint8_t { kNone, kMade, kFailed };

  void LoadCopy();
  void Run();
  void Step();
  void AskForChanges();
  void AskForRenewal();
  void BeginRenewal();
  void TakeChanges(const FeedHead& head, std::int64_t asked_ns);
  void OnFailure(const Status& status);
  void CheckAge(const std::string& why);
  void WriteDown(std::span<const std::byte> response, std::int64_t asked_wall_ns, bool durable);
  void NoteContact(Contact contact);
  void Pause();
  void Tell(const std::string& text) const;

  const Options options_;
  const MasterKey key_;
  const std::unique_ptr<KeySource> source_;
  const Clock& clock_;

  KnownKeys known_;
  // Used by the thread only.
  std::optional<KeyCopy> copy_;
  FeedPosition position_;
  std::int64_t renewed_bytes_ = 0;  // size of the copy when it was new
  // When the thread last wrote to the copy, or last created one.
  std::int64_t written_ns_ = INT64_MIN / 2;
  std::unique_ptr<Renewal> renewal_;
  bool alarmed_ = false;

  // monotonic time at which the table was last known to be up to date
  std::atomic<std::int64_t> fresh_ns_;
  std::atomic<std::uint64_t> version_{0};

  std::mutex mutex_;
  std::condition_variable changed_;
  Contact contact_ = Contact::kNone;
  bool stop_ = false;

  std::thread thread_;
};

}  // namespace lockstep
