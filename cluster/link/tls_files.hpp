#pragma once

#include "messages/options.hpp"

#include <string>

namespace jindou::cluster::link {

/// What a node proves itself with, and whom it believes. All empty: no TLS.
struct tls_files {
  std::string cert, key, ca;

  static tls_files of(const option_values& x) {
    return {x.cluster.tls_cert_file, x.cluster.tls_key_file,
            x.cluster.tls_ca_file};
  }
};

} // namespace jindou::cluster::link
