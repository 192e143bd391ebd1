#include "services/coordinator/part_sender.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <random>
#include <span>
#include <string>
#include <vector>

#include "base/hex.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

// Rows of three pieces. `noise` bytes of each piece are random.
std::vector<SymbolPartBytes> PiecesOfRows(std::size_t rows, std::size_t noise) {
  std::mt19937 random(1);
  std::vector<SymbolPartBytes> parts(3 * rows);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    MigratedHistory piece{};
    piece.kind = MigratedHistory::kKind;
    piece.is_last = i % 3 == 2 ? 1 : 0;
    std::generate_n(piece.bytes, noise, [&] { return static_cast<char>(random()); });
    std::ranges::copy(BytesOfPart(piece), parts[i].begin());
  }
  return parts;
}

std::vector<SymbolPartBytes> PartsOfRequest(const std::string& text) {
  const std::string last = text.substr(text.rfind('=') + 1);
  if (text.starts_with("count=")) {
    return UnpackParts(last, std::stoul(text.substr(6))).value_or(std::vector<SymbolPartBytes>());
  }
  std::vector<SymbolPartBytes> parts(last.size() / 2 / kSymbolPartBytes);
  EXPECT_TRUE(HexDecode(last, std::as_writable_bytes(std::span(parts))));
  return parts;
}

TEST(PartSenderTest, SendsWholeRowsInOrderAndOneRequestAtATime) {
  for (const bool packs : {false, true}) {
    for (const std::size_t noise : {std::size_t{4}, MigratedHistory::kMaxBytes}) {
      const auto parts = PiecesOfRows(1'500, noise);
      std::vector<SymbolPartBytes> received;
      int in_flight = 0;
      PartSender sender(packs, [&](const RestParameters& request) {
        EXPECT_EQ(++in_flight, 1);
        EXPECT_LT(request.text().size(), 64'000U);
        const auto more = PartsOfRequest(request.text());
        EXPECT_EQ(more.size() % 3, 0U);
        received.insert(received.end(), more.begin(), more.end());
      });
      const auto respond_until = [&](const bool& is_done) {
        while (!is_done && in_flight != 0) {
          --in_flight;
          sender.OnResponse();
        }
      };
      bool has_room = false;
      sender.Add(parts);
      sender.AwaitRoom([&] { has_room = true; });
      EXPECT_FALSE(has_room);
      respond_until(has_room);
      EXPECT_TRUE(sender.is_in_flight()) << "the next page is read during a request";
      bool is_flushed = false;
      sender.Flush([&] { is_flushed = true; });
      respond_until(is_flushed);
      EXPECT_TRUE(is_flushed && in_flight == 0);
      EXPECT_EQ(received, parts);
    }
  }
}

TEST(PartSenderTest, DoesNothingOnceStopped) {
  int requests = 0;
  PartSender sender(true, [&](const RestParameters&) { ++requests; });
  sender.Add(PiecesOfRows(1'000, 4));
  sender.Flush([] { FAIL(); });
  sender.Stop();
  sender.OnResponse();
  sender.AwaitRoom([] { FAIL(); });
  EXPECT_EQ(requests, 1);
  EXPECT_FALSE(sender.is_in_flight());
}

}  // namespace
}  // namespace lockstep
