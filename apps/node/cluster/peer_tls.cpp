#include "apps/node/cluster/peer_tls.hpp"

#include <openssl/x509v3.h>

#include <memory>

namespace jindou::app {

result<actors::tls_context_ptr, configs::config_error>
load_peer_tls(const option_values& x) {
  if (x.cluster.tls_cert_file.empty())
    return actors::tls_context_ptr{};
  auto tls = actors::load_mutual_tls(
    x.cluster.tls_cert_file, x.cluster.tls_key_file, x.cluster.tls_ca_file);
  if (tls)
    return *tls;
  std::string key = "cluster.tls-cert-file";
  if (tls.error().starts_with("key"))
    key = "cluster.tls-key-file";
  else if (tls.error().starts_with("CA"))
    key = "cluster.tls-ca-file";
  return configs::config_error{.key = key, .text = key + ": " + tls.error()};
}

std::string certificate_warning(SSL_CTX* context) {
  if (context == nullptr)
    return {};
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, static_cast<void*>(&chain));
  // Check the certificate for both purposes, because a node is the TLS client
  // on some links and the TLS server on others.
  for (auto purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
    std::unique_ptr<X509_STORE_CTX, void (*)(X509_STORE_CTX*)> check{
      X509_STORE_CTX_new(), X509_STORE_CTX_free};
    if (check
        && X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(context),
                               SSL_CTX_get0_certificate(context), chain)
             == 1
        && X509_STORE_CTX_set_purpose(check.get(), purpose) == 1
        && X509_verify_cert(check.get()) != 1)
      return std::string{"cluster.tls-cert-file: members that use this CA will "
                         "reject the certificate: "}
             + X509_verify_cert_error_string(
               X509_STORE_CTX_get_error(check.get()));
  }
  return {};
}

} // namespace jindou::app
