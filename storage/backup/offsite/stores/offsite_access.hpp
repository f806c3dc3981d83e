#pragma once

#include "actors/http/api/files/url_signer.hpp"
#include "apps/node/offsite/age/age_key.hpp"
#include "apps/node/offsite/stores/object_store.hpp"
#include "apps/node/offsite/stores/store_watch.hpp"
#include "messages/options.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::app::offsite {

/// All that opens an off-site copy.
struct offsite_access {
  age_key key;
  /// Empty for a bucket.
  std::string folder = {};
  std::uint64_t free_bytes_min = 0;
  actors::http::bucket_access bucket = {};
  /// A request to a bucket is repeated for this long. Nobody repeats a command.
  std::chrono::seconds patience{120};
  /// The data directory of the node that writes the copy. Empty for a command.
  std::string data_dir = {};
  std::shared_ptr<store_watch> watch = std::make_shared<store_watch>();

  /// Returns the access for a node, which reports a failure within seconds.
  offsite_access for_node(std::string its_data_dir) const;

  std::unique_ptr<object_store> open_store(cancel_check is_cancelled) const;
};

bool is_url(std::string_view address);

/// Returns the region in a host such as `s3.eu-west-1.amazonaws.com`, or "".
std::string region_in_host(std::string_view host);

/// Reads the key file and the variables of AWS. It makes no request.
/// Errors: the text begins with the name of an option and a colon.
result<offsite_access> access_to(const std::string& address,
                                 const option_values& options);

} // namespace jindou::app::offsite
