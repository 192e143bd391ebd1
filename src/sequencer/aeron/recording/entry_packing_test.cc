#include "sequencer/aeron/recording/entry_packing.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <random>
#include <span>
#include <string>
#include <vector>

#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/Tick.h"

namespace lockstep {
namespace {

using Bytes = std::vector<std::byte>;

// An entry like those that the batcher builds from orders.
Bytes EntryOf(int orders) {
  std::array<std::byte, limits::kMaxBatchBytes> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(1, 17, 4);
  for (int i = 0; i < orders; ++i) {
    std::array<std::byte, limits::kMaxCommandBytes> command{};
    auto order = Encode<sbe::NewOrder>(command.data(), command.size());
    order.header().account(5).requestIdHigh(1'234).requestIdLow(static_cast<std::uint64_t>(i));
    order.price(100'000 + i).quantity(1'000 * i).symbol(1);
    order.putClientOrderId(std::to_string(i % 3));
    EXPECT_TRUE(builder.Add(std::span(command).first(kMessageHeaderBytes + order.encodedLength())));
  }
  const auto entry = builder.Finish();
  return {entry.begin(), entry.end()};
}

Bytes CopyOf(std::span<const std::byte> bytes) { return {bytes.begin(), bytes.end()}; }

TEST(EntryPacking, ShrinksEntriesAndRestoresThem) {
  EntryPacker packer;
  EntryUnpacker unpacker;
  for (std::uint32_t form = 0; form <= kNewestEntryForm; ++form) {
    for (const int orders : {0, 1, 2, 60}) {
      const Bytes entry = EntryOf(orders);
      const Bytes packed = CopyOf(packer.Pack(entry, form));
      EXPECT_LE(packed.size(), entry.size());
      EXPECT_EQ(HasChecksum(packed), form > 0);
      if (orders == 60) {
        EXPECT_LT(packed.size(), entry.size() / 3);
      }
      const auto unpacked = unpacker.Unpack(packed);
      ASSERT_TRUE(unpacked) << unpacked.error().message();
      EXPECT_EQ(CopyOf(*unpacked), entry) << orders;
    }
  }
}

TEST(EntryPacking, FindsEveryFlippedBitOfTheTime) {
  EntryPacker packer;
  EntryUnpacker unpacker;
  const std::int64_t time_ns = CheckedTime(1'800'000'000'123'456'789);
  EXPECT_EQ(time_ns / 256, 1'800'000'000'123'456'789 / 256);
  for (const int orders : {0, 60}) {
    const Bytes checked = CopyOf(packer.Pack(EntryOf(orders), 2));
    const Bytes older = CopyOf(packer.Pack(EntryOf(orders), 1));
    EXPECT_TRUE(unpacker.Unpack(checked, time_ns));
    EXPECT_FALSE(unpacker.Unpack(checked, 0));
    for (int bit = 0; bit < 64; ++bit) {
      EXPECT_FALSE(unpacker.Unpack(checked, time_ns ^ (std::int64_t{1} << bit))) << bit;
      EXPECT_TRUE(unpacker.Unpack(older, time_ns ^ (std::int64_t{1} << bit))) << bit;
    }
  }
}

TEST(EntryPacking, FindsTheEntryAtWhichOlderProgramsMustExit) {
  EXPECT_FALSE(ActivatesRules(EntryOf(3)));
  std::array<std::byte, limits::kMaxBatchBytes> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(1, 17, 4);
  std::array<std::byte, limits::kMaxCommandBytes> command{};
  const auto size = [](auto& codec) { return kMessageHeaderBytes + codec.encodedLength(); };
  auto tick = Encode<sbe::Tick>(command.data(), command.size());
  ASSERT_TRUE(builder.Add(std::span(command).first(size(tick))));
  auto rules = Encode<sbe::ActivateRules>(command.data(), command.size());
  ASSERT_TRUE(builder.Add(std::span(command).first(size(rules))));
  EXPECT_TRUE(ActivatesRules(builder.Finish()));
}

// Older builds do not pack entries, and packing does not shrink every entry.
TEST(EntryPacking, ReadsUnpackedEntries) {
  EntryUnpacker unpacker;
  const Bytes entry = EntryOf(3);
  const auto unpacked = unpacker.Unpack(entry);
  ASSERT_TRUE(unpacked) << unpacked.error().message();
  EXPECT_EQ(CopyOf(*unpacked), entry);
}

TEST(EntryPacking, ChecksumDetectsEveryFlippedBit) {
  EntryPacker packer;
  EntryUnpacker unpacker;
  for (const int orders : {0, 3}) {
    Bytes logged = CopyOf(packer.Pack(EntryOf(orders), 1));
    for (std::size_t i = 0; i < logged.size() * 8; ++i) {
      logged[i / 8] ^= std::byte{1} << i % 8;
      EXPECT_FALSE(unpacker.Unpack(logged)) << "bit " << i << " of " << orders << " orders";
      logged[i / 8] ^= std::byte{1} << i % 8;
    }
    EXPECT_TRUE(unpacker.Unpack(logged));
  }
}

TEST(EntryPacking, DetectsStructuralDamageWithoutAChecksum) {
  EntryPacker packer;
  EntryUnpacker unpacker;
  const Bytes packed = CopyOf(packer.Pack(EntryOf(60), 0));
  for (std::size_t size = 0; size < packed.size(); ++size) {
    EXPECT_FALSE(unpacker.Unpack(std::span(packed).first(size))) << size;
  }
  std::mt19937 random(1);
  for (int i = 0; i < 20'000; ++i) {
    Bytes changed = packed;
    changed[random() % changed.size()] = static_cast<std::byte>(random());
    if (const auto entry = unpacker.Unpack(changed)) {
      EXPECT_LE(entry->size(), limits::kMaxBatchBytes);
    }
  }
}

TEST(EntryPacking, DoesNotMistakeANewerFormatForDamage) {
  EntryPacker packer;
  EntryUnpacker unpacker;
  Bytes logged = CopyOf(packer.Pack(EntryOf(3), 1));
  logged[2] = std::byte{9};
  const auto entry = unpacker.Unpack(logged);
  ASSERT_FALSE(entry);
  EXPECT_EQ(entry.error().code(), StatusCode::kUnimplemented) << entry.error().message();
}

}  // namespace
}  // namespace lockstep
