// The rules numbers: what an entry of the log means.
//
// The state of an engine has a rules number, and its snapshots contain it. Only the command
// ActivateRules in the log raises it. So replicas of two versions agree while the number stays, and
// a new program replays an old log as the old program did.
//
// A change needs a new number if it changes a result, an event's bytes, a snapshot or the digest,
// or if it lets the log contain something that an older program does not know. The code then asks
// `rules() >= N` in one place, and keeps the old behaviour beside it.
//
// | number | what it adds |
// |---|---|
// | 0 | the rules of commit 7efe502 |
// | 1 | a cluster's log has checksums and names the sizes of the pools; the engine does the same |
// | 1 | counted requests, and a limit for the remembered requests of one account |
// | 2 | transfers of money between clusters |
// | 3 | orders with a trigger |
// | 4 | triggers that follow the price, and lists of orders |
// | 5 | icebergs, auctions, CancelAll of one side, CancelAllAfter, and lists that sell what they have bought |
// | 5 | reports name a prevented match, and what AmendOrder has taken away |
// | 6 | fees by volume and by account, trade groups, and self-trade prevention by TRANSFER |
// | 6 | limits for what one account may have open on a symbol |
// | 6 | pegged orders, and MARKET orders that wait for another one of their list |
// | 6 | perpetual contracts |
// | 7 | in contracts: no trade leaves equity below 0; margin calls; reports name the notional of open orders |
// | 7 | the account of a fund cannot be enabled; holdings add up what they realise |
// | 8 | nobody takes out money that nobody paid in: the safeguards of docs/solvency.md |
#pragma once

#include <cstdint>

namespace lockstep {

// The highest number in the table above: the rules that this program knows.
inline constexpr std::uint32_t kNewestRules = 8;

inline constexpr std::uint32_t kRulesOfSolvency = 8;

}  // namespace lockstep
