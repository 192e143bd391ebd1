#include "net/tls/peer_certificates.h"

#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <algorithm>
#include <mutex>

#include "base/clock.h"
#include "net/tls/pem_file.h"

namespace lockstep {
namespace {

struct SeenPeers {
  struct Entry {
    std::int64_t expires_s;
    std::int64_t forget_ns;
  };
  std::mutex mutex;
  std::map<std::string, Entry> entries;
};

// Never destroyed, because a client's thread may outlive main.
SeenPeers& AllSeenPeers() {
  static auto* const peers = new SeenPeers;
  return *peers;
}

}  // namespace

void NotePeerCertificate(const std::string& peer, std::int64_t expires_s) {
  SeenPeers& peers = AllSeenPeers();
  const std::scoped_lock lock(peers.mutex);
  peers.entries[peer] = {.expires_s = expires_s,
                         .forget_ns = SystemClock().MonotonicNs() + 2 * kTlsConnectionLifeNs};
}

void NotePeerCertificate(const std::string& peer, const SSL& session) {
  const auto* const chain = SSL_get0_verified_chain(&session);
  std::int64_t expires_s = INT64_MAX;
  for (int i = 0; i < sk_X509_num(chain); ++i) {
    expires_s = std::min(expires_s, ExpiryOf(*sk_X509_value(chain, i)));
  }
  NotePeerCertificate(peer, expires_s);
}

std::map<std::string, std::int64_t> PeerCertificateExpiries() {
  SeenPeers& peers = AllSeenPeers();
  const std::int64_t now_ns = SystemClock().MonotonicNs();
  const std::scoped_lock lock(peers.mutex);
  std::erase_if(peers.entries, [&](const auto& entry) { return entry.second.forget_ns < now_ns; });
  std::map<std::string, std::int64_t> expiries;
  for (const auto& [peer, entry] : peers.entries) {
    expiries[peer] = entry.expires_s;
  }
  return expiries;
}

}  // namespace lockstep
