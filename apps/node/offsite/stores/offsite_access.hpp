#pragma once

#include "apps/node/offsite/age/age_key.hpp"
#include "apps/node/offsite/stores/object_store.hpp"
#include "messages/options.hpp"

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
  std::string session_token = {};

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
