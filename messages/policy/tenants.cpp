#include "messages/policy/tenants.hpp"

#include "messages/options.hpp"

namespace jindou {

bool has_tenants(const option_values& options) {
  return !options.client_api.tenant_separator.empty();
}

std::string_view tenant_of(const option_values& options, std::string_view uid) {
  const auto& separator = options.client_api.tenant_separator;
  if (separator.empty()
      || (options.auth.visitors_on
          && uid.ends_with(options.auth.visitors_suffix)))
    return {};
  const auto end = uid.find(separator);
  return uid.substr(0, end == std::string_view::npos ? 0 : end);
}

bool share_tenant(const option_values& options, std::string_view one,
                  std::string_view other) {
  const auto tenant = tenant_of(options, one);
  return !tenant.empty() && tenant == tenant_of(options, other);
}

} // namespace jindou
