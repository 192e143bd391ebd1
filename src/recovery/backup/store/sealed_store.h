// Encrypts the log and the base backups before they leave this machine.
//
// A store is encrypted from its creation or never; store.json names the newest key. Each object is
// sealed together with its name, so that no object can be swapped for another.
// Shape of the key file: the key for new objects, and then the earlier keys.
// Errors of Get: kCorruption for a changed object, kInvalidArgument for a missing or wrong key.
#pragma once

#include <memory>
#include <string>

#include "base/status.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {

// `key_file` may be empty. kInvalidArgument: it is not a key file.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>> WithEncryption(
    std::unique_ptr<ObjectStore> store, const std::string& key_file);

}  // namespace lockstep
