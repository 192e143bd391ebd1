#include "gateway/fix/session/logon.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/hmac.h"
#include "auth/key_hold.h"
#include "auth/key_store.h"
#include "base/ascii.h"
#include "base/counter.h"
#include "base/logging.h"
#include "base/time_units.h"
#include "client/routing/partition_view.h"
#include "gateway/fix/codec/extra_tags.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "protocol/command_senders.h"
#include "protocol/commands.h"
#include "protocol/decimal.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace {

using Verdict = std::optional<LogonRefusal>;

constexpr std::size_t kMaxBinanceCompIdBytes = 8;
constexpr std::int64_t kMinBinanceHeartbeatSeconds = 5;
constexpr std::int64_t kMaxHeartbeatSeconds = 60;
constexpr std::int64_t kResponseModeOnlyAcks = 2;
constexpr std::int64_t kFullReports = 1;
constexpr std::int64_t kMaxLogonAgeNs = 60 * kNsPerSecond;
constexpr int kMsToNsScale = 6;
// No session message and no message of the order port is longer.
constexpr std::size_t kMinMaxMessageBytes = 2'048;

Verdict Explained(LogonFailure failure, std::string text) {
  return LogonRefusal{
      .failure = failure, .text = std::move(text), .explain = Explain::kOnNumberOne};
}

Verdict Malformed(std::string text) { return Explained(LogonFailure::kMalformed, std::move(text)); }

Verdict Misaddressed(std::string text) {
  return LogonRefusal{LogonFailure::kMalformed, std::move(text)};
}

std::uint64_t CountField(const Message& message, Tag field, std::int64_t if_absent = 0) {
  return static_cast<std::uint64_t>(
      std::max<std::int64_t>(message.Int(field).value_or(if_absent), 0));
}

bool IsCompId(std::string_view text, Dialect dialect) {
  if (dialect == Dialect::kBinance) {
    return !text.empty() && text.size() <= kMaxBinanceCompIdBytes &&
           std::ranges::all_of(text,
                               [](char c) { return IsAlphanumeric(c) || c == '-' || c == '_'; });
  }
  return !text.empty() && text.size() <= kMaxSessionNameBytes &&
         std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; });
}

std::string OwnCompId(Dialect dialect, const Services& services) {
  if (dialect == Dialect::kBinance) {
    return "SPOT";
  }
  return services.partition != nullptr ? services.partition->own() : "LOCKSTEP";
}

void ReadLogon(const Message& message, Logon& logon) {
  logon.dialect = message.Has(tag::kMessageHandling) ? Dialect::kBinance : Dialect::kStandard;
  logon.client_comp_id = message.Text(tag::kSenderCompId);
  logon.server_comp_id = message.Text(tag::kTargetCompId);
  logon.number = CountField(message, tag::kMsgSeqNum);
  logon.next_expected = CountField(message, tag::kNextExpectedMsgSeqNum);
  logon.max_message_bytes = CountField(message, tag::kMaxMessageSize, INT64_MAX);
  logon.includes_sub_accounts = message.Flag(tag::kIncludeSubAccounts);
  logon.heartbeat_seconds = message.Int(tag::kHeartBtInt).value_or(0);
  logon.resets_numbers = message.Flag(tag::kResetSeqNumFlag);
  logon.is_drop_copy = message.Flag(tag::kDropCopyFlag);
  logon.cancels_on_disconnect = message.Flag(tag::kCancelOnDisconnect);
  logon.cancels_own_orders = message.Flag(tag::kCancelOwnOrdersOnly);
  logon.follows_migrations = message.Flag(tag::kSessionsOnAllClusters);
  logon.only_own_responses = message.Int(tag::kResponseMode) == kResponseModeOnlyAcks;
  logon.api_key = message.Text(tag::kUsername);
}

Verdict CheckLogonHeader(const Message& message, const Logon& logon, const Services& services) {
  if (message.Text(tag::kBeginString) != kFix44) {
    return Misaddressed("BeginString (8) must be FIX.4.4.");
  }
  if (const auto violation = Validate(message, logon.dialect)) {
    return Malformed(std::string(TextOf(violation->reason)) + " (" +
                     std::to_string(violation->tag) + ").");
  }
  if (logon.dialect == Dialect::kStandard) {
    if (const std::string why = WhyUnsupported(message); !why.empty()) {
      return Malformed(why + ".");
    }
  }
  if (!IsCompId(logon.client_comp_id, logon.dialect)) {
    return Misaddressed(logon.dialect == Dialect::kBinance
                            ? "SenderCompID (49) must match ^[a-zA-Z0-9-_]{1,8}$."
                            : "SenderCompID (49) must be 1 to 32 visible ASCII characters.");
  }
  if (const std::string own = OwnCompId(logon.dialect, services); logon.server_comp_id != own) {
    return Misaddressed("TargetCompID (56) must be " + own + ".");
  }
  if (logon.number != 1 && (logon.resets_numbers || !logon.IsDurable())) {
    return Malformed("MsgSeqNum (34) must be 1, because this Logon resets the numbers.");
  }
  return logon.number == 0 ? Malformed("MsgSeqNum (34) must be positive.") : std::nullopt;
}

// Whether NoMsgTypes lists the types that the client can receive, and `type` is not among them.
bool CannotReceive(const Message& message, std::string_view type) {
  bool has_list = false;
  for (const Fields entry : message.Group(tag::kNoMsgTypes)) {
    const bool is_received = entry.Char(tag::kMsgDirection) == 'R';
    if (is_received && entry.Text(tag::kRefMsgType) == type) {
      return false;
    }
    has_list = has_list || is_received;
  }
  return has_list;
}

Verdict CheckClientAbilities(const Message& message, const Logon& logon) {
  if (message.Has(tag::kNextExpectedMsgSeqNum) && logon.next_expected == 0) {
    return Malformed("NextExpectedMsgSeqNum (789) must be positive.");
  }
  if (logon.max_message_bytes < kMinMaxMessageBytes) {
    return Malformed("MaxMessageSize (383) must be at least " +
                     std::to_string(kMinMaxMessageBytes) + ".");
  }
  if (message.Flag(tag::kTestMessageIndicator)) {
    return Malformed("TestMessageIndicator (464) must be N: there are no test sessions.");
  }
  if (logon.port == Port::kOrder && CannotReceive(message, "8")) {
    return Malformed("NoMsgTypes (384) must list ExecutionReport among the received types.");
  }
  return std::nullopt;
}

Verdict CheckLogonOptions(const Message& message, const Logon& logon) {
  const bool is_binance = logon.dialect == Dialect::kBinance;
  if (message.Int(tag::kEncryptMethod).value_or(0) != 0) {
    return Malformed("EncryptMethod (98) must be 0.");
  }
  const std::int64_t min_seconds = is_binance ? kMinBinanceHeartbeatSeconds : 1;
  if (logon.heartbeat_seconds < min_seconds || logon.heartbeat_seconds > kMaxHeartbeatSeconds) {
    return Malformed("HeartBtInt (108) must be from " + std::to_string(min_seconds) + " to " +
                     std::to_string(kMaxHeartbeatSeconds) + ".");
  }
  if (is_binance && !logon.resets_numbers) {
    return Malformed("ResetSeqNumFlag (141) must be Y.");
  }
  if (message.Int(tag::kExecutionReportType).value_or(kFullReports) != kFullReports) {
    return Malformed("ExecutionReportType (25045) must be 1: all reports are full.");
  }
  if (logon.cancels_own_orders && !logon.cancels_on_disconnect) {
    return Malformed("CancelOwnOrdersOnly (20004) needs CancelOnDisconnect (8013).");
  }
  if (logon.port == Port::kMarket &&
      (logon.is_drop_copy || logon.cancels_on_disconnect || logon.follows_migrations)) {
    return Malformed("Tags 8013, 9406 and 20001 are for the order port.");
  }
  if (logon.port == Port::kMarket && logon.includes_sub_accounts) {
    return Malformed("IncludeSubAccounts (20003) is for the order port.");
  }
  return CheckClientAbilities(message, logon);
}

// Requires a signature or a password. If the Logon has both, both must be right.
bool ProvesKey(const Message& message, std::string_view number, const KeyRecord* key,
               const Services& services) {
  const std::string text = SignedTextOf(message, number);
  const auto bytes = std::as_bytes(std::span(text));
  if (message.Has(tag::kPassword)) {
    // Gateways do not have the secret, so they compare signatures.
    const std::string_view password = message.Text(tag::kPassword);
    const Mac mac = HmacSha256Key(std::as_bytes(std::span(password))).Sign({bytes});
    const bool is_right = services.authenticator.IsSignedBy(key, bytes, mac);
    if (!is_right || !message.Has(tag::kRawData)) {
      return is_right;
    }
  }
  const auto signature = Base64Decode(message.Text(tag::kRawData), Base64Form::kStandard);
  return signature && services.authenticator.IsSignedBy(key, bytes, *signature);
}

bool IsUsableFrom(const KeyRecord* key, const Logon& logon, const Services& services) {
  return key != nullptr && key->IsUsable(services.clock.WallNs()) &&
         key->addresses.Admits(logon.peer);
}

Verdict CheckLogonTime(const Message& message, const Logon& logon, const Services& services) {
  const std::int64_t window_ns = services.limits.timestamp_window_ns;
  std::int64_t max_age_ns = window_ns;
  if (message.Has(tag::kRecvWindow) &&
      (message.Decimal(tag::kRecvWindow, kMsToNsScale, max_age_ns) != DecimalError::kNone ||
       max_age_ns < 0 || max_age_ns > kMaxLogonAgeNs)) {
    return Malformed("RecvWindow (25000) must be from 0 to 60000.");
  }
  if (!logon.is_tls) {
    // The signature does not cover RecvWindow, so an eavesdropper could raise it.
    max_age_ns = std::min(max_age_ns, window_ns);
  }
  const std::int64_t sent_ns = message.TimeNs(tag::kSendingTime).value_or(0);
  if (services.IsCurrent(sent_ns, max_age_ns, window_ns)) {
    return std::nullopt;
  }
  return LogonRefusal{LogonFailure::kClock, "SendingTime (52) is too far from the server's clock."};
}

// Everything that an order entry session of either dialect can send or cause.
bool MayEnterOrders(const KeyRecord& key) {
  return CustomerMaySendAll<sbe::NewOrder, sbe::CancelOrder, sbe::CancelAll, sbe::AmendOrder,
                            sbe::ReplaceOrder, sbe::CancelReplace, sbe::PlaceOrderList,
                            sbe::CancelOrderList, sbe::SessionStep>(key.permissions);
}

// An order entry session outlasts an outage of the Auth service, so that its owner can cancel.
bool IsStaleOrderEntry(const KeyRecord& key, const Logon& logon) {
  return key.had_read && (key.permissions & kPermissionCancel) != 0 && !logon.is_drop_copy;
}

Verdict AuthorizeForFirm(const Logon& logon, const Services& services) {
  if (!logon.is_drop_copy) {
    return Malformed("IncludeSubAccounts (20003) requires a drop copy (9406).");
  }
  // The log has 32 bits for an owner's id.
  if (services.keys.MainAccountOf(logon.account) != logon.account ||
      logon.account.value() > UINT32_MAX) {
    return Explained(LogonFailure::kPermission,
                     "IncludeSubAccounts (20003) requires a key of the main account.");
  }
  if (services.reference.rules() < kRulesOfFirmDropCopies) {
    return Explained(LogonFailure::kUnavailable, "IncludeSubAccounts (20003) needs rules " +
                                                     std::to_string(kRulesOfFirmDropCopies) +
                                                     ", which this cluster has not activated.");
  }
  return std::nullopt;
}

Verdict Authorize(const KeyRecord& key, const Services& services, Logon& logon) {
  logon.account = key.account;
  if (logon.port == Port::kMarket) {
    return std::nullopt;
  }
  logon.only_cancels = IsStaleOrderEntry(key, logon);
  if (((key.permissions & kPermissionRead) == 0 && !logon.only_cancels) || key.account.IsNone()) {
    return Explained(LogonFailure::kPermission,
                     "The order port needs an account's key with the READ permission.");
  }
  logon.is_drop_copy = logon.is_drop_copy || (!logon.only_cancels && !MayEnterOrders(key));
  if (logon.is_drop_copy && logon.cancels_on_disconnect) {
    return Explained(LogonFailure::kPermission, "A drop copy cannot cancel on disconnect (8013).");
  }
  if (logon.cancels_own_orders && services.reference.rules() < kRulesOfOrderGuards) {
    return LogonRefusal{LogonFailure::kUnavailable,
                        "CancelOwnOrdersOnly (20004) needs rules 9 on this cluster."};
  }
  if (logon.IsDurable() && services.reference.rules() < kRulesOfSessions) {
    return LogonRefusal{LogonFailure::kUnavailable, "Durable sessions need rules " +
                                                        std::to_string(kRulesOfSessions) +
                                                        ", which this cluster has not activated."};
  }
  return logon.includes_sub_accounts ? AuthorizeForFirm(logon, services) : std::nullopt;
}

// `other_number`: what the signature may cover in place of MsgSeqNum; empty: nothing.
Verdict VerifyAnyLogon(const Message& message, const Services& services,
                       std::string_view other_number, Logon& logon) {
  if (message.type() != MsgType::kLogon) {
    return Malformed("The first message must be a Logon.");
  }
  ReadLogon(message, logon);
  if (Verdict refusal = CheckLogonHeader(message, logon, services)) {
    return refusal;
  }
  if (Verdict refusal = CheckLogonOptions(message, logon)) {
    return refusal;
  }
  if (message.Has(tag::kPassword) && !(services.accepts_passwords && logon.is_tls)) {
    return LogonRefusal{LogonFailure::kCredentials,
                        "This port accepts no Password (554). Sign the Logon in RawData (96)."};
  }
  if (logon.api_key.empty() || (!message.Has(tag::kPassword) && !message.Has(tag::kRawData))) {
    return LogonRefusal{
        LogonFailure::kCredentials,
        "A Logon needs the API key in Username (553) and a signature in RawData (96)."};
  }
  const auto key =
      logon.api_key.size() <= kMaxApiKeyBytes ? services.keys.Find(logon.api_key) : nullptr;
  const bool is_proven =
      ProvesKey(message, {}, key.get(), services) ||
      (!other_number.empty() && ProvesKey(message, other_number, key.get(), services));
  // One response for all causes, so that a stranger cannot learn which keys exist.
  if (!is_proven || !IsUsableFrom(key.get(), logon, services)) {
    return LogonRefusal{LogonFailure::kCredentials, "Invalid API key, signature or IP address."};
  }
  if (Verdict refusal = CheckLogonTime(message, logon, services)) {
    return refusal;
  }
  if (IsOnHold(services.keys, logon.api_key)) {
    return LogonRefusal{LogonFailure::kUnavailable,
                        "The exchange has restarted and is checking its API keys. Log on again."};
  }
  return Authorize(*key, services, logon);
}

}  // namespace

std::string SignedTextOf(const Message& message, std::string_view number) {
  std::string text(message.Text(tag::kMsgType));
  for (const Tag part :
       {tag::kSenderCompId, tag::kTargetCompId, tag::kMsgSeqNum, tag::kSendingTime}) {
    text.append(1, kSoh).append(part == tag::kMsgSeqNum && !number.empty() ? number
                                                                           : message.Text(part));
  }
  return text;
}

std::string SignatureOf(const Message& message) {
  const auto bytes = Base64Decode(message.Text(tag::kRawData), Base64Form::kStandard);
  return bytes ? std::string(reinterpret_cast<const char*>(bytes->data()), bytes->size()) : "";
}

std::optional<LogonRefusal> VerifyLogon(const Message& message, const Services& services,
                                        Logon& logon) {
  if (Verdict refusal = VerifyAnyLogon(message, services, {}, logon)) {
    return refusal;
  }
  return logon.number == 1 ? CheckNextExpected(logon.next_expected, 1) : std::nullopt;
}

std::optional<LogonRefusal> VerifyReset(const Message& message, const Services& services,
                                        std::uint64_t next_in, Logon& logon) {
  const Logon first = logon;
  if (Verdict refusal = VerifyAnyLogon(message, services, std::to_string(next_in), logon)) {
    return refusal;
  }
  if (logon.api_key != first.api_key || logon.is_drop_copy != first.is_drop_copy ||
      logon.includes_sub_accounts != first.includes_sub_accounts) {
    return Malformed("A Logon within a session must keep its API key and tags 9406 and 20003.");
  }
  // quickfixgo fills in this field before it resets its numbers.
  logon.next_expected = std::min<std::uint64_t>(logon.next_expected, 1);
  return std::nullopt;
}

// quickfixgo counts our response too, so its value is one higher than the standard's.
std::optional<LogonRefusal> CheckNextExpected(std::uint64_t next_expected, std::uint64_t next_out) {
  if (next_expected <= next_out + 1) {
    return std::nullopt;
  }
  return Explained(
      LogonFailure::kNeedsReset,
      fmt::format("NextExpectedMsgSeqNum (789) too high, expecting at most {} but received {}",
                  next_out, next_expected));
}

bool IsStillAuthorized(const Logon& logon, const Services& services) {
  const auto key = services.keys.Find(logon.api_key);
  if (!IsUsableFrom(key.get(), logon, services)) {
    return false;
  }
  const bool has_permissions =
      (key->permissions & kPermissionRead) != 0 && (logon.is_drop_copy || MayEnterOrders(*key));
  return logon.port != Port::kOrder ||
         (key->account == logon.account && (has_permissions || IsStaleOrderEntry(*key, logon)));
}

bool MayOnlyCancel(const Logon& logon, const Services& services) {
  const auto key = services.keys.Find(logon.api_key);
  return key != nullptr && IsStaleOrderEntry(*key, logon);
}

void RefuseLogon(const Logon& logon, const LogonRefusal& refusal, Services& services,
                 Transport& transport) {
  Count(services.counters.logons_refused.at(static_cast<std::size_t>(refusal.failure)));
  // Each failure is its own kind of message, so that a flood of one does not hide the others.
  const bool is_printable = IsCompId(logon.client_comp_id, Dialect::kStandard);
  WriteLog(LogLevel::kWarning, "fix",
           fmt::format("refused the Logon of {} from {}: {}",
                       is_printable ? logon.client_comp_id : "?", logon.peer, refusal.text),
           fmt::format("Logon failure {}", static_cast<int>(refusal.failure)));
  const bool is_safe = logon.resets_numbers || !logon.IsDurable() ||
                       refusal.explain == Explain::kAlways ||
                       (refusal.explain == Explain::kOnNumberOne && logon.number == 1);
  if (is_safe && refusal.explain != Explain::kAlreadyDone && !logon.client_comp_id.empty() &&
      !logon.server_comp_id.empty()) {
    MessageWriter writer(logon.dialect);
    std::uint64_t number = 0;
    const auto send = [&] {
      writer.Text(tag::kText, refusal.text);
      transport.output().Append(writer.Finish({.sender = logon.server_comp_id,
                                               .target = logon.client_comp_id,
                                               .number = ++number,
                                               .sending_time_ns = services.machine_ns}));
    };
    if (refusal.binance_code != 0) {
      writer.Begin(MsgType::kReject).Int(tag::kRefSeqNum, logon.number);
      writer.Int(tag::kErrorCode, refusal.binance_code);
      send();
    }
    writer.Begin(MsgType::kLogout);
    send();
  }
  transport.Close();
}

}  // namespace lockstep::fix
