// What a disk, or a careless person, can do to a file of a stopped node.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

namespace lockstep::testing_system {

enum class Damage : std::uint8_t { kFlippedBit, kZeroedPage, kCut, kRemoved };

[[nodiscard]] const char* NameOf(Damage damage);

// The files below `data_directory` that hold the node's market and are not empty, sorted.
[[nodiscard]] std::vector<std::filesystem::path> MarketFilesOf(const std::string& data_directory);

// `where`: from 0 to 1, within the part of the file that is not zeros.
void DamageFile(const std::filesystem::path& file, Damage damage, double where);

}  // namespace lockstep::testing_system
