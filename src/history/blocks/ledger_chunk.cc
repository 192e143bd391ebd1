#include "history/blocks/ledger_chunk.h"

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/books.h"
#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/LedgerReason.h"

namespace lockstep {
namespace {

constexpr char kChunkVersion = 1;
constexpr std::size_t kMaxPairBytes = 17;
// An entry's shape: the number of legs in the lowest two bits, then a flag, then the book.
constexpr std::uint64_t kLegCountMask = 3;
constexpr std::uint64_t kHasDetails = 4;
constexpr unsigned kBookShift = 3;
// A leg's kind: the counter book in the lowest four bits, then the reason.
constexpr std::uint64_t kCounterBookMask = 15;
constexpr unsigned kReasonShift = 4;
static_assert(sbe::LedgerBook::CLUSTERS <= kCounterBookMask);
static_assert(std::endian::native == std::endian::little);

std::uint64_t ToZigZag(std::int64_t value) {
  return static_cast<std::uint64_t>(value) << 1U ^ static_cast<std::uint64_t>(value >> 63U);
}

std::int64_t FromZigZag(std::uint64_t value) {
  return static_cast<std::int64_t>(value >> 1U ^ (0 - (value & 1U)));
}

// Writes a byte with two lengths, then both numbers without their high zero bytes. Unlike LEB128,
// this takes no loop. Needs room for kMaxPairBytes, and returns the end.
char* PutPair(char* out, std::uint64_t first, std::uint64_t second) {
  const int first_bytes = 8 - std::countl_zero(first) / 8;
  const int second_bytes = 8 - std::countl_zero(second) / 8;
  *out++ = static_cast<char>(first_bytes + 16 * second_bytes);
  std::memcpy(out, &first, sizeof(first));
  std::memcpy(out + first_bytes, &second, sizeof(second));
  return out + first_bytes + second_bytes;
}

// Reads zeros and empty text once the bytes have proved damaged.
class ChunkReader {
 public:
  explicit ChunkReader(std::string_view bytes) : rest_(bytes) {}

  std::string_view Text(std::size_t bytes) {
    if (!Require(bytes <= rest_.size())) {
      return {};
    }
    return std::exchange(rest_, rest_.substr(bytes)).substr(0, bytes);
  }
  std::uint64_t Number(std::size_t bytes) {
    std::array<char, sizeof(std::uint64_t)> number{};
    Require(bytes <= number.size());
    Text(bytes).copy(number.data(), number.size());
    return std::bit_cast<std::uint64_t>(number);
  }
  std::pair<std::uint64_t, std::uint64_t> Pair() {
    const std::uint64_t lengths = Number(1);
    return {Number(lengths % 16), Number(lengths / 16)};
  }
  template <class Enum>
  Enum AsEnum(std::uint64_t value, Enum last) {
    return Require(value <= last) ? static_cast<Enum>(value) : last;
  }

  [[nodiscard]] bool has_more() const { return is_intact_ && !rest_.empty(); }
  [[nodiscard]] bool is_intact() const { return is_intact_; }

 private:
  bool Require(bool condition) {
    is_intact_ = is_intact_ && condition;
    return is_intact_;
  }

  std::string_view rest_;
  bool is_intact_ = true;
};

}  // namespace

void LedgerChunkBuilder::Add(const LedgerEntry& entry) {
  std::array<char, 2 + (4 + 2 * LedgerEntry::kMaxLegs) * kMaxPairBytes> buffer;
  char* out = buffer.data();
  const std::uint32_t index = entry.log_position == last_.log_position ? last_.index + 1 : 0;
  if (entries_++ == 0) {
    *out++ = kChunkVersion;
    out = PutPair(out, index, 0);
    last_ = {};
  }
  const bool has_details = entry.counter_account != 0 || !entry.note.empty();
  *out++ = static_cast<char>(entry.leg_count | (has_details ? kHasDetails : 0) |
                             std::uint64_t{entry.book} << kBookShift);
  out = PutPair(out, static_cast<std::uint64_t>(entry.time_ns - last_.time_ns),
                static_cast<std::uint64_t>(entry.log_position - last_.log_position));
  out = PutPair(out, entry.symbol, entry.reference);
  if (has_details) {
    bytes_.append(buffer.data(), PutPair(out, entry.counter_account, entry.note.size()));
    bytes_.append(entry.note);
    out = buffer.data();
  }
  for (const LedgerEntry::Leg& leg : entry.legs()) {
    out = PutPair(out, std::uint64_t{leg.reason} << kReasonShift | std::uint64_t{leg.counter_book},
                  leg.asset);
    out = PutPair(out, ToZigZag(leg.amount), ToZigZag(leg.balance));
  }
  bytes_.append(buffer.data(), static_cast<std::size_t>(out - buffer.data()));
  last_ = {.account = entry.account,
           .time_ns = entry.time_ns,
           .log_position = entry.log_position,
           .index = index + static_cast<std::uint32_t>(entry.leg_count) - 1};
}

Status DecodeLedgerChunk(std::uint64_t account, std::string_view bytes,
                         std::vector<LedgerRow>& rows) {
  rows.clear();
  ChunkReader in(bytes);
  if (in.Number(1) != kChunkVersion && in.is_intact()) {
    return {StatusCode::kUnimplemented, "history: a ledger chunk of an unknown version"};
  }
  LedgerRow row;
  row.id = {.account = account, .index = static_cast<std::uint32_t>(in.Pair().first)};
  std::uint64_t time_ns = 0;
  std::uint64_t log_position = 0;
  while (in.has_more()) {
    const std::uint64_t shape = in.Number(1);
    const auto [time_step, position_step] = in.Pair();
    const auto [symbol, reference] = in.Pair();
    const auto [counter_account, note_bytes] =
        (shape & kHasDetails) != 0 ? in.Pair() : std::pair<std::uint64_t, std::uint64_t>();
    time_ns += time_step;
    log_position += position_step;
    row.id.time_ns = static_cast<std::int64_t>(time_ns);
    row.id.log_position = static_cast<std::int64_t>(log_position);
    row.id.index = position_step == 0 || rows.empty() ? row.id.index : 0;
    row.book = in.AsEnum(shape >> kBookShift, sbe::LedgerBook::CLUSTERS);
    row.symbol = SymbolId(static_cast<std::uint32_t>(symbol));
    row.reference = reference;
    row.counter_account = counter_account;
    row.note = in.Text(note_bytes);
    for (std::uint64_t leg = 0; leg < (shape & kLegCountMask); ++leg, ++row.id.index) {
      const auto [kind, asset] = in.Pair();
      const auto [amount, balance] = in.Pair();
      row.reason = in.AsEnum(kind >> kReasonShift, sbe::LedgerReason::DEPOSIT_REVERSAL);
      row.counter_book = in.AsEnum(kind & kCounterBookMask, sbe::LedgerBook::CLUSTERS);
      row.asset = AssetId(static_cast<std::uint32_t>(asset));
      row.amount = FromZigZag(amount);
      row.balance = FromZigZag(balance);
      rows.push_back(row);
    }
  }
  if (!in.is_intact() || rows.empty()) {
    return {StatusCode::kCorruption, "history: a damaged ledger chunk"};
  }
  return Status::Ok();
}

}  // namespace lockstep
