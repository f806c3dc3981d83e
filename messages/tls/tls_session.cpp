#include "messages/tls/tls_session.hpp"

#include <openssl/err.h>
#include <openssl/ssl.h>

#include <new>

namespace jindou {

namespace {

std::string tls_fault_of(const SSL* ssl, const char* ca_option) {
  if (auto verdict = SSL_get_verify_result(ssl); verdict != X509_V_OK)
    return std::string{"its certificate is refused ("} + ca_option
           + "): " + X509_verify_cert_error_string(verdict);
  auto code = ERR_peek_error();
  auto* known = ERR_reason_error_string(code);
  std::string words = known == nullptr ? "closed" : known;
  if (ERR_GET_REASON(code) == SSL_R_WRONG_VERSION_NUMBER)
    return "it does not speak TLS, and this node does";
  if (ERR_GET_REASON(code) > SSL_AD_REASON_OFFSET)
    return "it refuses the certificate or the TLS of this node: " + words;
  return "TLS: " + words;
}

} // namespace

tls_session::tls_session(SSL_CTX& context, bool dialled, const char* ca_option)
    : ssl_(SSL_new(&context), SSL_free), ca_option_(ca_option) {
  auto* ssl = ssl_.get();
  if (ssl == nullptr)
    throw std::bad_alloc{};
  SSL_set_bio(ssl, BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  SSL_set_verify(ssl, SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                 nullptr);
  SSL_set_min_proto_version(ssl, TLS1_3_VERSION);
  // Disable session resumption, so that every connection presents a
  // certificate.
  SSL_set_num_tickets(ssl, 0);
  if (dialled)
    SSL_set_connect_state(ssl);
  else
    SSL_set_accept_state(ssl);
  decrypt({}); // This starts the TLS handshake.
}

bool tls_session::succeeded(int returned) {
  if (returned != 1
      && SSL_get_error(ssl_.get(), returned) != SSL_ERROR_WANT_READ) {
    fault_ = tls_fault_of(ssl_.get(), ca_option_);
    ERR_clear_error();
  }
  return returned == 1;
}

std::string_view tls_session::decrypt(std::string_view bytes) {
  std::size_t size = 0, got = 0;
  ERR_clear_error();
  if (!bytes.empty())
    BIO_write_ex(SSL_get_rbio(ssl_.get()), bytes.data(), bytes.size(), &got);
  // The output can exceed the input by at most one TLS record, which began in
  // an earlier call.
  if (plain_.size() <= bytes.size() + SSL3_RT_MAX_PLAIN_LENGTH)
    plain_.resize(bytes.size() + SSL3_RT_MAX_PLAIN_LENGTH + 1);
  while (fault_.empty()
         && succeeded(SSL_read_ex(ssl_.get(), plain_.data() + size,
                                  plain_.size() - size, &got)))
    size += got;
  return {plain_.data(), size};
}

std::string_view tls_session::encrypt(std::string_view plain) {
  std::size_t done = 0;
  if (SSL_is_init_finished(ssl_.get()) != 1) {
    early_ += plain;
  } else {
    for (auto x : {std::string_view{early_}, plain})
      if (!x.empty() && fault_.empty())
        succeeded(SSL_write_ex(ssl_.get(), x.data(), x.size(), &done));
    early_.clear();
  }
  auto* out = SSL_get_wbio(ssl_.get());
  cipher_.resize(BIO_ctrl_pending(out));
  if (!cipher_.empty())
    BIO_read_ex(out, cipher_.data(), cipher_.size(), &done);
  return cipher_;
}

} // namespace jindou
