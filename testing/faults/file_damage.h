// What a disk, or a careless person, can do to a file of a stopped node.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace lockstep::testing_system {

enum class Damage : std::uint8_t { kFlippedBit, kZeroedPage, kTruncated, kRemoved };

[[nodiscard]] const char* NameOf(Damage damage);

// The non-empty files under `data_directory` that hold the node's market state, sorted.
[[nodiscard]] std::vector<std::filesystem::path> MarketFilesOf(const std::string& data_directory);

// `where` is a fraction from 0 to 1 of the file's used length, which excludes trailing zeros.
void DamageFile(const std::filesystem::path& file, Damage damage, double where);

}  // namespace lockstep::testing_system
