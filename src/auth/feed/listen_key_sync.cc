#include "auth/feed/listen_key_sync.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
#include "auth/crypto/sealed_file.h"
#include "base/logging.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {
namespace {

using ListenKeyRows = std::vector<ListenKeys::Row>;

constexpr std::size_t kListenKeysPerMessage = 40;
constexpr std::int64_t kListenKeyTimeoutMs = 1'000;
constexpr std::chrono::milliseconds kListenKeyPause{250};
// An idle node still posts this often, to notice a peer that has restarted.
constexpr std::chrono::milliseconds kListenKeyHeartbeat{2'000};
constexpr std::size_t kSavedListenKeysPerMs = 10;

std::span<const std::byte> ListenKeyContext() {
  static constexpr std::string_view kContext = "lockstep listen keys 1";
  return std::as_bytes(std::span(kContext));
}

std::vector<std::byte> EncodeListenKeys(const ListenKeyRows& rows) {
  std::vector<std::byte> plain;
  AppendNumber(plain, static_cast<std::uint32_t>(rows.size()));
  for (const ListenKeys::Row& row : rows) {
    AppendText(plain, row.api_key);
    AppendText(plain, row.listen_key);
    AppendNumber(plain, row.version_ns);
  }
  return plain;
}

std::optional<ListenKeyRows> DecodeListenKeys(std::span<const std::byte> plain) {
  PlainReader reader(plain);
  ListenKeyRows rows;
  for (auto left = reader.Take<std::uint32_t>(); left > 0 && reader.ok(); --left) {
    rows.push_back({.api_key = reader.TakeText(),
                    .listen_key = reader.TakeText(),
                    .version_ns = reader.Take<std::int64_t>()});
  }
  return reader.ok() && reader.AtEnd() ? std::optional(std::move(rows)) : std::nullopt;
}

}  // namespace

ListenKeySync::ListenKeySync(ListenKeys& keys, const Clock& clock, MasterKey secret,
                             std::string file, const std::vector<std::string>& peers)
    : keys_(keys), clock_(clock), secret_(std::move(secret)), file_(std::move(file)) {
  Load();
  for (const std::string& address : peers) {
    peers_.emplace_back().address = address;
  }
  keys_.SetPeers(
      [this] {
        const std::lock_guard lock(mutex_);
        woken_.NotifyAll();
      },
      [this](std::uint64_t change) {
        return std::ranges::all_of(peers_,
                                   [change](const Peer& peer) { return peer.shared >= change; });
      });
  // During a rotation, the file may be sealed with the key that is about to go.
  const std::uint64_t saved = secret_.second() == nullptr ? keys_.last_change() : 0;
  threads_.emplace_back([this, saved] { KeepSaving(saved); });
  for (Peer& peer : peers_) {
    threads_.emplace_back([this, &peer] { KeepSending(peer); });
  }
}

ListenKeySync::~ListenKeySync() {
  keys_.SetPeers(nullptr, nullptr);
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  woken_.NotifyAll();
  for (std::thread& thread : threads_) {
    thread.join();
  }
}

void ListenKeySync::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const auto sealed = Base64Decode(request.body(), Base64Form::kUrl);
  const auto plain = sealed ? Unseal(secret_, ListenKeyContext(), *sealed) : std::nullopt;
  const auto rows = plain ? DecodeListenKeys(*plain) : std::nullopt;
  if (!rows) {
    return responder->Send(
        {.status = 401,
         .body = R"({"code":-1002,"msg":"The body is not sealed with the members' secret."})"});
  }
  keys_.Merge(*rows);
  responder->Send({.body = run_id_});
}

void ListenKeySync::Load() {
  const auto plain = ReadSealedFile(file_, secret_);
  if (const auto rows = plain ? DecodeListenKeys(*plain) : std::nullopt) {
    keys_.Merge(*rows);
  } else if (plain || plain.error().code() != StatusCode::kNotFound) {
    LogWarning("keys", "{} is unreadable, so its listenKeys are lost", file_);
  }
}

void ListenKeySync::KeepSaving(std::uint64_t saved) {
  bool has_failed = false;
  for (bool runs = true; runs;) {
    runs = Wait(saved, std::chrono::minutes(1));
    keys_.Forget(clock_.WallNs());
    if (keys_.last_change() == saved) {
      continue;
    }
    const ListenKeys::Changes all = keys_.ChangesAfter(0, SIZE_MAX);
    const Status status = WriteSealedFile(file_, EncodeListenKeys(all.rows), secret_);
    if (!std::exchange(has_failed, !status.ok()) && has_failed) {
      LogError("keys", "listenKeys are not saved: {}", status.message());
    }
    saved = has_failed ? saved : all.last;
    Wait(UINT64_MAX,
         kListenKeyPause + std::chrono::milliseconds(all.rows.size() / kSavedListenKeysPerMs));
  }
}

void ListenKeySync::KeepSending(Peer& peer) {
  RestClient client(peer.address);
  std::string peer_run;
  std::uint64_t sent = 0;
  while (Wait(sent, kListenKeyHeartbeat)) {
    const ListenKeys::Changes changes = keys_.ChangesAfter(sent, kListenKeysPerMessage);
    const auto response = client.Send(
        {.method = RestMethod::kPost,
         .target = kListenKeySyncPath,
         .api_key = {},
         .body = Base64Encode(Seal(secret_, ListenKeyContext(), EncodeListenKeys(changes.rows)),
                              Base64Form::kUrl)},
        kListenKeyTimeoutMs);
    if (!response || response->status != 200) {
      peer.shared = UINT64_MAX;
      Wait(UINT64_MAX, kListenKeyPause);
      continue;
    }
    sent =
        std::exchange(peer_run, response->body) == response->body || sent == 0 ? changes.last : 0;
    peer.shared = sent;
  }
}

bool ListenKeySync::Wait(std::uint64_t change, std::chrono::milliseconds timeout) {
  std::unique_lock lock(mutex_);
  woken_.WaitFor(lock, timeout, [&] { return is_stopping_ || keys_.last_change() > change; });
  return !is_stopping_;
}

}  // namespace lockstep
