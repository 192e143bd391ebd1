#include "bench/engine/standard_flow.h"

#include <zstd.h>

#include <cstring>
#include <fstream>
#include <iterator>
#include <utility>

#include "base/limits.h"
#include "protocol/commands.h"
#include "protocol/request_window.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

struct FlowHeader {
  char magic[8];
  std::uint64_t records;
  std::uint64_t prefill;
  std::int64_t min_price;
  std::int64_t max_price;
  std::uint64_t max_id;
  std::uint64_t reserved[2];
};
static_assert(sizeof(FlowHeader) == 64);

constexpr std::uint32_t kFlowSymbol = 1;
constexpr std::size_t kMaxOwners = 1'000;
// Enough for the tape, and small enough for a thousand accounts.
constexpr std::int64_t kFunds = 1'000'000'000'000'000;

Result<std::vector<char>> Decompress(const std::vector<char>& packed, const std::string& path) {
  const unsigned long long size = ZSTD_getFrameContentSize(packed.data(), packed.size());
  if (size == ZSTD_CONTENTSIZE_ERROR || size == ZSTD_CONTENTSIZE_UNKNOWN) {
    return Error(StatusCode::kCorruption, path + ": not a zstd file of known size");
  }
  std::vector<char> plain(size);
  const std::size_t got = ZSTD_decompress(plain.data(), plain.size(), packed.data(), packed.size());
  if (ZSTD_isError(got) != 0U || got != size) {
    return Error(StatusCode::kCorruption, path + ": " + ZSTD_getErrorName(got));
  }
  return plain;
}

class EntryWriter {
 public:
  // `session` distinguishes the request ids of several writers.
  EntryWriter(EncodedEntries& out, std::size_t batch_bytes, std::uint64_t session)
      : out_(&out),
        single_(batch_bytes == 0),
        buffer_(single_ ? limits::kMinBatchBytes : batch_bytes),
        builder_(buffer_.data(), buffer_.size()),
        session_(session),
        requests_(kMaxOwners + 1) {
    out_->offsets.push_back(0);
  }

  template <class Codec, class Fill>
  void Add(std::uint64_t account, Fill&& fill) {
    std::byte bytes[limits::kMaxCommandBytes] = {};
    auto codec = Encode<Codec>(bytes, sizeof(bytes));
    codec.header().account(account).requestIdHigh(session_).requestIdLow(++requests_[account]);
    codec.header().flags(kCommandIsSequenced);
    fill(codec);
    const std::span<const std::byte> command(bytes, kMessageHeaderBytes + codec.encodedLength());
    if (uses_sessions_) {
      AddStep(account, {.kind = StepKind::EXECUTE,
                        .connection = account,
                        .number = 1 + requests_[account],
                        .payload = command});
    } else {
      Append(command);
    }
  }

  // Opens a session for each owner, or continues those that have sent the `earlier` records.
  void UseSessions(std::span<const FlowRecord> earlier) {
    uses_sessions_ = true;
    for (std::uint64_t owner = 1; earlier.empty() && owner <= kMaxOwners; ++owner) {
      AddStep(owner,
              {.kind = StepKind::OPEN, .number = 1, .payload = std::as_bytes(std::span("TAPE"))});
    }
    for (const FlowRecord& record : earlier) {
      ++requests_[record.owner];
    }
  }

  void AddStep(std::uint64_t account, const SessionStep& step) {
    std::byte bytes[limits::kMaxCommandBytes];
    const std::span<std::byte> command = EncodeSessionStep(step, bytes);
    Decode<sbe::SessionStep>(command).header().account(account);
    Append(command);
  }

  void Append(std::span<const std::byte> command) {
    if (builder_.count() != 0 && !single_ && builder_.Add(command)) {
      return;
    }
    Flush();
    builder_.Begin(1, 1, ++batch_);
    LOCKSTEP_ASSERT(builder_.Add(command));
  }

  void Flush() {
    if (builder_.count() == 0) {
      return;
    }
    const auto entry = builder_.Finish();
    out_->commands.push_back(builder_.count());
    out_->bytes.insert(out_->bytes.end(), entry.begin(), entry.end());
    out_->offsets.push_back(out_->bytes.size());
    builder_.Begin(1, 1, batch_);
  }

 private:
  EncodedEntries* out_;
  bool single_;
  bool uses_sessions_ = false;
  std::vector<std::byte> buffer_;
  EntryBuilder builder_;
  std::uint64_t batch_ = 0;
  // As with real clients, each session numbers its own requests.
  std::uint64_t session_;
  std::vector<std::uint64_t> requests_;
};

void AddOrder(EntryWriter& writer, const FlowRecord& record, sbe::TimeInForce::Value time_in_force,
              const std::string& client_id) {
  writer.Add<sbe::NewOrder>(record.owner, [&](auto& order) {
    order.symbol(kFlowSymbol).side(record.side == 1 ? sbe::Side::BUY : sbe::Side::SELL);
    order.orderType(sbe::OrderType::LIMIT).timeInForce(time_in_force);
    order.price(record.price).quantity(record.quantity).putClientOrderId(client_id);
  });
}

}  // namespace

Result<StandardFlow> ReadStandardFlow(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) {
    return Error(StatusCode::kNotFound, path + ": cannot be opened");
  }
  std::vector<char> bytes((std::istreambuf_iterator<char>(file)), std::istreambuf_iterator<char>());
  constexpr unsigned char kZstdMagic[4] = {0x28, 0xb5, 0x2f, 0xfd};
  if (bytes.size() >= 4 && std::memcmp(bytes.data(), kZstdMagic, 4) == 0) {
    LOCKSTEP_ASSIGN_OR_RETURN(bytes, Decompress(bytes, path));
  }
  FlowHeader header{};
  if (bytes.size() < sizeof(header)) {
    return Error(StatusCode::kCorruption, path + ": shorter than its header");
  }
  std::memcpy(&header, bytes.data(), sizeof(header));
  if (std::memcmp(header.magic, "PEERFLW1", 8) != 0 || header.prefill > header.records ||
      bytes.size() - sizeof(header) < header.records * sizeof(FlowRecord)) {
    return Error(StatusCode::kCorruption, path + ": not a complete PEERFLW1 flow");
  }
  StandardFlow flow;
  flow.prefill = header.prefill;
  flow.records.resize(header.records);
  std::memcpy(flow.records.data(), bytes.data() + sizeof(header),
              header.records * sizeof(FlowRecord));
  return flow;
}

EncodedEntries EncodeMarket(std::uint32_t accounts, std::uint32_t rules) {
  EncodedEntries entries;
  EntryWriter writer(entries, limits::kMinBatchBytes, 0);
  if (rules != 0) {
    writer.Add<sbe::ActivateRules>(0, [&](auto& command) {
      // No request id, as from a leader. While the request table holds anything, the engine checks
      // a new series of sequenced requests against it for 120 s.
      command.header().requestIdHigh(0).requestIdLow(0);
      command.rules(rules).knownByAll(rules);
    });
    writer.Flush();  // the rules take effect from the next entry
  }
  for (const std::uint32_t asset : {1U, 2U}) {
    writer.Add<sbe::CreateAsset>(0, [&](auto& command) {
      constexpr char kNames[2][16] = {"BASE", "QUOTE"};
      command.asset(asset).scale(asset == 1 ? 0 : 8).putName(kNames[asset - 1]);
    });
  }
  writer.Add<sbe::CreateSymbol>(0, [&](auto& command) {
    char name[16] = "BASEQUOTE";
    command.symbol(kFlowSymbol).baseAsset(1).quoteAsset(2).priceScale(6).quantityScale(0);
    command.makerFeePpm(1'000).takerFeePpm(1'000).status(sbe::TradingStatus::TRADING);
    command.filters().tickMultiple(1).lotMultiple(1).minQuantity(1).minNotional(1);
    command.putName(name);
  });
  std::uint64_t number = 0;
  for (std::uint32_t account = 1; account <= accounts; ++account) {
    writer.Add<sbe::CreateAccount>(0, [&](auto& command) { command.newAccount(account); });
    for (const std::uint32_t asset : {1U, 2U}) {
      writer.Add<sbe::Deposit>(0, [&](auto& command) {
        command.targetAccount(account).asset(asset).amount(kFunds).source(1).number(++number);
      });
    }
  }
  writer.Flush();
  return entries;
}

EncodedEntries EncodeFlow(const StandardFlow& flow, std::size_t from, std::size_t to,
                          std::size_t batch_bytes, FlowStyle style) {
  EncodedEntries entries;
  EntryWriter writer(entries, batch_bytes, from + 1);
  if (style.sessions) {
    writer.UseSessions(std::span(flow.records).first(from));
  }
  for (std::size_t i = from; i < to; ++i) {
    const FlowRecord& record = flow.records[i];
    const std::string client_id =
        style.client_ids ? "order-" + std::to_string(record.order_id) : "";
    const std::uint64_t order_id = style.client_ids ? 0 : record.order_id;
    switch (record.type) {
      case 1:
        AddOrder(writer, record, sbe::TimeInForce::GTC, client_id);
        break;
      case 2:
        AddOrder(writer, record, sbe::TimeInForce::IOC, client_id);
        break;
      case 3:
        writer.Add<sbe::CancelOrder>(record.owner, [&](auto& cancel) {
          cancel.symbol(kFlowSymbol).orderId(order_id);
          cancel.putOrigClientOrderId(client_id).putClientOrderId(client_id);
        });
        break;
      case 4:
        writer.Add<sbe::ReplaceOrder>(record.owner, [&](auto& replace) {
          replace.symbol(kFlowSymbol).orderId(order_id).newPrice(record.price);
          replace.putOrigClientOrderId(client_id);
          if (style.client_ids) {
            replace.putClientOrderId(client_id);
          }
        });
        break;
      default:
        LOCKSTEP_ASSERT(record.type >= 1 && record.type <= 4);
    }
  }
  writer.Flush();
  return entries;
}

}  // namespace lockstep
