// Everything that one cluster owes and holds at one log position, for audits and proofs.
//
// Units: assets and accounts are ids; amounts are in the asset's smallest unit, credits positive.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "lockstep_sbe/LedgerBook.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/custody.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct EngineParts;

struct BalanceSheet {
  struct Line {
    std::uint64_t account;  // 0: a house book
    std::int64_t amount;
    std::int64_t unrealised;  // FUTURES and INSURANCE: PnL at the mark price, less funding due
    std::uint32_t asset;
    sbe::LedgerBook::Value book;
  };
  struct OpenTransfer {
    std::uint64_t number;
    std::uint64_t account;
    std::int64_t amount;
    std::uint32_t asset;
  };
  struct Peer {
    std::string cluster;
    std::uint64_t last_sent;
    std::uint64_t last_received;
    std::uint64_t settled;           // the peer has finished all its transfers up to this number
    std::vector<OpenTransfer> open;  // sent from here, by number; their sum is IN_TRANSIT
    std::vector<std::uint64_t> refused;  // numbers above `settled` that this cluster has refused
  };
  struct Migration {
    std::uint32_t symbol;
    std::uint64_t number;
    std::string cluster;  // the other one
    sbe::SymbolRole::Value role;
    std::uint32_t parts;  // AWAY: above 0 while orders that have left still lock funds here
  };
  // What the custody holds of an asset besides the net deposits.
  struct Uncredited {
    std::uint32_t asset;
    CustodyBalance amounts;
  };

  std::int64_t log_position = 0;
  std::int64_t time_ns = 0;
  // Omits empty lines. The amounts of each asset add up to 0. CUSTODY is minus the net deposits,
  // and includes what the ledger books to CLUSTERS.
  std::vector<Line> lines;
  std::vector<Peer> peers;
  std::vector<Payment> withdrawals;  // open ones; their amounts and fees add up to WITHDRAWALS
  std::vector<Migration> migrations;
  std::vector<Uncredited> uncredited;
  // For a comparison with other clusters.
  std::uint32_t rules = 0;
  std::vector<TimelineFact> facts;
};

// Cost of both: linear in accounts times assets.
[[nodiscard]] BalanceSheet BalanceSheetOf(const EngineParts& parts);
// Opens the ledger with a posting for each line. Does not allocate.
void PostOpeningBalances(EngineParts& parts);

}  // namespace lockstep
