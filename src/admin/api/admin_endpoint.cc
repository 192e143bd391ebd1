#include "admin/api/admin_endpoint.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <string_view>
#include <utility>

#include "admin/api/described_endpoint.h"
#include "auth/key_store.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

using Id = AdminEndpointId;
using enum HttpMethod;
using enum MovesValue;
using Scope = AdminScope;

constexpr std::uint32_t kReaders = kPermissionSupport | kPermissionRisk | kPermissionFinance;

constexpr auto kOr404 = AdminResponses::kOr404;
constexpr auto kOr409 = AdminResponses::kOr409;
constexpr auto kOrCsv = AdminResponses::kOrCsv;

// ---- the schemas of parameters ----

constexpr std::string_view kText = "type: string";
constexpr std::string_view kFlag = "type: boolean";
constexpr std::string_view kFlagOff = "type: boolean, default: false";
constexpr std::string_view kInteger = "type: integer, format: int64";
constexpr std::string_view kNatural = "type: integer, format: int64, minimum: 0";
constexpr std::string_view kPositive = "type: integer, format: int64, minimum: 1";
constexpr std::string_view kDecimal = "$ref: '#/components/schemas/Decimal'";
constexpr std::string_view kExactDecimal = "$ref: '#/components/schemas/ExactDecimal'";
constexpr std::string_view kEstimate = "$ref: '#/components/schemas/Estimate'";
constexpr std::string_view kNewName = "type: string, pattern: '^[A-Z0-9-_.]{1,16}$'";
constexpr std::string_view kImportName = "type: string, maxLength: 16";
constexpr std::string_view kAssetScale = "type: integer, minimum: 0, maximum: 8";
constexpr std::string_view kMarketStatus =
    "type: string, enum: [TRADING, POST_ONLY, CANCEL_ONLY, HALT, CLOSED, AUCTION]";

// ---- the parameters that several endpoints share ----

constexpr AdminParameter Required(std::string_view name, std::string_view schema,
                                  std::string_view description = {}) {
  return {.name = name, .schema = schema, .description = description, .is_required = true};
}

constexpr AdminParameter All(std::span<const AdminParameter> group) {
  return {.group = group.data(), .group_size = group.size()};
}

constexpr AdminParameter kAccountId = Required("accountId", kPositive);
constexpr AdminParameter kAsset = Required("asset", kText, "For example, USDT");
constexpr AdminParameter kAmount = Required("amount", kDecimal);
constexpr AdminParameter kSymbol = Required("symbol", kText);
constexpr AdminParameter kSymbolId = Required("symbolId", kPositive);
constexpr AdminParameter kMigration = Required("number", kPositive, "The migration's number");
constexpr AdminParameter kNetwork = Required("network", kText);
constexpr AdminParameter kWithdrawalId = Required("id", kInteger);
constexpr AdminParameter kClaimant = Required(
    "claimant", kInteger, "A positive number that names the custody system's record of payments");
constexpr AdminParameter kFromPage = {"from", kNatural, "The previous page's `next`"};
constexpr AdminParameter kFormat = {"format", "type: string, enum: [json, csv]"};
constexpr std::string_view kOtherCluster = "Name of the other cluster";

constexpr AdminParameter kNewAsset[] = {
    Required("asset", kNewName),
    {"scale", kAssetScale,
     "Decimals. Required without supply and usdPrice, from which it is "
     "[proposed](../operate/listings.md#scales-and-ceilings)"},
    {"supply", kEstimate, "The most that the exchange could ever hold, in whole units"},
    {"usdPrice", kEstimate},
    {"stepSize", kDecimal, "The finest step size of the asset's markets"},
    {"assetId", kPositive},
};

constexpr AdminParameter kFilters[] = {
    {"tickSize", kDecimal, "Prices must be multiples of this. 0 disables a filter"},
    {"minPrice", kDecimal},
    {"maxPrice", kDecimal},
    {"stepSize", kDecimal, "Quantities must be multiples of this"},
    {"minQty", kDecimal},
    {"maxQty", kDecimal},
    {"minNotional", kDecimal, "Price times quantity"},
    {"maxNotional", kDecimal},
    {"bidMultiplierUp", kDecimal, "A multiplier on the last price"},
    {"bidMultiplierDown", kDecimal},
    {"askMultiplierUp", kDecimal},
    {"askMultiplierDown", kDecimal},
    {"maxNumOrders", kNatural, "Maximum open orders per account"},
    {"maxNumAlgoOrders", kNatural, "Maximum open conditional orders per account"},
    {"maxNumIcebergOrders", kNatural, "Maximum open icebergs per account"},
    {"maxNumOrderLists", kNatural, "Maximum open order lists per account"},
    {"maxPosition", kDecimal,
     "Maximum base asset balance per account, including its open buy orders"},
    {"priceRange", kDecimal,
     "How far one order may move the price, as a fraction of the price. Exceeding this starts an "
     "auction"},
};

constexpr AdminParameter kFees[] = {
    {"makerFee", kDecimal,
     "A fraction of the traded amount, from -1 to 1. A negative fee is a rebate"},
    {"takerFee", kDecimal},
};

constexpr AdminParameter kNewSymbol[] = {
    Required("symbol", kNewName),
    Required("baseAsset", kText),
    Required("quoteAsset", kText),
    {"price", kEstimate, "A rough price in the quote asset, which the scales must suit"},
    {"priceScale", kNatural,
     "Decimals, 0 to 10. Required without tickSize and price, from which it is "
     "[proposed](../operate/listings.md#scales-and-ceilings)"},
    {"quantityScale", kNatural, "Required without stepSize and price, from which it is proposed"},
    {"status", kMarketStatus},
    {"symbolId", kPositive},
    {"market", "type: string, enum: [SPOT, PERPETUAL]",
     "The kind of market, for a Coordinator's map"},
    All(kFilters),
    All(kFees),
};

constexpr AdminParameter kAdjustment[] = {
    kAccountId,
    kAsset,
    kAmount,
    Required("source", kPositive,
             "The system that assigns the numbers; each source has its own sequence"),
    Required("number", kPositive,
             "Must increase with each deposit or withdrawal from the source. Each number is "
             "applied once"),
};

constexpr AdminParameter kAddress[] = {kNetwork, Required("address", kText), {"addressTag", kText}};

constexpr AdminParameter kChainDeposit[] = {
    Required("externalId", kText, "Unique across all networks; up to 100 characters"),
    kAsset,
    kNetwork,
    Required("amount", kExactDecimal, "With all its decimals; the credit is rounded down"),
    {"address", kText},
    {"addressTag", kText},
    {"accountId", kPositive, "Instead of address"},
};

// ---- the endpoints ----

// After a change, run `LOCKSTEP_WRITE_DOCS=1 ./dev test admin_doc`.
constexpr DescribedEndpoint kTable[] = {
    {{Id::kCreateAsset, kPost, "/admin/v1/asset", "CREATE_ASSET", kNever, 0, Scope::kEverywhere},
     "Create an asset",
     {"AssetAct", kOr409},
     {All(kNewAsset)}},
    {{Id::kRenameAsset, kPut, "/admin/v1/asset/name", "RENAME_ASSET", kUncounted, 0,
      Scope::kEverywhere},
     "[Rename](../operate/listings.md#rename-an-asset) an asset. Its former names stay valid in "
     "requests, and no other asset can take them",
     {"AssetAct", kOr404 | kOr409},
     {kAsset, Required("newName", kNewName)}},
    {{Id::kCreateSymbol, kPost, "/admin/v1/symbol", "CREATE_SYMBOL", kNever},
     "Create a market",
     {"SymbolAct", kOr404 | kOr409},
     {All(kNewSymbol),
      {"cluster", kText,
       "The cluster that receives the request. Required with a Coordinator, and rejected without "
       "one"}}},
    {{Id::kSymbolStatus, kPut, "/admin/v1/symbol/status", "SET_SYMBOL_STATUS", kNever,
      kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
     "Set the status of one market, or of all markets",
     {"StatusAct"},
     {{"symbol", kText},
      {"all", kFlag, "Instead of symbol, selects all markets that are not CLOSED"},
      {"from", kMarketStatus, "With all, selects only the markets in this status"},
      Required("status", kMarketStatus)}},
    {{Id::kSymbolFilters, kPut, "/admin/v1/symbol/filters", "SET_SYMBOL_FILTERS", kUncounted},
     "Change filters. The other filters and the fees are unchanged",
     {"SymbolAct", kOr409},
     {kSymbol, All(kFilters)}},
    {{Id::kSymbolFees, kPut, "/admin/v1/symbol/fees", "SET_SYMBOL_FEES", kUncounted},
     "Change fees. The filters are unchanged",
     {"SymbolAct", kOr409},
     {kSymbol, All(kFees)}},
    {{Id::kSymbolDelisting, kPut, "/admin/v1/symbol/delisting", "SET_SYMBOL_DELISTING", kNever},
     "[Delist](../operate/listings.md#delist-a-spot-market) a spot market and cancel all its "
     "orders, at once or at an announced time; or revoke that",
     {"SymbolDelistingAct", kOr409},
     {kSymbol,
      Required("delistTime",
               "oneOf: [{type: integer, format: int64}, {type: string, enum: [NOW, NEVER]}]",
               "A future time in milliseconds, NOW, or NEVER to revoke a delisting")}},
    {{Id::kContract, kPut, "/admin/v1/contract", "SET_CONTRACT", kUncounted},
     "Turn a symbol that has no orders into a perpetual "
     "[contract](../trade/futures.md#list-a-contract), or change a contract's spec",
     {"ContractAct", kOr404},
     {Required("symbol", kText, "Including the suffix, such as BTCUSDT.P"),
      Required("feeds", kText,
               "Accounts that post prices, with their weights; `own` marks this exchange's spot "
               "market: 1001:1,1002:1,1003:1:own"),
      {"tiers", kText,
       "Each tier's notional floor, maximum leverage and maintenance margin rate: "
       "0:125:0.004,50000:100:0.005"},
      {"fundAccountId", kPositive,
       "The id of a new account. Required for a new contract, and rejected for an existing one"},
      {"firstMark", kDecimal, "Required for a new contract, and rejected for an existing one"},
      {"fundingHours", "type: integer, minimum: 1, maximum: 24, default: 8"},
      {"fundingInterest", kDecimal},
      {"fundingCap", kDecimal},
      {"liquidationFee", kDecimal,
       "By default a quarter of the first tier's maintenance rate, and at most 0.005"}}},
    {{Id::kDelistContract, kDelete, "/admin/v1/contract", "DELIST_CONTRACT", kUncounted},
     "Close a contract permanently, after a 30-minute reduce-only period",
     {"DelistingAct", kOr404},
     {kSymbol}},
    {{Id::kCreateAccount, kPost, "/admin/v1/account", "CREATE_ACCOUNT", kNever},
     "Create an account",
     {"AccountAct", kOr409},
     {kAccountId}},
    {{Id::kAccountStatus, kPut, "/admin/v1/account/status", "SET_ACCOUNT_STATUS", kUncounted,
      kPermissionRisk | kPermissionRelay, Scope::kEverywhere},
     "Disable an account and cancel its orders, or enable it",
     {"AccountAct", kOr404},
     {kAccountId,
      Required("status", "type: string, enum: [ACTIVE, DISABLED, RESTRICTED, UNRESTRICTED]",
               "The Coordinator sends [RESTRICTED and "
               "UNRESTRICTED](../reference/matching.md#restricted-accounts) for a customer with a "
               "shortfall")}},
    {{Id::kAccountFees, kPut, "/admin/v1/account/fees", "SET_ACCOUNT_FEES", kUncounted},
     "Give an account custom fees, or return it to the standard fees. Without `standard`, both "
     "fees are required",
     {"AccountTermsAct", kOr404},
     {kAccountId,
      All(kFees),
      {"futures", kFlagOff, "Set or remove the account's futures fees instead. Needs rules 9"},
      {"standard", kFlagOff}}},
    {{Id::kTradeGroup, kPut, "/admin/v1/account/group", "SET_TRADE_GROUP", kNever},
     "Put an account in a trade group. Self-trade prevention treats a group as one account",
     {"AccountTermsAct", kOr404},
     {kAccountId,
      Required("tradeGroupId", "type: integer, format: int64, minimum: 0, maximum: 4294967295",
               "0: no group")}},
    {{Id::kFeeTier, kPut, "/admin/v1/fees/tier", "SET_FEE_TIER", kUncounted},
     "Set the fees for accounts that reach a 30-day volume. Both fees are required, unless the "
     "volume is 0",
     {"FeeTierAct", kOr404},
     {Required("tier", "type: integer, minimum: 1, maximum: 9"),
      Required("asset", kText,
               "The asset in which volume is measured. Changing it removes all other tiers"),
      Required("volume", kNatural, "In whole units of the asset. 0 removes the tier"), All(kFees)}},
    {{Id::kFeeTiers, kGet, "/admin/v1/fees", "", kNever, kReaders}, "All fee tiers", {"FeeTiers"}},
    {{Id::kTerms, kGet, "/admin/v1/terms", "", kNever, kReaders | kPermissionRelay},
     "For Coordinators: a page of the fee tiers and account profiles, and this node's limits",
     {"Terms", kOr409},
     {kFromPage, {"revision", kInteger, "If this is still the revision, the page has no terms"}}},
    {{Id::kCopyTerms, kPost, "/admin/v1/terms", "COPY_TERMS", kUncounted, kPermissionRelay},
     "For Coordinators: take over other clusters' terms, unless this cluster has newer ones",
     {"ImportAct", kOr404 | kOr409},
     {Required("terms", kText,
               "Up to 200 terms, in the form of the list; VOLUME and STATUS cannot be copied")}},
    {{Id::kDeposit, kPost, "/admin/v1/deposit", "DEPOSIT", kCounted, 0, Scope::kCluster},
     "Credit a balance, once per source and number",
     {"FundsAct", kOr404 | kOr409},
     {All(kAdjustment)}},
    {{Id::kWithdraw, kPost, "/admin/v1/withdrawal", "WITHDRAW", kCounted, 0, Scope::kCluster},
     "Debit a balance, once per source and number",
     {"FundsAct", kOr404 | kOr409},
     {All(kAdjustment)}},
    {{Id::kTransfer, kPost, "/admin/v1/transfer", "TRANSFER", kNever},
     "[Transfer](../operate/clusters.md#transfers) an account's funds to its wallet on another "
     "cluster",
     {"TransferAct", kOr404 | kOr409},
     {kAccountId, kAsset, kAmount, Required("to", kText, kOtherCluster)}},
    {{Id::kShortfalls, kPost, "/admin/v1/transfers/shortfalls", "SHORTFALLS", kUncounted,
      kPermissionRelay},
     "For Coordinators: take the shortfalls of waiting orders, or report their results",
     {"Shortfalls", kOr404 | kOr409},
     {{"arrived", kText, "Comma-separated ids of shortfalls for which funds have arrived"},
      {"empty", kText, "Comma-separated ids of shortfalls for which no cluster has sent funds"}}},
    {{Id::kTransfersOut, kPost, "/admin/v1/transfers/out", "TRANSFERS_OUT", kUncounted,
      kPermissionRelay},
     "For Coordinators: transfer what orders on another cluster lack, as far as it is free here",
     {"TransferResults", kOr404 | kOr409},
     {Required("target", kText, kOtherCluster),
      Required("list", kText, "The target's response to POST /admin/v1/transfers/shortfalls")}},
    {{Id::kTransfersIn, kPost, "/admin/v1/transfers/in", "TRANSFERS_IN", kUncounted,
      kPermissionRelay},
     "For Coordinators: credit transfers from another cluster",
     {"TransferResults", kOr404 | kOr409},
     {Required("source", kText, kOtherCluster),
      {"settled", kNatural, "The source has finished all transfers up to this number"},
      Required("list", kText,
               "The source's response to GET /admin/v1/transfers, with up to 500 transfers")}},
    {{Id::kTransfersEnd, kPost, "/admin/v1/transfers/end", "TRANSFERS_END", kUncounted,
      kPermissionRelay},
     "For Coordinators: report the outcome of this cluster's outgoing transfers",
     {"TransferResults", kOr404 | kOr409},
     {Required("target", kText, kOtherCluster),
      {"credited", kText, "Comma-separated transfer numbers"},
      {"refused", kText, "Comma-separated numbers of the transfers to refund"}}},
    {{Id::kMigrationStep, kPost, "/admin/v1/moves/step", "MOVE_SYMBOL", kUncounted,
      kPermissionRelay},
     "For Coordinators: run one step of a migration",
     {"MoveAnswer", kOr404 | kOr409},
     {kSymbolId,
      kMigration,
      Required("step",
               "type: string, enum: [EXPORT_AHEAD, EXPORT_SYMBOL, OPEN_IMPORTED, IMPORT_BACK, "
               "EXPORT_BACK, EXPORT_DONE]"),
      Required("cluster", kText, kOtherCluster),
      {"parts", kInteger, "For OPEN_IMPORTED: the number of parts"},
      {"hash", kInteger, "For OPEN_IMPORTED: the hash of all parts"}}},
    {{Id::kMigrationImport, kPost, "/admin/v1/moves/import", "IMPORT_SYMBOL", kUncounted,
      kPermissionRelay},
     "For Coordinators: import rows of a symbol that is migrating in",
     {"MoveAnswer", kOr404 | kOr409},
     {kSymbolId,
      kMigration,
      {"copier", kNatural,
       "Identifies the copier. Only the copier that sent the latest definition may send other "
       "rows"},
      {"list", kText,
       "Up to 200 rows from GET /admin/v1/moves, concatenated. Required without `packed`"},
      {"packed", kText,
       "Rows in the form of src/admin/actions/packed_parts.h, for a node that says `takesPacked`. "
       "The audit log omits them"},
      {"count", "type: integer, minimum: 1, maximum: 1000", "The number of packed rows"}}},
    {{Id::kAssets, kGet, "/admin/v1/assets", "", kNever, kReaders | kPermissionRelay,
      Scope::kCluster},
     "All assets",
     {"Assets"}},
    {{Id::kSymbols, kGet, "/admin/v1/symbols", "", kNever, kReaders | kPermissionRelay,
      Scope::kCluster},
     "All markets, or one",
     {"Symbols"},
     {{"symbol", kText}}},
    {{Id::kPreviewAsset, kGet, "/admin/v1/preview/asset", "", kNever, kReaders, Scope::kCluster},
     "The [scale and the ceilings](../operate/listings.md#scales-and-ceilings) that POST "
     "/admin/v1/asset would set, or those of an existing asset",
     {"AssetPreview"},
     {All(kNewAsset)}},
    {{Id::kPreviewSymbol, kGet, "/admin/v1/preview/symbol", "", kNever, kReaders, Scope::kCluster},
     "The [scales, filters and ceilings](../operate/listings.md#scales-and-ceilings) that POST "
     "/admin/v1/symbol would set",
     {"SymbolPreview", kOr404},
     {All(kNewSymbol),
      {"baseScale", kAssetScale, "The scale of a base asset that does not exist yet"},
      {"quoteScale", kAssetScale, "The scale of a quote asset that does not exist yet"}}},
    {{Id::kAccount, kGet, "/admin/v1/account", "", kNever, kReaders, Scope::kCluster},
     "Any account's status, open orders and balances",
     {"Account", kOr404},
     {kAccountId}},
    {{Id::kAccountList, kGet, "/admin/v1/accounts", "", kNever, kReaders | kPermissionRelay,
      Scope::kCluster},
     "One page of the accounts that are disabled or hold funds",
     {"AccountList"},
     {kFromPage, {"disabled", kFlag, "Only disabled accounts, without their balances"}}},
    {{Id::kAudit, kGet, "/admin/v1/audit", "", kNever, kReaders},
     "Lines of the [audit log](../operate/admin.md#the-audit-log)",
     {"AuditLines"},
     {{"from", kNatural, "The number of the first line. Default: the latest lines"},
      {"limit", kPositive, "Up to 1000, default 100"}}},
    {{Id::kTransfers, kGet, "/admin/v1/transfers", "", kNever, kReaders | kPermissionRelay},
     "Open and refused transfers on this cluster, and the transfer numbers for each remote cluster",
     {"Transfers"},
     {{"cluster", kText, "Only transfers to and from this cluster"},
      {"awaitShortfalls", kFlag, "For Coordinators: wait up to 0.5 s until an order lacks funds"}}},
    {{Id::kMigrations, kGet, "/admin/v1/moves", "", kNever, kPermissionRelay},
     "For Coordinators: read a migrating symbol",
     {"MoveRows"},
     {kSymbolId,
      {"what", "type: string, enum: [STATE, PARTS, REST, REQUESTS, HISTORY], default: STATE",
       "What to return: only the migration state, or rows as well. The rows are all parts of a "
       "frozen symbol; the parts that do not follow from its history; request results; or history "
       "and open orders"},
      {"after", kNatural, "Except for HISTORY: the `after` of the previous response"},
      {"place", kText,
       "For HISTORY: the `place` of the previous response. A log position selects only the changes "
       "since that position"},
      {"since", kNatural, "For REQUESTS: only requests executed after this log position"}}},
    {{Id::kCustodyTerms, kGet, "/admin/v1/custody/terms", "", kNever, kReaders | kPermissionCustody,
      Scope::kCustody},
     "The terms of all assets and networks",
     {"CustodyTermsList"}},
    {{Id::kSetCustodyTerms, kPut, "/admin/v1/custody/terms", "SET_CUSTODY_TERMS", kUncounted, 0,
      Scope::kCustody},
     "Offer an asset on a network, or change its [terms](../operate/custody.md). Omitted terms "
     "keep their values",
     {"CustodyTermsAct", kOr404 | kOr409},
     {kAsset,
      kNetwork,
      {"minWithdrawal", kDecimal, "Including the fee"},
      {"withdrawalFee", kDecimal},
      {"dailyLimit", kDecimal, "Per account and UTC day. Default: 0, no limit"},
      {"dailyCount", kInteger, "Default: 100"},
      {"approvalAbove", kDecimal,
       "The daily total above which an operator must approve. Default: 0"},
      {"secondApprovalAbove", kDecimal,
       "The daily total above which two operators must approve. Default: never"},
      {"addressDelaySeconds", kInteger, "Default: 86400"},
      {"withdrawEnable", kFlag},
      {"withdrawalStep", kDecimal,
       "A withdrawal and its fee are multiples of this amount. Default: the smallest unit"},
      {"depositEnable", kFlag, "false holds new deposits, and true credits them"},
      {"minDeposit", kDecimal, "A smaller deposit is held"},
      {"memoRequired", kFlag, "For all assets on the network, like the patterns"},
      {"addressRegex", kText, "Up to 200 characters; empty: any address"},
      {"memoRegex", kText, "Up to 96 characters; empty: any memo"}}},
    {{Id::kAddDepositAddress, kPost, "/admin/v1/custody/deposit-address", "ADD_DEPOSIT_ADDRESS",
      kUncounted, kPermissionCustody, Scope::kCustody},
     "Add an address to a network's pool, or give it to an account. A repeat changes nothing",
     {"AddressAct", kOr404 | kOr409},
     {All(kAddress), {"accountId", kPositive, "The account whose deposit address this becomes"}}},
    {{Id::kCreditDeposit, kPost, "/admin/v1/custody/deposit", "CREDIT_DEPOSIT", kCounted,
      kPermissionCustody, Scope::kCustody},
     "Credit a [deposit](../operate/custody.md#a-deposit), once for each external id",
     {"PaymentAct", kOr404 | kOr409},
     {All(kChainDeposit),
      {"arrivalSeconds", kInteger,
       "When the funds arrived, in Unix seconds; the same in each repeat. It lets the receipt "
       "expire"}}},
    {{Id::kRetireDepositAddress, kDelete, "/admin/v1/custody/deposit-address",
      "RETIRE_DEPOSIT_ADDRESS", kNever, kPermissionCustody, Scope::kCustody},
     "Retire a deposit address. It is never shown again, but its deposits still reach its account",
     {"AddressAct", kOr404 | kOr409},
     {All(kAddress)}},
    {{Id::kReverseDeposit, kPost, "/admin/v1/custody/deposit/reverse", "REVERSE_DEPOSIT", kCounted,
      kPermissionCustody, Scope::kCustody},
     "Take back a deposit that its network has lost, once. The parameters must equal those of the "
     "deposit",
     {"PaymentAct", kOr404 | kOr409},
     {All(kChainDeposit)}},
    {{Id::kApproveDeposit, kPost, "/admin/v1/custody/deposit/approve", "APPROVE_DEPOSIT", kNever,
      kPermissionFinance, Scope::kCustody},
     "Credit a held deposit",
     {"PaymentAct", kOr404 | kOr409},
     {Required("externalId", kText)}},
    {{Id::kUncreditedFunds, kGet, "/admin/v1/custody/deposits", "", kNever,
      kReaders | kPermissionCustody | kPermissionRelay, Scope::kCustody},
     "Held deposits, dust and shortfalls",
     {"UncreditedFunds"},
     {{"onlyShortfalls", kFlag, "Leaves the other lists empty"}, kFromPage}},
    {{Id::kWithdrawals, kGet, "/admin/v1/custody/withdrawals", "", kNever,
      kReaders | kPermissionCustody, Scope::kCustody},
     "The open withdrawals",
     {"Withdrawals"},
     {{"state", "type: string, enum: [HELD, APPROVED, CLAIMED]"}, kFromPage}},
    {{Id::kApproveWithdrawal, kPost, "/admin/v1/custody/withdrawal/approve", "APPROVE_WITHDRAWAL",
      kNever, kPermissionFinance, Scope::kCustody},
     "Approve a held withdrawal",
     {"PaymentAct", kOr404 | kOr409},
     {kWithdrawalId}},
    {{Id::kRejectWithdrawal, kPost, "/admin/v1/custody/withdrawal/reject", "REJECT_WITHDRAWAL",
      kNever, kPermissionFinance, Scope::kCustody},
     "Reject an unclaimed withdrawal, and refund it",
     {"PaymentAct", kOr404 | kOr409},
     {kWithdrawalId}},
    {{Id::kClaimWithdrawal, kPost, "/admin/v1/custody/withdrawal/claim", "CLAIM_WITHDRAWAL",
      kUncounted, kPermissionCustody, Scope::kCustody},
     "Take the exclusive right to pay an approved withdrawal",
     {"PaymentAct", kOr404 | kOr409},
     {kWithdrawalId, kClaimant}},
    {{Id::kConfirmWithdrawal, kPost, "/admin/v1/custody/withdrawal/confirm", "CONFIRM_WITHDRAWAL",
      kUncounted, kPermissionCustody, Scope::kCustody},
     "Report that a claimed withdrawal was paid",
     {"PaymentAct", kOr404 | kOr409},
     {kWithdrawalId, kClaimant, Required("txId", kText)}},
    {{Id::kReleaseWithdrawal, kPost, "/admin/v1/custody/withdrawal/release", "RELEASE_WITHDRAWAL",
      kUncounted, kPermissionCustody, Scope::kCustody},
     "Report that a claimed withdrawal will never be paid, and refund it",
     {"PaymentAct", kOr404 | kOr409},
     {kWithdrawalId, kClaimant}},
    {{Id::kAllowAddress, kPost, "/admin/v1/custody/withdrawal-address", "ALLOW_ADDRESS", kNever,
      kPermissionFinance, Scope::kCustody},
     "Add an address to an account's allowlist",
     {"AddressAct", kOr404 | kOr409},
     {kAccountId, All(kAddress)}},
    {{Id::kDisallowAddress, kDelete, "/admin/v1/custody/withdrawal-address", "DISALLOW_ADDRESS",
      kNever, kPermissionFinance, Scope::kCustody},
     "Remove an address from an account's allowlist",
     {"AddressAct", kOr404 | kOr409},
     {kAccountId, All(kAddress)}},
    {{Id::kHouseFunds, kGet, "/admin/v1/funds", "", kNever, kReaders, Scope::kCluster},
     "The operator's fees and insurance funds",
     {"HouseFunds"}},
    {{Id::kCollectFunds, kPost, "/admin/v1/funds/collection", "COLLECT_FUNDS", kCounted,
      kPermissionFinance, Scope::kCluster},
     "Move fees, or an insurance fund's surplus, to an account",
     {"CollectionAct", kOr404 | kOr409},
     {Required("book", "type: string, enum: [SPOT_FEES, FUTURES_FEES, INSURANCE]"),
      {"asset", kText, "Required for fees"},
      {"symbol", kText, "Required for INSURANCE"},
      kAmount,
      kAccountId}},
    {{Id::kAccountOverview, kGet, "/admin/v1/account/overview", "", kNever, kReaders,
      Scope::kCluster},
     "An account's balances, open orders, futures wallet and positions",
     {"AccountOverview", kOr404},
     {kAccountId}},
    {{Id::kCancelOrders, kDelete, "/admin/v1/account/orders", "CANCEL_ORDERS", kNever,
      kPermissionRisk | kPermissionHalt, Scope::kEverywhere},
     "Cancel all of an account's orders",
     {"CancelOrdersAct", kOr404 | kOr409},
     {kAccountId}},
    {{Id::kClosePositions, kDelete, "/admin/v1/account/positions", "CLOSE_POSITIONS", kUncounted,
      kPermissionRisk, Scope::kEverywhere},
     "Close an account's positions with MARKET orders, even if the account is disabled",
     {"ClosePositionsAct", kOr404 | kOr409},
     {kAccountId}},
    {{Id::kLedger, kGet, "/admin/v1/ledger", "", kNever, kReaders, Scope::kCluster},
     "Every change of a balance: a [statement](../operate/ledger.md#statements)",
     {"Statement", kOrCsv},
     {{"accountId", kPositive, "Default: the house and all accounts"},
      {"startTime", kInteger, "Inclusive, in milliseconds"},
      {"endTime", kInteger, "Exclusive"},
      {"limit", kInteger, "Rows per page. The default and max is 1000"},
      {"after", kText, "The previous page's cursor, from `next` or the header X-Lockstep-Next"},
      kFormat}},
    {{Id::kTrialBalance, kGet, "/admin/v1/trial-balance", "", kNever, kReaders, Scope::kCluster},
     "The [debits and credits](../operate/ledger.md#the-trial-balance) of each asset and book",
     {"TrialBalance", kOrCsv},
     {{"startTime", kInteger, "Inclusive; a whole minute, in milliseconds"},
      {"endTime", kInteger, "Exclusive; a whole minute"},
      kFormat}},
    {{Id::kRiskReport, kGet, "/admin/v1/risk", "", kNever, kReaders, Scope::kCluster},
     "Open interest and the accounts nearest to liquidation. The engine rates 512 accounts at a "
     "time, between orders",
     {"RiskReport"},
     {{"limit", "type: integer, minimum: 1, maximum: 100, default: 20", "The number of accounts"}}},
    {{Id::kTimeline, kGet, "/admin/v1/timeline", "", kNever, kReaders | kPermissionRelay,
      Scope::kCluster},
     "The timeline, and the facts that a [reconciliation](../recover/timelines.md#reconcile) "
     "compares",
     {"Timeline"},
     {{"after", kText, "The previous page's `next`"},
      {"withdrawals", kText, "Ids, separated by commas. The rows are then their receipts"},
      {"deposits", kText, "The same for external ids. Both lists together have at most 25 ids"}}},
    {{Id::kTimelineStep, kPost, "/admin/v1/timeline", "TIMELINE_STEP", kUncounted, kPermissionRelay,
      Scope::kCluster},
     "For Coordinators and `admin reconcile`: run one "
     "[step](../reference/matching.md#25-timelines) of a timeline",
     {"TimelineStep", kOr404 | kOr409},
     {Required("step",
               "type: string, enum: [BEGIN, ACTION, HOLD, PROCEED, RESUME, END, AGREE, CORRECT, "
               "COLLECT, PAYOUT, OWN, DISOWN]"),
      {"timeline", kInteger, "The current timeline's id"},
      {"position", kInteger, "BEGIN does nothing if a timeline has begun after this position"},
      {"number", kInteger, "Of the action, transfer, migration or withdrawal"},
      {"peer", kText, kOtherCluster},
      {"accountId", kInteger},
      {"assetId", kInteger},
      {"units", kInteger, "An amount in the asset's smallest unit"},
      {"symbolId", kInteger},
      {"closeMarkets", kFlag},
      {"resumeWithdrawals", kFlag},
      {"confirmsKeys", kFlag,
       "With PROCEED and the `position` that was read, ends a start's hold on API keys"},
      {"confirmsStart", kFlag,
       "With PROCEED and the `position` that was read, ends a start's wait for the Coordinator"},
      {"sent", kFlag},
      {"credited", kFlag}}},
    {{Id::kOperator, kGet, "/admin/v1/operator", "", kNever, kReaders | kPermissionRelay},
     "The caller's account and roles",
     {"Operator"}},
    {{Id::kImportState, kGet, "/admin/v1/import", "", kNever, kReaders, Scope::kCluster},
     "What an [import](../operate/import.md#the-requests) needs to know",
     {"ImportState"},
     {{"what", "type: string, enum: [ROOM, BALANCES, ADDRESSES], default: ROOM"},
      {"name", kImportName, "For BALANCES: the import's name; default: all imports"},
      kFromPage}},
    {{Id::kApproveImport, kPost, "/admin/v1/import/approval", "APPROVE_IMPORT", kUncounted, 0,
      Scope::kCustody},
     "Approve a plan of opening balances. With any threshold for a second operator, two operators "
     "must send it",
     {"ImportAct", kOr409},
     {Required("plan", "type: string, pattern: '^[0-9A-Fa-f]{32}$'",
               "The [root](../operate/import.md#the-requests) of the batches' tree")}},
    {{Id::kImportBalances, kPost, "/admin/v1/import/balances", "IMPORT_BALANCES", kNever, 0,
      Scope::kCustody},
     "Credit a batch of an approved plan, once for each account and asset. If the engine rejects a "
     "row, the others stay",
     {"ImportAct", kOr404 | kOr409},
     {Required("name", kImportName, "The import's name"),
      Required("rows", kText, "Up to 500 of `accountId,asset,amount`, separated by semicolons"),
      {"proof", "type: string, pattern: '^([0-9A-Fa-f]{32})+$'",
       "The batch's siblings in the plan's tree, from the leaf up"}}},
    {{Id::kImportAddresses, kPost, "/admin/v1/import/addresses", "IMPORT_ADDRESSES", kUncounted, 0,
      Scope::kCustody},
     "Give accounts their deposit addresses. If the engine rejects a row, the others stay",
     {"ImportAct", kOr404 | kOr409},
     {Required("rows", kText,
               "Up to 500 of `accountId,network,address,tag`, separated by semicolons")}},
    {{Id::kImportCutoffs, kPost, "/admin/v1/import/cutoffs", "IMPORT_CUTOFFS", kUncounted, 0,
      Scope::kCustody},
     "Refuse these accounts' deposits up to a time, because their imported balances include them",
     {"ImportAct", kOr404 | kOr409},
     {Required("rows", kText, "Up to 500 account ids, separated by semicolons"),
      Required("arrivalSeconds", kInteger,
               "Unix time, at most a day ahead; replaces an earlier cutoff")}},
};

template <std::size_t... Rows>
constexpr auto WithoutDescriptions(std::index_sequence<Rows...>) {
  return std::array{kTable[Rows].endpoint...};
}

constexpr std::array kEndpoints =
    WithoutDescriptions(std::make_index_sequence<std::size(kTable)>());

}  // namespace

std::span<const DescribedEndpoint> DescribedEndpoints() { return kTable; }

std::span<const AdminEndpoint> AdminEndpoints() { return kEndpoints; }

const AdminEndpoint& EndpointOf(AdminEndpointId id) {
  return *std::ranges::find(kEndpoints, id, &AdminEndpoint::id);
}

AdminEndpointId TwinOf(AdminEndpointId id) {
  switch (id) {
    case Id::kWithdraw:
      return Id::kDeposit;
    case Id::kRejectWithdrawal:
      return Id::kApproveWithdrawal;
    case Id::kReleaseWithdrawal:
      return Id::kClaimWithdrawal;
    case Id::kDisallowAddress:
      return Id::kAllowAddress;
    case Id::kReverseDeposit:
      return Id::kCreditDeposit;
    case Id::kRetireDepositAddress:
      return Id::kAddDepositAddress;
    case Id::kClosePositions:
      return Id::kCancelOrders;
    default:
      return id;
  }
}

AdminEndpointMatch FindAdminEndpoint(HttpMethod method, std::string_view path) {
  AdminEndpointMatch match;
  for (const AdminEndpoint& endpoint : kEndpoints) {
    if (endpoint.path == path) {
      match.path_known = true;
      if (endpoint.method == method) {
        match.endpoint = &endpoint;
      }
    }
  }
  return match;
}

}  // namespace lockstep
