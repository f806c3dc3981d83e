#include "apps/node/config_check.hpp"

#include "actors/net/address_list.hpp"
#include "actors/net/tls_context.hpp"
#include "apps/node/start_advice.hpp"
#include "messages/visible_text.hpp"

#include <cstdio>
#include <utility>

namespace jindou::app {

namespace {

configs::config_error about(std::string key, const std::string& text) {
  auto whole = key + ": " + text;
  return {.key = std::move(key), .text = std::move(whole)};
}

void warn(const std::string& text) {
  std::fprintf(stderr, "warning: %s\n", visible(text).c_str());
}

} // namespace

result<void, configs::config_error> check_further(const configs::options& x,
                                                  bool only_checked) {
  auto& gateway = x.gateway;
  auto proxies = actors::address_list::parse(gateway.trusted_proxies);
  if (!proxies)
    return about("gateway.trusted-proxies", proxies.error());
  auto required = actors::address_list::parse(gateway.proxy_header_required);
  if (!required)
    return about("gateway.proxy-header-required", required.error());
  if (!only_checked)
    return {};
  for (auto& doubt : doubts(x))
    warn(doubt);
  if (gateway.tls_addr.empty() && gateway.wss_addr.empty())
    return {};
  auto tls = actors::load_tls(gateway.tls_cert_file, gateway.tls_key_file);
  if (!tls)
    return explained(tls.error(), x);
  if (auto validity = actors::validity_of(**tls); validity.over)
    warn("gateway.tls-cert-file: the certificate '" + gateway.tls_cert_file
         + "' ended on " + validity.until + "; clients refuse it");
  return {};
}

} // namespace jindou::app
