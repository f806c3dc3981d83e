#include "apps/node/monitoring/certificate_ends.hpp"

#include <openssl/err.h>
#include <openssl/pem.h>

#include <algorithm>
#include <ctime>
#include <memory>
#include <string>

namespace jindou::app {

namespace {

/// Returns the name of each option that names a certificate file, with the path
/// of that file. The path is empty if the file is not in use.
std::array<std::pair<std::string, std::string>, 5>
certificate_files(const option_values& x) {
  auto listens = uses_gateway_certificate(x);
  return {{{"gateway.tls-cert-file", listens ? x.gateway.tls_cert_file : ""},
           {"cluster.tls-cert-file", x.cluster.tls_cert_file},
           {"cluster.tls-ca-file", x.cluster.tls_ca_file},
           {"inspection.cert-file", x.inspection.cert_file},
           {"inspection.ca-file", x.inspection.ca_file}}};
}

/// Returns the earliest expiry time of the certificates in a PEM file, or 0 if
/// no certificate can be read.
/// Units: seconds since 1970.
std::int64_t earliest_end(const std::string& path) {
  std::unique_ptr<BIO, int (*)(BIO*)> file{BIO_new_file(path.c_str(), "r"),
                                           BIO_free};
  std::int64_t res = 0;
  while (file) {
    std::unique_ptr<X509, void (*)(X509*)> x{
      PEM_read_bio_X509(file.get(), nullptr, nullptr, nullptr), X509_free};
    std::tm parts{};
    if (!x || ASN1_TIME_to_tm(X509_get0_notAfter(x.get()), &parts) != 1)
      break;
    std::int64_t end = ::timegm(&parts);
    res = res == 0 ? end : std::min(res, end);
  }
  // OpenSSL records the end of the file as an error, so clear it.
  ERR_clear_error();
  return res;
}

} // namespace

void certificate_ends::read(std::string_view section) {
  auto all = certificate_files(*config_);
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all[i].first.starts_with(section) && !all[i].second.empty())
      ends_[i] = earliest_end(all[i].second);
}

std::vector<actors::inspection::alert> certificate_ends::alerts() const {
  const auto all = certificate_files(*config_);
  std::vector<actors::inspection::certificate_end> known;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (ends_[i] != 0)
      known.push_back({all[i].first, ends_[i]});
  return expiring_certificates(known, std::time(nullptr));
}

void certificate_ends::add_gauges(metrics& to) {
  read("");
  auto all = certificate_files(*config_);
  for (std::size_t i = 0; i < all.size(); ++i)
    if (ends_[i] != 0)
      to.gauge("jindou_certificate_end_timestamp_seconds",
               "Earliest expiry time, in seconds since 1970, of the "
               "certificates that the node loaded from a file. The label "
               "option names the option that configures the file.",
               "option=\"" + all[i].first + '"',
               [this, i] { return static_cast<double>(ends_[i].load()); });
}

} // namespace jindou::app
