#include "apps/node/back_end/push_wiring.hpp"

#include "actors/chat/push/service/providers/signing_key.hpp"
#include "actors/chat/push/service/push_setup.hpp"
#include "actors/http/webhooks/client/destinations.hpp"
#include "configs/src/command_line.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/files.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

using actors::device_push::providers::signing_key;

/// A key in PEM has about 300 bytes. The rest is room for comments.
constexpr std::size_t web_key_bytes_max = 16'384;

result<signing_key, start_error> load_web_key(const secret_file& x) {
  namespace fs = std::filesystem;
  const auto fault = [&x](const std::string& why) {
    return start_error{configs::exit_config,
                       x.name + " " + x.path + ": " + why};
  };
  std::error_code code;
  const auto found = fs::status(x.path, code);
  if (code)
    return fault(code.message());
  if (fs::is_directory(found))
    return fault("this is a directory, but it must be a file");
  if (is_readable_by_all(x.path))
    return fault(readable_by_all);
  std::ifstream in{x.path, std::ios::binary};
  if (!in)
    return fault(std::generic_category().message(errno));
  std::string text(web_key_bytes_max, '\0');
  in.read(text.data(), web_key_bytes_max);
  text.resize(static_cast<std::size_t>(in.gcount()));
  auto res = signing_key::parse_p256(decoded_text(text));
  if (!res)
    return fault(res.error());
  return *std::move(res);
}

result<signing_key, start_error> load_or_create_web_key(const secret_file& x) {
  if (std::error_code unreadable;
      !std::filesystem::exists(x.path, unreadable) && !unreadable)
    TRY(write_secret(x, random_web_key()));
  return load_web_key(x);
}

} // namespace

std::vector<push_provider> push_providers_in(const option_values& x) {
  std::vector<push_provider> res;
  if (!x.push.web_key_file.empty())
    res.push_back(push_provider::webpush);
  if (!x.push.apns_key_file.empty())
    res.push_back(push_provider::apns);
  if (!x.push.fcm_key_file.empty())
    res.push_back(push_provider::fcm);
  if (const auto hooks = actors::webhooks::destinations::of(x);
      hooks && hooks->has(actors::webhooks::hook::push))
    res.push_back(push_provider::webhook);
  return res;
}

secret_file web_key_file(const option_values& x) {
  return {"Web Push key", x.push.web_key_file};
}

std::string random_web_key() {
  return signing_key::create_p256_text();
}

result<std::string, start_error> read_web_key(const secret_file& x) {
  TRY(key, load_web_key(x));
  return key.private_text();
}

result<void, start_error> push_offer::open(const option_values& x) {
  using actors::device_push::push_setup;
  using actors::device_push::providers::endpoint_rules;
  auto setup = std::make_shared<push_setup>(push_setup{push_providers_in(x)});
  setup_ = setup;
  setup->apns_topics
    = actors::device_push::providers::topics_in(x.push.apns_topic);
  if (x.push.web_key_file.empty())
    return {};
  auto hosts = endpoint_rules::parse(x.push.web_hosts);
  if (!hosts)
    return start_error{configs::exit_config,
                       "push.web-hosts: " + hosts.error()};
  TRY(key, load_or_create_web_key(web_key_file(x)));
  setup->web_hosts = *std::move(hosts);
  setup->web_key = key.public_text();
  fingerprint_ = key.fingerprint();
  return {};
}

void push_offer::compare_key_file(const option_values& x) const {
  if (fingerprint_.empty())
    return;
  const auto key = load_web_key(web_key_file(x));
  if (key && key->fingerprint() == fingerprint_)
    return;
  spdlog::warn("[web-key-changed] node keeps the Web Push key with the "
               "fingerprint {} until its next start, but its file has changed: "
               "{}. With another key, each browser must subscribe again.",
               fingerprint_,
               key ? "it has the fingerprint " + key->fingerprint()
                   : key.error().text);
}

void push_offer::describe(member_profile& to) const {
  const auto own = std::ranges::find(to.options, "push.web-key-file",
                                     &member_profile::option::name);
  if (own == to.options.end() || fingerprint_.empty())
    return;
  own->shown = "the key with the fingerprint " + fingerprint_;
  own->digest = hash64{}.add(fingerprint_).value();
}

} // namespace jindou::app
