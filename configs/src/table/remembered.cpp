#include "configs/src/table/remembered.hpp"

#include "configs/src/table/value.hpp"
#include "messages/dialects.hpp"

#include <algorithm>
#include <string_view>

namespace jindou::configs {

namespace {

struct remembered_option {
  const char* name;
  /// The value that turns it off.
  const char* off = "";
  /// The option that takes its place, if that one is on.
  const char* replaced_by = nullptr;
  bool survives_restore = false;
};

constexpr remembered_option remembered_options[]{
  {"webhook.http-addr", "", "webhook.grpc-addr"},
  {"webhook.grpc-addr", "", "webhook.http-addr"},
  {"webhook.agent-http-addr"},
  {"webhook.veto-addr"},
  {"webhook.before-send-addr"},
  {"webhook.focus-events"},
  {"backup.url"},
  {"client-api.closed-on", "false", nullptr, true},
};

bool is_option_on(const char* name, const option_values& x) {
  static const option_values plain;
  const auto& one = *find_option(name);
  return render(one, x) != render(one, plain);
}

bool is_omitted(const remembered_option& one, const configuration& all) {
  const auto& x = all.values;
  // Without an address, there are no events to choose.
  if (one.name == std::string_view{"webhook.focus-events"}
      && x.webhook.http_addr.empty() && x.webhook.grpc_addr.empty())
    return false;
  return !all.is_given(one.name) && !is_option_on(one.name, x)
         && (one.replaced_by == nullptr || !is_option_on(one.replaced_by, x));
}

} // namespace

std::vector<std::string> options_in_use(const option_values& x) {
  std::vector<std::string> res;
  for (const auto& one : remembered_options)
    if (is_option_on(one.name, x))
      res.emplace_back(one.name);
  return res;
}

std::vector<std::string> omitted_options(const configuration& x) {
  std::vector<std::string> res;
  for (const auto& one : remembered_options)
    if (!has_rule(x.values, dialect_rule::start_may_omit_options)
        && is_omitted(one, x))
      res.emplace_back(one.name);
  return res;
}

std::string omission_error(const std::vector<std::string>& omitted,
                           const std::vector<std::string>& last,
                           bool is_restored) {
  std::string names;
  std::string flags;
  for (const auto& one : remembered_options) {
    if (std::ranges::count(omitted, one.name) == 0
        || std::ranges::count(last, one.name) == 0
        || (is_restored && !one.survives_restore))
      continue;
    names.append(names.empty() ? "" : ", ").append(one.name);
    flags.append(" --").append(one.name).append("=").append(one.off);
  }
  if (names.empty())
    return {};
  return "the last start had options that are missing now: " + names
         + ". Set them again. To turn them off, start once with `"
         + flags.substr(1)
         + "`, or with these values in the configuration file or in variables";
}

} // namespace jindou::configs
