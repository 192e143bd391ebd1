// Rules numbers: the versions of the engine's behaviour, which decide what a log entry means.
//
// The engine's state, and so each snapshot, has a rules number. Only an ActivateRules command in
// the log raises it. Replicas that run different releases therefore agree while the number stays
// the same, and a new release replays an old log exactly as the old release did.
//
// A change needs a new number if it alters a result, an event's bytes, a snapshot or the digest, or
// if it lets the log contain something that an older release does not know. Add a constant below,
// test `rules() >= kRulesOf…` in one place, and keep the old behaviour next to the new.
#pragma once

#include <cstdint>

namespace lockstep {

// The highest rules number that this release knows.
inline constexpr std::uint32_t kNewestRules = 10;

// Rules 0 are those of commit 7efe502.

// Sequenced requests, and a per-account quota of remembered requests. From rules 1 on, a cluster's
// log also has checksums and sets the pool sizes.
inline constexpr std::uint32_t kRulesOfSequencedRequests = 1;

// Transfers of funds and migrations of symbols between clusters.
inline constexpr std::uint32_t kRulesOfTransfers = 2;

inline constexpr std::uint32_t kRulesOfTriggers = 3;  // stop-loss and take-profit orders

inline constexpr std::uint32_t kRulesOfTrails = 4;  // trailing stops
inline constexpr std::uint32_t kRulesOfLists = 4;   // order lists

inline constexpr std::uint32_t kRulesOfIcebergs = 5;
inline constexpr std::uint32_t kRulesOfAuctions = 5;
inline constexpr std::uint32_t kRulesOfSides = 5;        // CancelAll for one side
inline constexpr std::uint32_t kRulesOfCountdowns = 5;   // CancelAllAfter
inline constexpr std::uint32_t kRulesOfReductions = 5;   // AmendOrder reports the lots it removed
inline constexpr std::uint32_t kRulesOfPreventions = 5;  // prevented matches have ids
inline constexpr std::uint32_t kRulesOfPayments = 5;     // order lists that sell what they bought

// Fee tiers, per-account fees, trade groups, and the self-trade prevention mode TRANSFER.
inline constexpr std::uint32_t kRulesOfAccountProfiles = 6;
inline constexpr std::uint32_t kRulesOfLimits = 6;      // SymbolLimits
inline constexpr std::uint32_t kRulesOfPegs = 6;        // pegged orders
inline constexpr std::uint32_t kRulesOfMarketLegs = 6;  // pending MARKET orders in order lists
inline constexpr std::uint32_t kRulesOfContracts = 6;   // perpetual contracts

// No futures trade leaves equity below 0, and an insurance fund's account cannot be enabled.
inline constexpr std::uint32_t kRulesOfEquity = 7;
inline constexpr std::uint32_t kRulesOfMarginCalls = 7;
inline constexpr std::uint32_t kRulesOfOpenNotional = 7;    // reports carry open order notional
inline constexpr std::uint32_t kRulesOfPositionTotals = 7;  // positions accumulate realised PnL

// No account can withdraw funds that were never deposited: the safeguards of
// docs/internals/solvency.md.
inline constexpr std::uint32_t kRulesOfSolvency = 8;
// In contracts: trailing stops, pegs, expiry dates, price protection, post-only stops, stops that
// end with their position, a countdown per contract, and replacements that cancel their order.
inline constexpr std::uint32_t kRulesOfContractOrders = 8;
// A spot STOP_LOSS or TAKE_PROFIT trades up to the price band, and never rests.
inline constexpr std::uint32_t kRulesOfMarketStops = 8;
inline constexpr std::uint32_t kRulesOfLabels = 8;  // spot orders keep their StrategyLabels
// A replacement cannot give an iceberg more than kMaxParts slices.
inline constexpr std::uint32_t kRulesOfReplacedIcebergs = 8;
// A cancel can name the status that its order must have.
inline constexpr std::uint32_t kRulesOfCancelRestrictions = 8;

// Order lists and CancelReplace report a shortfall to an edge, as NewOrder does.
inline constexpr std::uint32_t kRulesOfFundedLists = 8;
// An account of the Auth service has no row until a command stores something for it.
inline constexpr std::uint32_t kRulesOfRegisteredAccounts = 8;
// The custody commands, and the ledger's postings.
inline constexpr std::uint32_t kRulesOfCustody = 8;
// Durable sessions, and replacements that give their order a new client order id.
inline constexpr std::uint32_t kRulesOfSessions = 8;

// A countdown that has run since before rules 8 is renewed by a command that names any contract.
inline constexpr std::uint32_t kRulesOfLegacyCountdowns = 9;
// The engine keeps the binary port's cancel on disconnect, which can cover one connection's orders,
// and no order loses its cancel on disconnect or its countdown in a migration.
inline constexpr std::uint32_t kRulesOfOrderGuards = 9;
// A frozen customer's new sub-accounts are frozen, and a market that reopens cancels the orders of
// frozen accounts.
inline constexpr std::uint32_t kRulesOfFrozenCustomers = 9;
// A takeover, a deleveraging or a delisting takes the contract's next trade id for each position.
inline constexpr std::uint32_t kRulesOfClosingTradeIds = 9;
// The strictest withdrawal limits of an asset's networks apply to all of them.
inline constexpr std::uint32_t kRulesOfAssetLimits = 9;
// An OperatorStamp makes a credit, a debit or a collection wait for a second operator.
inline constexpr std::uint32_t kRulesOfSecondOperator = 9;
// Each customer has a share of each pool, and each pool has a reserve for work that must not fail.
inline constexpr std::uint32_t kRulesOfShares = 9;
// A command does bounded work in one entry: an order's fills have a limit, and a CancelAll
// continues in later entries.
inline constexpr std::uint32_t kRulesOfBoundedWork = 9;
inline constexpr std::uint32_t kRulesOfHaltingEntries = 9;  // see HaltingEntry in entry.h
inline constexpr std::uint32_t kRulesOfRecords = 9;         // CommitRecords
// Liquidations try the book first, deleveraging is the last resort, and no filter refuses a stop.
inline constexpr std::uint32_t kRulesOfFairFutures = 9;
// An account can have futures fee rates, and its spot rates never raise a contract's.
inline constexpr std::uint32_t kRulesOfFuturesFees = 9;
// Fee tiers and account profiles carry the time of their last change, and CopyTerm spreads them.
inline constexpr std::uint32_t kRulesOfCommonTerms = 9;
// The receipts of old payments expire once their table is half full.
inline constexpr std::uint32_t kRulesOfExpiringReceipts = 9;
// The audit log may have archives, because no earlier release can use the data directory any more.
inline constexpr std::uint32_t kRulesOfAuditArchives = 9;
// A loss starts a timeline, and a cluster remembers the funds that have crossed to and from others.
inline constexpr std::uint32_t kRulesOfTimelines = 9;
// Each member takes its own snapshots. An older build takes only those that its leader logs.
inline constexpr std::uint32_t kRulesOfOwnSnapshots = 9;
// A member may start an election without a majority's status (see canvass_hold.h).
inline constexpr std::uint32_t kRulesOfUncheckedCanvass = 9;
// A spot buy order's lock is rounded once, and so is the cost of all its fills.
inline constexpr std::uint32_t kRulesOfExactLocks = 9;
// A spot price may have limits::kMaxPriceScale decimals.
inline constexpr std::uint32_t kRulesOfFineTicks = 9;
// A session's replace may carry a RestatedOrder. A rejected order reports the open order that has
// its client order id.
inline constexpr std::uint32_t kRulesOfOrderStates = 9;
// A network has its own decimals and addresses, and deposits can be suspended and reversed.
inline constexpr std::uint32_t kRulesOfNetworks = 9;
// Drop copies count separately from an account's other sessions, and may include sub-accounts.
inline constexpr std::uint32_t kRulesOfFirmDropCopies = 9;
// Binary and FIX orders can wait for funds from other clusters.
inline constexpr std::uint32_t kRulesOfFundedSessions = 9;
// A spot symbol can be delisted, and an asset can be renamed.
inline constexpr std::uint32_t kRulesOfListingChanges = 9;
// ApproveOpening, CreditOpening and SetDepositCutoff.
inline constexpr std::uint32_t kRulesOfOpeningBalances = 9;

// History keeps orders in groups and segments, which an older release cannot read.
inline constexpr std::uint32_t kRulesOfOrderGroups = 10;
// An entry may span several datagrams. An older release cannot tell whether such an entry is torn.
inline constexpr std::uint32_t kRulesOfLargeEntries = 10;
// A migration's imports stay within their sender's share of the request table.
inline constexpr std::uint32_t kRulesOfRepeatableImports = 10;
// A gain stays in the futures wallet until the mark has settled, and deleveraging takes only gains.
inline constexpr std::uint32_t kRulesOfHeldGains = 10;
// A shortfall restricts a customer, who keeps stops and can reduce positions, until it is paid.
inline constexpr std::uint32_t kRulesOfRestrictions = 10;
// ApproveAction, and a stamp's hash has 128 bits.
inline constexpr std::uint32_t kRulesOfApprovedActions = 10;
// An order list locks what its pending legs will need beyond the proceeds of its working order.
inline constexpr std::uint32_t kRulesOfLegReserves = 10;
// A customer has a share of the transfers that wait for one cluster.
inline constexpr std::uint32_t kRulesOfTransferQueues = 10;
// A restart holds the unused deposit addresses for a connector, instead of retiring them.
inline constexpr std::uint32_t kRulesOfHeldAddresses = 10;
// recording.log drops the terms of a purged log, which an older release would take for damage.
inline constexpr std::uint32_t kRulesOfDroppedTerms = 10;
// The time of a cluster's entry carries a check byte.
inline constexpr std::uint32_t kRulesOfCheckedTimes = 10;
// The state remembers where runs and timelines began, for readers of events.
inline constexpr std::uint32_t kRulesOfLogBreaks = 10;

}  // namespace lockstep
