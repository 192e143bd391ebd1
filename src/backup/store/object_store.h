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
};

// `location` is a directory or s3://BUCKET/PREFIX; s3_settings.h explains the file `s3_settings`.
// Touches nothing yet. Errors: kInvalidArgument.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>> OpenObjectStore(const std::string& location,
                                                                   const std::string& s3_settings);

}  // namespace lockstep
