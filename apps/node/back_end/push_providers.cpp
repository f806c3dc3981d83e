#include "apps/node/back_end/push_providers.hpp"

#include "actors/chat/push/service/limits/request_limits.hpp"
#include "actors/chat/push/service/providers/provider_settings.hpp"
#include "apps/node/start/open_files.hpp"
#include "configs/src/command_line.hpp"
#include "configs/src/input/strict_load.hpp"
#include "configs/src/resources.hpp"
#include "messages/basics/try.hpp"

#include <unistd.h>

namespace jindou::app {

namespace {

using actors::device_push::providers::provider_settings;
using path_and_text = std::pair<std::string, std::string>;

bool calls_a_provider(const option_sections::push& x) {
  return !x.web_key_file.empty() || !x.apns_key_file.empty()
         || !x.fcm_key_file.empty();
}

std::optional<std::string> push_key_in(const std::string& path) {
  auto text = configs::read_file(path);
  return text ? std::optional{*std::move(text)} : std::nullopt;
}

/// `known` takes the place of one file, unless its text is empty.
result<provider_settings, start_error>
read_push_settings(const option_values& x, const path_and_text& known) {
  auto res = provider_settings::parse(x, [&](const std::string& path) {
    return path == known.first && !known.second.empty() ? known.second
                                                        : push_key_in(path);
  });
  if (!res)
    return start_error{configs::exit_config, res.error()};
  if (!calls_a_provider(x.push))
    return *std::move(res);
  auto trust = actors::load_trust(x.push.ca_file);
  if (!trust)
    return start_error{configs::exit_config, "push.ca-file: " + trust.error()};
  res->trust = *std::move(trust);
  return *std::move(res);
}

} // namespace

result<void, start_error> check_push_providers(const option_values& x) {
  using actors::device_push::providers::signing_key;
  path_and_text web_key{x.push.web_key_file, ""};
  if (!web_key.first.empty() && access(web_key.first.c_str(), F_OK) != 0)
    web_key.second = signing_key::create_p256_text();
  TRY(read_push_settings(x, web_key));
  return {};
}

std::size_t connections_per_provider(const option_values& x) {
  return actors::device_push::provider_connections_max(configs::memory_limit(x),
                                                       raise_open_files());
}

std::size_t push_connections_max(const option_values& x) {
  const auto each = connections_per_provider(x);
  // Both environments of APNs have two connections.
  return (x.push.web_key_file.empty() ? 0 : each)
         + (x.push.fcm_key_file.empty() ? 0 : each + 1)
         + (x.push.apns_key_file.empty() ? 0 : 4);
}

result<void, start_error>
push_providers::open(const option_values& x,
                     const std::shared_ptr<metrics>& stats,
                     const std::function<std::int64_t()>& now_ms,
                     const std::vector<scheduling::busy_time_ptr>& threads) {
  TRY(settings, read_push_settings(x, {}));
  if (settings.web)
    web_key_ = {x.push.web_key_file, settings.web->key.private_text()};
  if (calls_a_provider(x.push))
    sender_ = std::make_unique<actors::device_push::providers::push_sender>(
      settings, stats, now_ms, connections_per_provider(x), threads);
  return {};
}

result<void, start_error>
push_providers::reload(const option_values& chosen) const {
  if (!sender_)
    return {};
  TRY(settings, read_push_settings(chosen, web_key_));
  sender_->use(settings);
  return {};
}

} // namespace jindou::app
