#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>
#include <string_view>

namespace jindou::cluster::link {

/// Mutual TLS from bytes to bytes. CAF has TLS, but tells neither side why a
/// handshake failed, and lets nobody look at what it has decrypted.
class tls_session {
public:
  /// `context` has the own certificate and the CA.
  tls_session(SSL_CTX& context, bool dialled);

  /// Returns the plain text that `bytes` complete, valid until the next call.
  std::string_view decrypt(std::string_view bytes);

  /// Returns all that is to be sent now, valid until the next call. What comes
  /// before the end of the handshake waits for it.
  std::string_view encrypt(std::string_view plain);

  /// Why it has ended, for people; or "". `encrypt` tells the other side.
  const std::string& fault() const {
    return fault_;
  }

private:
  bool succeeded(int returned);

  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
  std::string early_, plain_, cipher_, fault_;
};

} // namespace jindou::cluster::link
