#pragma once

#include <string_view>

/// The rule of `client-api.tenant-separator`. It needs only uids, so it reveals
/// nothing about who exists. Pure.
namespace jindou {

struct option_values;

/// True if the service has tenants. It is then also closed.
bool has_tenants(const option_values& options);

/// Returns the text of a uid before its first separator, or "" if the user has
/// no tenant. A visitor has none, because anybody can choose such a uid.
std::string_view tenant_of(const option_values& options, std::string_view uid);

/// True if two users count as being on each other's allow lists.
bool share_tenant(const option_values& options, std::string_view one,
                  std::string_view other);

} // namespace jindou
