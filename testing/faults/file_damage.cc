#include "testing/faults/file_damage.h"

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <ios>
#include <system_error>

namespace lockstep::testing_system {
namespace {

constexpr std::streamoff kPageBytes = 4'096;

// Aeron's files are large, and mostly zeros.
std::streamoff UsedBytesOf(std::fstream& file) {
  std::string piece(std::size_t{1} << 16U, '\0');
  std::streamoff used = 0;
  for (std::streamoff at = 0;; at += std::ssize(piece)) {
    file.read(piece.data(), std::ssize(piece));
    const std::size_t last =
        piece.substr(0, static_cast<std::size_t>(file.gcount())).find_last_not_of('\0');
    if (last == std::string::npos) {
      file.clear();
      return used;
    }
    used = at + static_cast<std::streamoff>(last) + 1;
  }
}

}  // namespace

const char* NameOf(Damage damage) {
  switch (damage) {
    case Damage::kFlippedBit:
      return "a flipped bit";
    case Damage::kZeroedPage:
      return "a page of zeros";
    case Damage::kTruncated:
      return "a truncation";
    case Damage::kRemoved:
      break;
  }
  return "the removal";
}

std::vector<std::filesystem::path> MarketFilesOf(const std::string& data_directory) {
  std::vector<std::filesystem::path> files;
  for (const char* folder : {"/archive", "/cluster", "/snapshots", "/history"}) {
    std::error_code missing;
    for (const auto& entry :
         std::filesystem::directory_iterator(data_directory + folder, missing)) {
      if (entry.is_regular_file() && entry.file_size() > 0) {
        files.push_back(entry.path());
      }
    }
  }
  std::ranges::sort(files);
  return files;
}

void DamageFile(const std::filesystem::path& file, Damage damage, double where) {
  std::fstream bytes(file, std::ios::in | std::ios::out | std::ios::binary);
  const std::streamoff used = UsedBytesOf(bytes);
  const auto at = static_cast<std::streamoff>(static_cast<double>(used) * where);
  switch (damage) {
    case Damage::kFlippedBit: {
      const int byte = bytes.seekg(at).get();
      bytes.seekp(at).put(static_cast<char>(byte ^ (1 << (at % 8))));
      break;
    }
    case Damage::kZeroedPage: {
      const std::streamoff page = at - at % kPageBytes;
      const std::string zeros(static_cast<std::size_t>(std::min(kPageBytes, used - page)), '\0');
      bytes.seekp(page).write(zeros.data(), std::ssize(zeros));
      break;
    }
    case Damage::kTruncated:
      std::filesystem::resize_file(file, static_cast<std::uintmax_t>(at));
      break;
    case Damage::kRemoved:
      std::filesystem::remove(file);
      break;
  }
}

}  // namespace lockstep::testing_system
