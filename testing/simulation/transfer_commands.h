// Builds the commands of docs/reference/matching.md §11, for transfers between clusters.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "testing/simulation/command_factory.h"
#include "testing/simulation/transfer_book.h"

namespace lockstep::simulation {

struct Asset {
  std::uint32_t id;
  const char* name;
  std::uint8_t scale;
};
// The second cluster does not list RARE, so it refuses transfers of that asset.
inline constexpr std::array kAssets = {Asset{1, "BTC", 8}, Asset{2, "USDT", 8},
                                       Asset{3, "RARE", 4}};

[[nodiscard]] Command MakeTransferOut(std::uint64_t account, std::uint32_t asset,
                                      std::int64_t amount, const std::string& target);
// `settled`: the source has finished all transfers up to this number.
[[nodiscard]] Command MakeTransferIn(const TransferBook::Transfer& transfer, const Asset& asset,
                                     std::uint64_t settled, const std::string& source);
[[nodiscard]] Command MakeTransferDone(std::uint64_t number, const std::string& target);
[[nodiscard]] Command MakeTransferBack(std::uint64_t number, const std::string& target);

}  // namespace lockstep::simulation
