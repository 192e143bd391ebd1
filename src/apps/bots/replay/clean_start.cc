#include "apps/bots/replay/clean_start.h"

#include <sys/socket.h>
#include <sys/un.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "apps/bots/single_request.h"
#include "base/power_of_ten.h"
#include "client/wire.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "lockstep_sbe/MarketDataKind.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Withdraw.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Whole units of each asset: more than any tape needs.
constexpr std::int64_t kFunds = 1'000'000'000;
// The exchange identifies a deposit by source and number, and a source's numbers must increase.
// Each account has its own source, which no other tool uses. The number is the account's private
// sequence: it increases with each deposit, and the same commands always give the same value.
constexpr std::uint64_t kFirstSource = 1'000'000'000;
// Market data comes from a different thread than responses, and may lag behind them.
constexpr std::int64_t kBookLagMs = 2'000;

struct Funds {
  std::map<std::uint32_t, std::int64_t> free;  // by asset
  std::uint64_t last_number = 0;
};

Result<Funds> QueryFunds(SbeClient& client, CommandBuilder& commands) {
  Funds funds;
  Status status = SendAndWait(client, commands.Query(QueryKind::kBalances),
                              [&funds](std::span<const std::byte> message) {
                                if (auto row = As<sbe::BalanceRow>(message)) {
                                  funds.free[row->asset()] = row->free();
                                }
                                auto end = As<sbe::QueryEnd>(message);
                                funds.last_number = end ? end->reply().privateSequence() : 0;
                                return end.has_value();
                              });
  return status.ok() ? Result<Funds>(std::move(funds)) : std::unexpected(status);
}

// A withdrawal is identified by its source and number, so it needs no request id.
auto Withdrawal(std::uint64_t account, std::uint32_t asset, std::int64_t amount,
                std::uint64_t source, std::uint64_t number) {
  std::array<std::byte, kMessageHeaderBytes + sbe::Withdraw::sbeBlockLength()> bytes{};
  auto codec = Encode<sbe::Withdraw>(bytes.data(), bytes.size());
  codec.targetAccount(account).amount(amount).source(source).number(number).asset(asset);
  return bytes;
}

// Sends a deposit or a withdrawal and waits for the result.
Status AdjustBalance(SbeClient& admin, std::span<const std::byte> command) {
  bool was_applied_before = false;
  Status status = SendAndWait(admin, command, [&](std::span<const std::byte> message) {
    auto update = As<sbe::BalanceUpdate>(message);
    was_applied_before = update && update->alreadyApplied() != 0;
    return update.has_value();
  });
  return status.ok() && was_applied_before ? Status(StatusCode::kInvalidArgument,
                                                    "the accounts cannot be funded: another tool "
                                                    "has used the replay's deposit source")
                                           : status;
}

// Whether the book is empty after all events up to log position `position`.
Result<bool> IsBookEmpty(SbeClient& client, CommandBuilder& commands, std::uint32_t symbol,
                         std::int64_t position) {
  std::set<std::pair<std::uint8_t, std::int64_t>> levels;  // by side and price
  const Status status = SendAndWait(
      client, commands.Subscribe(symbol, sbe::MarketDataKind::DEPTH),
      [&](std::span<const std::byte> message) {
        auto update = As<sbe::DepthUpdate>(message);
        if (!update || update->symbol() != symbol) {
          return false;
        }
        const bool has_more = update->more() != 0;
        const bool is_new = update->position() >= position;
        auto& rows = update->levels();
        while (rows.hasNext()) {
          rows.next();
          const std::pair level(rows.sideRaw(), rows.price());
          rows.quantity() == 0 ? static_cast<void>(levels.erase(level))
                               : static_cast<void>(levels.insert(level));
        }
        return !has_more && (levels.empty() || is_new);
      },
      kBookLagMs);
  if (!status.ok() && status.code() != StatusCode::kUnavailable) {
    return std::unexpected(status);
  }
  return levels.empty();
}

}  // namespace

Result<FileDescriptor> ClaimMarket(const Credentials& maker, const std::string& symbol) {
  FileDescriptor claim(socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  if (!claim.IsOpen()) {
    return std::unexpected(IoError(symbol, "socket", errno));
  }
  // An abstract socket address: the kernel frees it when the process exits, even after a crash.
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  const std::string name =
      "lockstep-replay-" + std::to_string(std::hash<std::string>{}(maker.api_key + "/" + symbol));
  std::memcpy(address.sun_path + 1, name.data(), name.size());
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + 1 + name.size());
  if (bind(claim.get(), reinterpret_cast<const sockaddr*>(&address), length) == 0) {
    return claim;
  }
  if (errno == EADDRINUSE) {
    return Error(StatusCode::kAlreadyExists,
                 "another replay is sending into " + symbol +
                     ": wait until it ends, or choose another --symbol");
  }
  return std::unexpected(IoError(name, "bind", errno));
}

Status EmptyBook(std::array<ReplayTrader, 2>& traders, CommandBuilder& commands,
                 const TapeMarket& market, const std::string& symbol, bool may_be_shared) {
  std::int64_t position = 0;
  for (const ReplayTrader& trader : traders) {
    Status status = SendAndWait(*trader.client, commands.CancelAll(market.symbol),
                                [&position](std::span<const std::byte> message) {
                                  auto report = As<sbe::CancelAllReport>(message);
                                  position = report ? report->header().position() : position;
                                  return report.has_value();
                                });
    if (!status.ok()) {
      return status;
    }
  }
  if (may_be_shared) {
    return Status::Ok();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto is_empty, IsBookEmpty(*traders.front().client, commands, market.symbol, position));
  return is_empty ? Status::Ok()
                  : Status(StatusCode::kAlreadyExists,
                           "other accounts have open orders in " + symbol +
                               ", and the result would depend on them: choose another --symbol, or "
                               "accept that with --shared");
}

Status FundTraders(SbeClient& admin, std::array<ReplayTrader, 2>& traders, CommandBuilder& commands,
                   const TapeMarket& market) {
  std::array<Funds, 2> funds;
  for (std::size_t i = 0; i < traders.size(); ++i) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto known, QueryFunds(*traders[i].client, commands));
    funds[i] = std::move(known);
  }
  for (const auto& [asset, scale] : {std::pair(market.base_asset, market.base_scale),
                                     std::pair(market.quote_asset, market.quote_scale)}) {
    const std::int64_t wanted = kFunds * PowerOfTen(scale);
    for (std::size_t i = 0; i < traders.size(); ++i) {
      const std::size_t other = 1 - i;
      const std::int64_t shortfall = wanted - funds[i].free[asset];
      if (shortfall <= 0) {
        continue;
      }
      const std::int64_t withdrawn = std::min(shortfall, funds[other].free[asset] - wanted);
      if (withdrawn > 0) {
        const std::uint64_t account = traders[other].account;
        LOCKSTEP_RETURN_IF_ERROR(
            AdjustBalance(admin, Withdrawal(account, asset, withdrawn, kFirstSource + account,
                                            ++funds[other].last_number)));
        funds[other].free[asset] -= withdrawn;
      }
      const std::uint64_t account = traders[i].account;
      LOCKSTEP_RETURN_IF_ERROR(
          AdjustBalance(admin, commands.Deposit(account, asset, shortfall, kFirstSource + account,
                                                ++funds[i].last_number)));
      funds[i].free[asset] = wanted;
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
