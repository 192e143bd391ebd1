// Keeps the objects that a restore has fetched, so that a second attempt fetches only the rest.
#pragma once

#include <memory>
#include <string>

#include "recovery/backup/store/object_store.h"

namespace lockstep {

// Creates `directory` on first use. It must serve only this store, and the caller removes it.
[[nodiscard]] std::unique_ptr<ObjectStore> WithDownloadCache(std::unique_ptr<ObjectStore> store,
                                                             const std::string& directory);

}  // namespace lockstep
