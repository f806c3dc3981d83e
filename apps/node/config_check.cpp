#include "apps/node/config_check.hpp"

#include "actors/net/address_list.hpp"
#include "actors/net/tls_context.hpp"
#include "apps/node/start_advice.hpp"
#include "messages/visible_text.hpp"

#include <cstdio>
#include <utility>

namespace jindou::app {

namespace {

configs::fault about(std::string key, const std::string& text) {
  auto whole = key + ": " + text;
  return {.key = std::move(key), .text = std::move(whole)};
}

void warn(const std::string& text) {
  std::fprintf(stderr, "warning: %s\n", visible(text).c_str());
}

} // namespace

result<void, configs::fault> check_further(const configs::options& x,
                                           bool only_checked) {
  auto& door = x.gateway;
  auto proxies = actors::address_list::parse(door.trusted_proxies);
  if (!proxies)
    return about("gateway.trusted-proxies", proxies.error());
  auto header_required
    = actors::address_list::parse(door.proxy_header_required);
  if (!header_required)
    return about("gateway.proxy-header-required", header_required.error());
  if (!only_checked)
    return {};
  for (auto& doubt : doubts(x))
    warn(doubt);
  if (door.tls_addr.empty() && door.wss_addr.empty())
    return {};
  auto tls = actors::load_tls(door.tls_cert_file, door.tls_key_file);
  if (!tls)
    return explained(tls.error(), x);
  if (auto validity = actors::validity_of(**tls); validity.over)
    warn("gateway.tls-cert-file: the certificate '" + door.tls_cert_file
         + "' ended on " + validity.until + "; clients refuse it");
  return {};
}

} // namespace jindou::app
