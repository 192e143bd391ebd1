// A blockchain for play money, and the operator's wallet on it, in one SQLite file.
// examples/custody/play_chain.py reads and writes the same file.
//
// Shape: each method is one durable transaction. Amounts are decimal text.
// Errors: kIoError names the file; kInvalidArgument names the argument. Both change nothing.
// Threads: one at a time, in any number of processes.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/int128.h"
#include "base/status.h"

struct sqlite3;

namespace lockstep {

inline constexpr std::string_view kPlayNetwork = "PLAY";
inline constexpr std::string_view kPlayChainFile = "play-chain.db";
// The wallet's own address. Funds sent there are not a customer's deposit.
inline constexpr std::string_view kPlayReserve = "play-reserve";

struct PlayTransfer {
  std::string id;  // a deposit's transaction id, or a payment's withdrawal id
  std::string address;
  std::string asset;
  std::string amount;
  std::string tag = {};
  std::string account = {};
};

class PlayChain {
 public:
  enum class IfMissing : std::uint8_t { kCreate, kFail };

  [[nodiscard]] static Result<PlayChain> Open(const std::string& path, IfMissing if_missing);

  // The claimant number under which this wallet claims withdrawals at the exchange.
  [[nodiscard]] const std::string& claimant() const { return claimant_; }
  [[nodiscard]] Result<bool> HoldsFunds();

  [[nodiscard]] Result<std::string> NewAddress();
  [[nodiscard]] Result<std::vector<PlayTransfer>> UnreportedDeposits();
  [[nodiscard]] Status MarkReported(const std::string& deposit);
  // Stores a payment's account and a log point that includes it, in case the exchange loses data.
  [[nodiscard]] Status NotePayment(const PlayTransfer& payment, const std::string& point);
  // Empty if there is none.
  [[nodiscard]] Result<std::string> LastPoint();
  // Returns the transaction id, or nullopt if the address is not a play address. A withdrawal
  // always gets the same result. After an error, try again later.
  [[nodiscard]] Result<std::optional<std::string>> PayOnce(const PlayTransfer& withdrawal);

  // Creates play money at an address, and returns the transaction id.
  [[nodiscard]] Result<std::string> Send(std::string_view address, std::string_view asset,
                                         std::string_view amount);

 private:
  using Rows = std::vector<std::vector<std::string>>;  // NULL reads as empty

  PlayChain(std::string path, sqlite3* database);

  // Runs `work` in a transaction, which is rolled back if a statement fails or `work` calls Fail.
  [[nodiscard]] Status Transact(const std::function<void()>& work);
  // Returns no rows once the transaction has failed.
  Rows Sql(const char* statement, std::initializer_list<std::string_view> values = {});
  void Fail(Status status);
  std::string AddTransfer(std::string_view sender, const PlayTransfer& transfer);
  void ChangeHoldings(const std::string& asset, Int128 change_e8);

  std::string path_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> database_;
  std::string claimant_;
  Status failure_;  // of the current transaction
};

}  // namespace lockstep
