#include "node/cluster/cluster_identity.h"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <random>
#include <span>

#include "base/crc32c.h"
#include "base/os/data_directory.h"
#include "base/os/text_file.h"

namespace lockstep {
namespace {

constexpr std::size_t kClusterIdDigits = 16;

// The line has a checksum, so that a flipped bit does not look like another cluster.
std::string LineOfId(const std::string& id) {
  return fmt::format("{} {:08x}\n", id, Crc32c(std::as_bytes(std::span(id))));
}

}  // namespace

std::string NewClusterId() {
  std::random_device random;
  return fmt::format("{:016x}", std::uniform_int_distribution<std::uint64_t>()(random));
}

bool IsClusterId(std::string_view text) {
  return text.size() == kClusterIdDigits &&
         text.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

ClusterIdentity::ClusterIdentity(const std::string& data_directory)
    : path_(data_part::kCluster.In(data_directory) + "/cluster-id") {
  const std::string text = ReadWholeTextFile(path_).value_or("");
  if (const std::string id = text.substr(0, kClusterIdDigits); text == LineOfId(id)) {
    id_ = id;
  }
}

std::string ClusterIdentity::id() const {
  const std::scoped_lock lock(mutex_);
  return id_;
}

Status ClusterIdentity::Set(const std::string& id) {
  const std::scoped_lock writing(writing_);
  Status written = ReplaceTextFile(path_, LineOfId(id));
  if (written.ok()) {
    const std::scoped_lock lock(mutex_);
    id_ = id;
  }
  return written;
}

}  // namespace lockstep
