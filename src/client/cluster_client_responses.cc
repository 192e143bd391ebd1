// The part of ClusterClient that handles messages from the nodes.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/cluster_client.h"
#include "client/requests_in_flight.h"
#include "client/wire.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/NewLeaderEvent.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "net/address.h"
#include "protocol/commands.h"
#include "protocol/text/order_limit_text.h"

namespace lockstep {
namespace {

constexpr std::int64_t kRefusedRetryNs = 100 * kNsPerMs;
constexpr std::int64_t kBackPressureNs = 10 * kNsPerMs;

bool HasEnded(std::uint8_t order_status) {
  using Status = sbe::OrderStatus;
  return order_status != Status::NEW && order_status != Status::PARTIALLY_FILLED;
}

// Whether `message` rejects only the cancel of a CancelReplace, whose new order is still to come.
bool RejectsOnlyCancel(const RequestInFlight& request, std::span<const std::byte> message) {
  if (request.template_id != sbe::CancelReplace::sbeTemplateId() || request.has_cancelled) {
    return false;
  }
  auto reject = As<sbe::Reject, 1>(message);
  return reject && (reject->header().flags() & kEventLastOfCommand) == 0;
}

}  // namespace

template <class Codec>
NodeAddresses ClusterClient::ReadAddresses(Codec& message) const {
  const std::string host = InBrackets(std::string(message.getHostAsStringView())) + ":";
  const std::uint16_t rest_port = message.restPort();
  // The message does not say whether the ports use TLS. Either all nodes of a cluster use TLS or
  // none does.
  const bool is_secure = std::ranges::any_of(nodes_, [](const NodeLink& node) {
    return node.addresses().web.starts_with("https://") ||
           node.addresses().sbe.starts_with("tls://");
  });
  NodeAddresses named((is_secure ? "tls://" : "") + host + std::to_string(message.sbePort()));
  if (rest_port != 0) {
    named.web = (is_secure ? "https://" : "http://") + host + std::to_string(rest_port);
  }
  return named;
}

void ClusterClient::Drain(std::size_t node) {
  while (!nodes_[node].IsClosed()) {
    const auto message =
        nodes_[node].Receive(options_.credentials, [this] { return CurrentLogonOptions(); });
    if (!message) {
      if (message.error().code() != StatusCode::kUnavailable) {
        Disconnect(node, nodes_[node].IsReady() ? kLostRetryNs : kRefusedRetryNs);
      }
      return;
    }
    HandleMessage(node, *message);
  }
}

void ClusterClient::HandleMessage(std::size_t node, std::span<const std::byte> message) {
  switch (TemplateIdOf(message)) {
    case sbe::ExecutionReport::sbeTemplateId():
      return HandleReport(node, message);
    case sbe::BalanceUpdate::sbeTemplateId():
      if (handlers_.on_event) {
        handlers_.on_event(node, message);
      }
      return HandleReply(node, message);
    case sbe::OrderListReport::sbeTemplateId(): {
      // A trade caused by any command may end an order list.
      const auto source = SourceOfReply(message);
      const RequestInFlight* const request = source ? in_flight_.Find(source->request) : nullptr;
      if (request != nullptr && request->template_id == sbe::PlaceOrderList::sbeTemplateId()) {
        HandleReply(node, message);
      }
      return;
    }
    case sbe::Reject::sbeTemplateId():
    case sbe::RequestReplayed::sbeTemplateId():
    case sbe::CancelAllReport::sbeTemplateId():
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::AccountDefinition::sbeTemplateId():
    case sbe::AccountTerms::sbeTemplateId():
    case sbe::FeeTier::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::PricePosted::sbeTemplateId():
    case sbe::PaymentReport::sbeTemplateId():
    case sbe::BalanceRow::sbeTemplateId():
    case sbe::HoldingRow::sbeTemplateId():
    case sbe::FuturesWalletRow::sbeTemplateId():
    case sbe::QueryEnd::sbeTemplateId():
      return HandleReply(node, message);
    case sbe::SymbolDefinition::sbeTemplateId():
      if (const auto source = SourceOfReply(message); source && source->request != RequestId()) {
        return HandleReply(node, message);
      }
      break;  // part of a resent packet of the UDP feed
    case sbe::HoldingUpdate::sbeTemplateId():
      HandleReply(node, message);  // only a response to ChangeHolding has a request id
      break;
    case sbe::SessionReject::sbeTemplateId():
      return HandleSessionReject(node, message);
    case sbe::Redirect::sbeTemplateId():
      return HandleRedirect(node, message);
    case sbe::NewLeaderEvent::sbeTemplateId():
      return HandleNewLeader(message);
    case sbe::LogonAck::sbeTemplateId():
      ++counters_.connections;
      counters_.websockets += nodes_[node].is_over_web() ? 1U : 0U;
      break;
    default:
      break;
  }
  if (handlers_.on_message) {
    handlers_.on_message(node, message);
  }
}

// Before a new leader accepts commands, it reports what the previous leader committed. So only the
// result of a request sent by this session shows that the node accepts commands. Another node may
// have reported the same result earlier.
void ClusterClient::CheckProbeResult(std::size_t node, std::span<const std::byte> message) {
  if (!is_probing_ || node != target_) {
    return;
  }
  const auto source = SourceOfReply(message);
  if (source && source->request == probe_ && source->session == nodes_[node].session()) {
    is_probing_ = false;
  }
}

void ClusterClient::HandleReport(std::size_t node, std::span<const std::byte> message) {
  CheckProbeResult(node, message);
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (!report) {
    return;
  }
  if (report->execType() == sbe::ExecType::STATUS) {
    return HandleReply(node, message);
  }
  if (handlers_.on_event) {
    handlers_.on_event(node, message);
  }
  const RequestId id{report->reply().requestIdHigh(), report->reply().requestIdLow()};
  RequestInFlight* request = in_flight_.Find(id);
  if (request != nullptr && request->template_id == sbe::CancelAll::sbeTemplateId()) {
    // A long CancelAll does not time out while it makes progress.
    request->submitted_ns = clock_.MonotonicNs();
    if (node == target_) {
      last_heard_ns_ = request->submitted_ns;
    }
  }
  // The response to these commands is a different message.
  if (request == nullptr || request->template_id == sbe::CancelAll::sbeTemplateId() ||
      request->template_id == sbe::PlaceOrderList::sbeTemplateId()) {
    return;
  }
  if (request->template_id == sbe::CancelReplace::sbeTemplateId() && request->order_id == 0 &&
      report->execType() != sbe::ExecType::NEW) {
    request->has_cancelled = true;
    if (handlers_.on_row) {
      handlers_.on_row(id, message);
    }
    return;
  }
  if (request->response_at == ResponseAt::kFirstEvent) {
    if (report->execType() != sbe::ExecType::TRADE) {
      Finish(node, id, Outcome::kExecuted, message);
    }
    return;
  }
  // In a self-trade, the reports of both orders have the same request id.
  if (report->execType() == sbe::ExecType::NEW) {
    request->order_id = report->orderId();
  } else if (report->orderId() == request->order_id && HasEnded(report->orderStatusRaw())) {
    Finish(node, id, Outcome::kExecuted, message);
  }
}

void ClusterClient::HandleReply(std::size_t node, std::span<const std::byte> message) {
  CheckProbeResult(node, message);
  const auto source = SourceOfReply(message);
  RequestInFlight* request = source ? in_flight_.Find(source->request) : nullptr;
  if (request == nullptr || RejectsOnlyCancel(*request, message)) {
    return;
  }
  const RequestId id = source->request;
  const std::uint16_t template_id = TemplateIdOf(message);
  if (request->template_id == sbe::Query::sbeTemplateId()) {
    // Rows from two nodes cannot be combined into one response.
    if (node != request->sent_to) {
      return;
    }
    if (template_id != sbe::QueryEnd::sbeTemplateId()) {
      request->rows.emplace_back(message.begin(), message.end());
      return;
    }
    if (handlers_.on_row) {
      for (const std::vector<std::byte>& row : request->rows) {
        handlers_.on_row(id, row);
      }
    }
  }
  Finish(node, id,
         template_id == sbe::Reject::sbeTemplateId()            ? Outcome::kRejected
         : template_id == sbe::RequestReplayed::sbeTemplateId() ? Outcome::kReplayed
                                                                : Outcome::kExecuted,
         message);
}

void ClusterClient::HandleRedirect(std::size_t node, std::span<const std::byte> message) {
  auto redirect = As<sbe::Redirect, 3>(message);
  if (!redirect) {
    return;
  }
  const RequestId id{redirect->requestIdHigh(), redirect->requestIdLow()};
  if (const auto symbol = feed_.Retry(id)) {
    if (handlers_.on_migrated) {
      handlers_.on_migrated(*symbol, message);
    }
    return;
  }
  ++counters_.redirects;
  RequestInFlight* request = in_flight_.Find(id);
  if (request == nullptr) {
    return;
  }
  --request->open_attempts;
  const NodeAddresses leader = ReadAddresses(*redirect);
  if (redirect->clusterLength() != 0) {
    // If the request was sent several times, an earlier attempt may have been executed here.
    return Finish(node, request->id,
                  request->open_attempts == 0 ? Outcome::kMoved : Outcome::kUnknown, message);
  }
  if (node != target_ || request->sent_ns == 0) {
    return;  // the client has already acted on an identical redirect
  }
  if (redirect->leader() < 0 || redirect->sbePort() == 0 || !retry_.FollowsHint(redirect->term())) {
    return TryNextNode();
  }
  FollowLeader(FindOrAddNode(leader));
}

void ClusterClient::HandleNewLeader(std::span<const std::byte> message) {
  auto event = As<sbe::NewLeaderEvent, 1>(message);
  if (!event) {
    return;
  }
  ++counters_.leader_events;
  if (event->leader() < 0 || event->sbePort() == 0 || !retry_.OnNewLeader(event->term())) {
    return;
  }
  const std::size_t leader = FindOrAddNode(ReadAddresses(*event));
  if (leader != target_ || hold_until_ns_ > clock_.MonotonicNs()) {
    FollowLeader(leader);
  }
}

void ClusterClient::FollowLeader(std::size_t node) {
  // The message may name a leader that has just failed, without the sender knowing yet.
  SetTarget(node, nodes_[node].IsClosed() ? nodes_[node].next_try_ns() : 0);
}

void ClusterClient::HandleSessionReject(std::size_t node, std::span<const std::byte> message) {
  auto reject = As<sbe::SessionReject, 1>(message);
  if (!reject) {
    return;
  }
  if (reject->closing() != 0) {
    return Disconnect(node, kRefusedRetryNs);
  }
  const RequestId id{reject->requestIdHigh(), reject->requestIdLow()};
  RequestInFlight* request = in_flight_.Find(id);
  if (request == nullptr) {
    static_cast<void>(feed_.Retry(id));
    return;
  }
  using Error = sbe::SessionError;
  const std::uint16_t error = reject->sessionErrorRaw();
  const bool may_have_executed = error == Error::STORAGE_FAILED || error == Error::OUTCOME_UNKNOWN;
  request->open_attempts -= may_have_executed ? 0 : 1;
  const bool is_newest = node == target_ && request->sent_ns != 0;
  // An order beyond the limit is resent only if an earlier attempt may have placed it.
  const bool is_final = error == Error::TOO_MANY_REQUESTS && request->open_attempts == 0 &&
                        sbe::SessionReject(*reject).getTextAsStringView() == kOrderLimitText;
  if (error == Error::BACK_PRESSURED || (error == Error::TOO_MANY_REQUESTS && !is_final)) {
    if (is_newest) {
      in_flight_.SendAgain(*request);
      hold_until_ns_ = clock_.MonotonicNs() + kBackPressureNs;
    }
  } else if (may_have_executed || error == Error::NOT_LEADER || error == Error::SHUTTING_DOWN) {
    if (is_newest) {
      TryNextNode();
    }
  } else {
    // Another node may have executed the command that this one rejects.
    Finish(node, id, request->open_attempts == 0 ? Outcome::kRefused : Outcome::kUnknown, message);
  }
}

void ClusterClient::Finish(std::size_t node, const RequestId& id, Outcome outcome,
                           std::span<const std::byte> message) {
  if (node == target_) {
    last_heard_ns_ = clock_.MonotonicNs();
    retry_.RecordResponse();
  }
  const RequestInFlight finished = in_flight_.Take(id);
  if (handlers_.on_outcome) {
    handlers_.on_outcome(finished.id, outcome, message);
  }
}

}  // namespace lockstep
