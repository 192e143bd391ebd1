// The tags and message types of both dialects, under their names in FIX 4.4 where it has them.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep::fix {

enum class Dialect : std::uint8_t { kStandard, kBinance };

inline constexpr char kSoh = '\x01';  // ends each field
inline constexpr std::string_view kFix44 = "FIX.4.4";

// Packs up to three characters into an integer, the first in the lowest byte. Longer text gives 0.
constexpr std::uint32_t PackMsgType(std::string_view text) {
  std::uint32_t packed = 0;
  for (; !text.empty() && text.size() <= 3; text.remove_suffix(1)) {
    if (text.back() == '\0') {
      return 0;
    }
    packed = packed << 8 | static_cast<unsigned char>(text.back());
  }
  return packed;
}

// An incoming message may have a value that is not listed.
enum class MsgType : std::uint32_t {
  kNone = 0,
  kHeartbeat = PackMsgType("0"),
  kTestRequest = PackMsgType("1"),
  kResendRequest = PackMsgType("2"),
  kReject = PackMsgType("3"),
  kSequenceReset = PackMsgType("4"),
  kLogout = PackMsgType("5"),
  kExecutionReport = PackMsgType("8"),
  kOrderCancelReject = PackMsgType("9"),
  kLogon = PackMsgType("A"),
  kNewOrderSingle = PackMsgType("D"),
  kNewOrderList = PackMsgType("E"),
  kOrderCancelRequest = PackMsgType("F"),
  kOrderCancelReplaceRequest = PackMsgType("G"),
  kOrderStatusRequest = PackMsgType("H"),
  kListStatus = PackMsgType("N"),
  kMarketDataRequest = PackMsgType("V"),
  kMarketDataSnapshot = PackMsgType("W"),
  kMarketDataIncrementalRefresh = PackMsgType("X"),
  kMarketDataRequestReject = PackMsgType("Y"),
  kSecurityStatusRequest = PackMsgType("e"),
  kSecurityStatus = PackMsgType("f"),
  kBusinessMessageReject = PackMsgType("j"),
  kOrderMassCancelRequest = PackMsgType("q"),
  kOrderMassCancelReport = PackMsgType("r"),
  kSecurityListRequest = PackMsgType("x"),
  kSecurityList = PackMsgType("y"),
  kOrderMassStatusRequest = PackMsgType("AF"),
  kOrderAmendRequest = PackMsgType("XAK"),
  kOrderAmendReject = PackMsgType("XAR"),
  kCancelAndNewOrder = PackMsgType("XCN"),
  kLimitQuery = PackMsgType("XLQ"),
  kLimitResponse = PackMsgType("XLR"),
};

// A negative number on the wire wraps around.
using Tag = std::uint32_t;

namespace tag {

inline constexpr Tag kAccount = 1;
inline constexpr Tag kAvgPx = 6;
inline constexpr Tag kBeginSeqNo = 7;
inline constexpr Tag kBeginString = 8;
inline constexpr Tag kBodyLength = 9;
inline constexpr Tag kCheckSum = 10;
inline constexpr Tag kClOrdId = 11;
inline constexpr Tag kCumQty = 14;
inline constexpr Tag kCurrency = 15;
inline constexpr Tag kEndSeqNo = 16;
inline constexpr Tag kExecId = 17;
inline constexpr Tag kExecInst = 18;
inline constexpr Tag kHandlInst = 21;
inline constexpr Tag kSecurityIdSource = 22;
inline constexpr Tag kLastPx = 31;
inline constexpr Tag kLastQty = 32;
inline constexpr Tag kMsgSeqNum = 34;
inline constexpr Tag kMsgType = 35;
inline constexpr Tag kNewSeqNo = 36;
inline constexpr Tag kOrderId = 37;
inline constexpr Tag kOrderQty = 38;
inline constexpr Tag kOrdStatus = 39;
inline constexpr Tag kOrdType = 40;
inline constexpr Tag kOrigClOrdId = 41;
inline constexpr Tag kPossDupFlag = 43;
inline constexpr Tag kPrice = 44;
inline constexpr Tag kRefSeqNum = 45;
inline constexpr Tag kSecurityId = 48;
inline constexpr Tag kSenderCompId = 49;
inline constexpr Tag kSenderSubId = 50;
inline constexpr Tag kSendingTime = 52;
inline constexpr Tag kSide = 54;
inline constexpr Tag kSymbol = 55;
inline constexpr Tag kTargetCompId = 56;
inline constexpr Tag kTargetSubId = 57;
inline constexpr Tag kText = 58;
inline constexpr Tag kTimeInForce = 59;
inline constexpr Tag kTransactTime = 60;
inline constexpr Tag kListId = 66;
inline constexpr Tag kAllocId = 70;
inline constexpr Tag kNoOrders = 73;
inline constexpr Tag kPositionEffect = 77;
inline constexpr Tag kSignature = 89;
inline constexpr Tag kSecureDataLen = 90;
inline constexpr Tag kSecureData = 91;
inline constexpr Tag kSignatureLength = 93;
inline constexpr Tag kRawDataLength = 95;
inline constexpr Tag kRawData = 96;
inline constexpr Tag kPossResend = 97;
inline constexpr Tag kEncryptMethod = 98;
inline constexpr Tag kStopPx = 99;
inline constexpr Tag kCxlRejReason = 102;
inline constexpr Tag kOrdRejReason = 103;
inline constexpr Tag kHeartBtInt = 108;
inline constexpr Tag kMinQty = 110;
inline constexpr Tag kMaxFloor = 111;
inline constexpr Tag kTestReqId = 112;
inline constexpr Tag kOnBehalfOfCompId = 115;
inline constexpr Tag kSettlCurrency = 120;
inline constexpr Tag kOrigSendingTime = 122;
inline constexpr Tag kGapFillFlag = 123;
inline constexpr Tag kExpireTime = 126;
inline constexpr Tag kDeliverToCompId = 128;
inline constexpr Tag kNoMiscFees = 136;
inline constexpr Tag kMiscFeeAmt = 137;
inline constexpr Tag kMiscFeeCurr = 138;
inline constexpr Tag kMiscFeeType = 139;
inline constexpr Tag kResetSeqNumFlag = 141;
inline constexpr Tag kSenderLocationId = 142;
inline constexpr Tag kTargetLocationId = 143;
inline constexpr Tag kNoRelatedSym = 146;
inline constexpr Tag kExecType = 150;
inline constexpr Tag kLeavesQty = 151;
inline constexpr Tag kCashOrderQty = 152;
inline constexpr Tag kSecurityType = 167;
inline constexpr Tag kSecondaryOrderId = 198;
inline constexpr Tag kPegOffsetValue = 211;
inline constexpr Tag kXmlDataLen = 212;
inline constexpr Tag kXmlData = 213;
inline constexpr Tag kContractMultiplier = 231;
inline constexpr Tag kMdReqId = 262;
inline constexpr Tag kSubscriptionRequestType = 263;
inline constexpr Tag kMarketDepth = 264;
inline constexpr Tag kMdUpdateType = 265;
inline constexpr Tag kAggregatedBook = 266;
inline constexpr Tag kNoMdEntryTypes = 267;
inline constexpr Tag kNoMdEntries = 268;
inline constexpr Tag kMdEntryType = 269;
inline constexpr Tag kMdEntryPx = 270;
inline constexpr Tag kMdEntrySize = 271;
inline constexpr Tag kMdEntryDate = 272;
inline constexpr Tag kMdEntryTime = 273;
inline constexpr Tag kQuoteCondition = 276;
inline constexpr Tag kMdEntryId = 278;
inline constexpr Tag kMdUpdateAction = 279;
inline constexpr Tag kMdReqRejReason = 281;
inline constexpr Tag kMdEntryPositionNo = 290;
inline constexpr Tag kFinancialStatus = 291;
inline constexpr Tag kSecurityReqId = 320;
inline constexpr Tag kSecurityResponseId = 322;
inline constexpr Tag kSecurityStatusReqId = 324;
inline constexpr Tag kUnsolicitedIndicator = 325;
inline constexpr Tag kSecurityTradingStatus = 326;
inline constexpr Tag kBuyVolume = 330;
inline constexpr Tag kSellVolume = 331;
inline constexpr Tag kNumberOfOrders = 346;
inline constexpr Tag kEncodedTextLen = 354;
inline constexpr Tag kEncodedText = 355;
inline constexpr Tag kLastMsgSeqNumProcessed = 369;
inline constexpr Tag kRefTagId = 371;
inline constexpr Tag kRefMsgType = 372;
inline constexpr Tag kSessionRejectReason = 373;
inline constexpr Tag kExecRestatementReason = 378;
inline constexpr Tag kBusinessRejectRefId = 379;
inline constexpr Tag kBusinessRejectReason = 380;
inline constexpr Tag kMaxMessageSize = 383;
inline constexpr Tag kNoMsgTypes = 384;
inline constexpr Tag kMsgDirection = 385;
inline constexpr Tag kTotNoRelatedSym = 393;
inline constexpr Tag kListStatusType = 429;
inline constexpr Tag kListOrderStatus = 431;
inline constexpr Tag kCxlRejResponseTo = 434;
inline constexpr Tag kTestMessageIndicator = 464;
inline constexpr Tag kSecondaryClOrdId = 526;
inline constexpr Tag kSecondaryExecId = 527;
inline constexpr Tag kMassCancelRequestType = 530;
inline constexpr Tag kMassCancelResponse = 531;
inline constexpr Tag kMassCancelRejectReason = 532;
inline constexpr Tag kTotalAffectedOrders = 533;
inline constexpr Tag kUsername = 553;
inline constexpr Tag kPassword = 554;
inline constexpr Tag kSecurityListRequestType = 559;
inline constexpr Tag kSecurityRequestResult = 560;
inline constexpr Tag kRoundLot = 561;
inline constexpr Tag kMinTradeVol = 562;
inline constexpr Tag kMatchType = 574;
inline constexpr Tag kMassStatusReqId = 584;
inline constexpr Tag kMassStatusReqType = 585;
inline constexpr Tag kTradingSessionSubId = 625;
inline constexpr Tag kWorkingIndicator = 636;
inline constexpr Tag kNextExpectedMsgSeqNum = 789;
inline constexpr Tag kOrdStatusReqId = 790;
inline constexpr Tag kPegMoveType = 835;
inline constexpr Tag kPegOffsetType = 836;
inline constexpr Tag kPeggedPrice = 839;
inline constexpr Tag kTargetStrategy = 847;
inline constexpr Tag kLastLiquidityInd = 851;
inline constexpr Tag kLastFragment = 893;
inline constexpr Tag kTotNumReports = 911;
inline constexpr Tag kLastRptRequested = 912;
inline constexpr Tag kMinPriceIncrement = 969;
inline constexpr Tag kTradeId = 1003;
inline constexpr Tag kAggressorIndicator = 1057;
inline constexpr Tag kPegPriceType = 1094;
inline constexpr Tag kTriggerType = 1100;
inline constexpr Tag kTriggerAction = 1101;
inline constexpr Tag kTriggerPrice = 1102;
inline constexpr Tag kTriggerPriceType = 1107;
inline constexpr Tag kTriggerPriceDirection = 1109;
inline constexpr Tag kMaxTradeVol = 1140;
inline constexpr Tag kContingencyType = 1385;
inline constexpr Tag kListRejectReason = 1386;
inline constexpr Tag kAggressorSide = 2446;
inline constexpr Tag kStartPriceRange = 2551;
inline constexpr Tag kEndPriceRange = 2552;
inline constexpr Tag kReqId = 6136;
inline constexpr Tag kStrategyId = 7940;
inline constexpr Tag kCancelOnDisconnect = 8013;
inline constexpr Tag kDropCopyFlag = 9406;
inline constexpr Tag kSessionsOnAllClusters = 20001;
inline constexpr Tag kIncludeSubAccounts = 20003;
inline constexpr Tag kCancelOwnOrdersOnly = 20004;
inline constexpr Tag kRecvWindow = 25000;
inline constexpr Tag kSelfTradePreventionMode = 25001;
inline constexpr Tag kCancelRestrictions = 25002;
inline constexpr Tag kNoLimitIndicators = 25003;
inline constexpr Tag kLimitType = 25004;
inline constexpr Tag kLimitCount = 25005;
inline constexpr Tag kLimitMax = 25006;
inline constexpr Tag kLimitResetInterval = 25007;
inline constexpr Tag kLimitResetIntervalResolution = 25008;
inline constexpr Tag kTriggerTrailingDeltaBips = 25009;
inline constexpr Tag kNoListTriggeringInstructions = 25010;
inline constexpr Tag kListTriggerType = 25011;
inline constexpr Tag kListTriggerTriggerIndex = 25012;
inline constexpr Tag kListTriggerAction = 25013;
inline constexpr Tag kClListId = 25014;
inline constexpr Tag kOrigClListId = 25015;
inline constexpr Tag kErrorCode = 25016;
inline constexpr Tag kCumQuoteQty = 25017;
inline constexpr Tag kOrderCreationTime = 25018;
inline constexpr Tag kWorkingFloor = 25021;
inline constexpr Tag kTrailingTime = 25022;
inline constexpr Tag kWorkingTime = 25023;
inline constexpr Tag kPreventedMatchId = 25024;
inline constexpr Tag kPreventedExecutionPrice = 25025;
inline constexpr Tag kPreventedExecutionQty = 25026;
inline constexpr Tag kTradeGroupId = 25027;
inline constexpr Tag kCounterSymbol = 25028;
inline constexpr Tag kCounterOrderId = 25029;
inline constexpr Tag kPreventedQty = 25030;
inline constexpr Tag kLastPreventedQty = 25031;
inline constexpr Tag kSor = 25032;
inline constexpr Tag kCancelReplaceMode = 25033;
inline constexpr Tag kCancelClOrdId = 25034;
inline constexpr Tag kMessageHandling = 25035;
inline constexpr Tag kResponseMode = 25036;
inline constexpr Tag kUuid = 25037;
inline constexpr Tag kOrderRateLimitExceededMode = 25038;
inline constexpr Tag kMinQtyIncrement = 25039;
inline constexpr Tag kMarketMinTradeVol = 25040;
inline constexpr Tag kMarketMaxTradeVol = 25041;
inline constexpr Tag kMarketMinQtyIncrement = 25042;
inline constexpr Tag kFirstBookUpdateId = 25043;
inline constexpr Tag kLastBookUpdateId = 25044;
inline constexpr Tag kExecutionReportType = 25045;
inline constexpr Tag kOpo = 25046;
inline constexpr Tag kSbeSchemaId = 25050;
inline constexpr Tag kSbeSchemaVersion = 25051;
inline constexpr Tag kExpiryReason = 25056;

}  // namespace tag
}  // namespace lockstep::fix
