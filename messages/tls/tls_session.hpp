#pragma once

#include <openssl/types.h>

#include <memory>
#include <string>
#include <string_view>

namespace jindou {

/// Runs mutual TLS on byte buffers, without I/O, for the links between nodes
/// and for the shell's port. CAF's own TLS support is not used for three
/// reasons. It reports to neither side why a handshake failed, it offers no way
/// to inspect the decrypted bytes, and it aborts the process if it cannot open
/// a file.
class tls_session {
public:
  /// `context` holds the certificate of this node and the CA. `dialled` is true
  /// if this node is the TLS client. `ca_option` is a literal that names the
  /// option of the CA in error messages.
  tls_session(SSL_CTX& context, bool dialled, const char* ca_option);

  /// Consumes received `bytes` and returns the plaintext that is now available.
  /// The result is valid until the next call.
  std::string_view decrypt(std::string_view bytes);

  /// Encrypts `plain` and returns all bytes that must be sent now. The result
  /// is valid until the next call. Plaintext is buffered until the TLS
  /// handshake is complete.
  std::string_view encrypt(std::string_view plain);

  /// Returns a human-readable reason why the session failed, or "" if it has
  /// not failed. After a failure, `encrypt` returns the TLS alert for the peer.
  const std::string& fault() const {
    return fault_;
  }

private:
  bool succeeded(int returned);

  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
  const char* ca_option_;
  std::string early_, plain_, cipher_, fault_;
};

} // namespace jindou
