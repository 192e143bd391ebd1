// Reads a running backup's store as a restore would, to find damage before a restore is needed.
//
// A check lists the store, and reads the newest segment, the newest base's manifest, and a random
// segment and part. An object that has failed is read again until it is sound or has expired.
// Threads: one.
#pragma once

#include <random>
#include <string>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_catalog.h"

namespace lockstep {

class StoreChecker {
 public:
  explicit StoreChecker(ObjectStore& store) : store_(store) {}

  [[nodiscard]] Status Check();

 private:
  Status CheckLog(const StoreCatalog& catalog);
  Status CheckBase(const StoreCatalog& catalog);

  ObjectStore& store_;
  std::minstd_rand random_{std::random_device()()};
  std::string suspect_;  // the key of the object that has failed
};

}  // namespace lockstep
