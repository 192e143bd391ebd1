// A RawConnection over TLS that uses OpenSSL's client, as an independent program would.
#pragma once

#include <gtest/gtest.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <array>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "testing/support/raw_connection.h"

namespace lockstep::testing_support {

class TlsConnection final : public RawConnection {
 public:
  explicit TlsConnection(std::uint16_t port, int newest_version = TLS1_3_VERSION)
      : RawConnection(port),
        settings_(SSL_CTX_new(TLS_client_method()), SSL_CTX_free),
        ssl_(SSL_new(settings_.get()), SSL_free) {
    SSL_set_max_proto_version(ssl_.get(), newest_version);
    SSL_set_fd(ssl_.get(), fd());
    is_secure_ = SSL_connect(ssl_.get()) == 1;
  }

  // Whether the handshake succeeded.
  [[nodiscard]] bool is_secure() const { return is_secure_; }
  // The common name in the server's certificate.
  [[nodiscard]] std::string ServerName() const {
    std::array<char, 64> name{};
    X509_NAME_get_text_by_NID(X509_get_subject_name(SSL_get0_peer_certificate(ssl_.get())),
                              NID_commonName, name.data(), name.size());
    return name.data();
  }
  // Requests a TLS key update on the open connection.
  void RenewKeys() { EXPECT_EQ(SSL_key_update(ssl_.get(), SSL_KEY_UPDATE_REQUESTED), 1); }

 protected:
  ssize_t SendSome(std::string_view bytes) const override {
    return SSL_write(ssl_.get(), bytes.data(), static_cast<int>(bytes.size()));
  }
  ssize_t ReceiveSome(std::span<char> into) const override {
    return SSL_read(ssl_.get(), into.data(), static_cast<int>(into.size()));
  }
  [[nodiscard]] bool HasBufferedInput() const override { return SSL_pending(ssl_.get()) > 0; }

 private:
  std::unique_ptr<SSL_CTX, decltype(&SSL_CTX_free)> settings_;
  std::unique_ptr<SSL, decltype(&SSL_free)> ssl_;
  bool is_secure_ = false;
};

}  // namespace lockstep::testing_support
