// Named objects that are written and read whole. Readers never see a part of an object.
//
// Keys consist of letters, digits and "-_./". A write that fails may still have taken effect.
// Errors: kIoError or kUnavailable, unless a method names others.
// Threads: not thread-safe; each thread opens the store for itself.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.h"

namespace lockstep {

class ObjectStore {
 public:
  virtual ~ObjectStore() = default;

  // Both return once the object is durable. PutIfAbsent keeps an existing object, and succeeds.
  virtual Status Put(const std::string& key, std::string_view bytes) = 0;
  virtual Status PutIfAbsent(const std::string& key, std::string_view bytes) = 0;
  // kNotFound: there is no such object.
  [[nodiscard]] virtual Result<std::string> Get(const std::string& key) = 0;
  // All keys, in any order.
  [[nodiscard]] virtual Result<std::vector<std::string>> List() = 0;
  // Succeeds if there is no such object.
  virtual Status Remove(const std::string& key) = 0;

  // Opens the same store for another thread.
  [[nodiscard]] virtual std::unique_ptr<ObjectStore> Clone() const = 0;
  // Identifies the keys with which this process decrypts objects. It encrypts with the first.
  [[nodiscard]] virtual std::vector<std::string> KeyIds() const { return {}; }
};

struct StoreAccess {
  std::string location;       // a directory, or s3://BUCKET/PREFIX
  std::string s3_settings{};  // a file: see s3_settings.h
  std::string key_file{};     // see sealed_store.h; empty: none
  // Retries for minutes instead of seconds, once the store has responded.
  bool is_patient = false;
  // A directory that keeps what was fetched from S3, for the next process; empty: none.
  std::string downloads{};
};

// Does not access the store yet. Errors: kInvalidArgument.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>> OpenObjectStore(const StoreAccess& access);

// Whether the object is part of the log or of a base backup. Such an object never changes.
[[nodiscard]] inline bool IsDataKey(std::string_view key) { return key.contains('/'); }

}  // namespace lockstep
