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

std::string verification_error(SSL_CTX* context, SSL_CTX* verifier) {
  if (context == nullptr || verifier == nullptr)
    return {};
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, static_cast<void*>(&chain));
  // Check the certificate for both purposes, because a node is the TLS client
  // on some links and the TLS server on others.
  for (auto purpose : {X509_PURPOSE_SSL_SERVER, X509_PURPOSE_SSL_CLIENT}) {
    std::unique_ptr<X509_STORE_CTX, void (*)(X509_STORE_CTX*)> check{
      X509_STORE_CTX_new(), X509_STORE_CTX_free};
    if (check
        && X509_STORE_CTX_init(check.get(), SSL_CTX_get_cert_store(verifier),
                               SSL_CTX_get0_certificate(context), chain)
             == 1
        && X509_STORE_CTX_set_purpose(check.get(), purpose) == 1
        && X509_verify_cert(check.get()) != 1)
      return X509_verify_cert_error_string(
        X509_STORE_CTX_get_error(check.get()));
  }
  return {};
}

std::string certificate_warning(SSL_CTX* context) {
  const auto why = verification_error(context, context);
  return why.empty() ? why
                     : "cluster.tls-cert-file: members that use this CA will "
                       "reject the certificate: "
                         + why;
}

std::string restart_problem(const option_values& x, SSL_CTX* in_use) {
  if (const auto& own = x.gateway;
      !own.tls_addr.empty() || !own.wss_addr.empty())
    if (const auto tls = actors::load_tls(own.tls_cert_file, own.tls_key_file);
        !tls)
      return "gateway.tls-cert-file or gateway.tls-key-file cannot be loaded";
  const auto files = load_peer_tls(x);
  if (!files)
    return files.error().text;
  if (auto why = certificate_warning(files->get()); !why.empty())
    return why;
  // The peers probably use the same CA as this node does now.
  if (auto why = verification_error(files->get(), in_use); !why.empty())
    return "cluster.tls-cert-file: the CA that is in use rejects the new "
           "certificate: "
           + why + ". Rotate the CA with SIGHUP first";
  return {};
}

} // namespace jindou::app
